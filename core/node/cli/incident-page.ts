import { findLesson } from '../../../lessons/kit/choose.ts';
import { lessons } from '../../../lessons/index.ts';
import { escaped } from '../../frame/figure/svg.ts';
import { doubtsOf } from '../../incident/doubts.ts';
import { drawIncident } from '../../incident/drawing.ts';
import type { Incident } from '../../incident/incident.ts';
import { incidentSvg } from '../../incident/picture.ts';
import type { ServerHistory } from '../../incident/read-history.ts';
import { asidesOf, sessionsInvolved } from '../../incident/report.ts';
import type { Headline } from '../../incident/telling.ts';
import type { NamedIncident } from '../../incident/told.ts';
import { figurePage } from './figure-page.ts';

/** @returns the page to attach to a report: a sentence, the figure, and what happened. */
export function incidentPage(told: NamedIncident, read: ServerHistory): string {
  const { incident, sentence, late } = told;
  const { figure, toMs, title, height } = drawIncident(told, read);
  const { why, title: question, href } = lessonOf(sentence, incident);
  const lesson = `“${escaped(question)}”`;
  const own = late && late.clock !== 'leader' ? `; those of ${late.name}’s log are by its own clock` : '';
  const whose = read.toldBy === 'clients' ? 'each client’s own clock' : `the clock of ZooKeeper’s leader${own}`;
  return figurePage({
    title,
    lead: sentence.text,
    figure,
    height,
    notes: [
      ...sessionsInvolved(told, read).map(escaped),
      `${why}: ${href === undefined ? lesson : `<a href="${escaped(href)}">${lesson}</a>`}, a lesson of Zootrope.`,
      escaped([`Times are UTC, by ${whose}.`, ...asidesOf(read), ...doubtsOf(read, incident, toMs)].join(' ')),
    ],
  });
}

/** @returns the picture alone, with the answer in it. */
export function incidentPicture(told: NamedIncident, read: ServerHistory): string {
  const { figure, title, height } = drawIncident(told, read);
  return incidentSvg(figure, { title, lead: told.sentence.text, height });
}

/** @returns the last line of a report. */
export function whyLine({ sentence, incident }: NamedIncident): string {
  const { why, title, href } = lessonOf(sentence, incident);
  return `${why}: ${href ?? `lesson “${title}” (zootrope figure ${sentence.lesson} --out lesson.html)`}`;
}

/** The lesson that explains it, with its address if we know where the site is. */
function lessonOf({ lesson }: Headline, { lost }: Incident): { why: string; title: string; href?: string } {
  const { SITE_URL: site } = process.env;
  const { title } = findLesson(lessons, lesson);
  const why = lost ? 'Why this happens' : 'How this works';
  return { why, title, ...(site && { href: `${site.replace(/\/$/, '')}/${lesson}.html` }) };
}
