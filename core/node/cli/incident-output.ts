import { findLesson } from '../../../lessons/kit/choose.ts';
import { lessons } from '../../../lessons/index.ts';
import { escaped } from '../../frame/figure/svg.ts';
import { doubtsOf, asidesOf, sessionsInvolved } from '../../incident/report.ts';
import { drawIncident } from '../../incident/drawing.ts';
import type { Incident, EphemeralHolding } from '../../incident/incident.ts';
import { incidentSvg } from '../../incident/picture.ts';
import type { ServerHistory } from '../../incident/read-history.ts';
import type { Headline } from '../../incident/wording.ts';
import type { NamedIncident } from '../../incident/explain.ts';
import { figurePage } from './figure-page.ts';
import { waitingIn } from '../../incident/calm-sentence.ts';

/** @returns the page to attach to a report: a sentence, the figure, and what happened. */
export function incidentPage(told: NamedIncident, read: ServerHistory): string {
  const { incident, headline: sentence, aftermath } = told;
  const { figure, toMs, title, height } = drawIncident(told, read);
  const { why, title: question, href } = lessonOf(sentence, incident);
  const lesson = `“${escaped(question)}”`;
  const own =
    aftermath && aftermath.clock !== 'leader' ? `; those of ${aftermath.name}’s log are by its own clock` : '';
  const whose = read.source === 'clients' ? 'each client’s own clock' : `the clock of ZooKeeper’s leader${own}`;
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
  return incidentSvg(figure, { title, lead: told.headline.text, height });
}

/** @returns the last line of a report. */
export function whyLine({ headline: sentence, incident }: NamedIncident): string {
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

/** What `zootrope open --json` prints. Null: unknown, or not yet. */
export function incidentJson(told: readonly NamedIncident[], read: ServerHistory) {
  const {
    notes,
    asides = [],
    gaps,
    fromMs,
    toMs,
    transactions,
    unconfirmedFromMs,
    outages = [],
    shownMs = (ms: number) => ms,
  } = read;
  const isoOf = (atMs: number) => (Number.isFinite(atMs) ? new Date(shownMs(atMs)).toISOString() : null);
  const stretch = (interval: { fromMs: number; toMs: number }) => ({
    from: isoOf(interval.fromMs),
    to: isoOf(interval.toMs),
  });
  return {
    log: {
      ...stretch({ fromMs, toMs }),
      transactions,
      notes: [...notes, ...asides],
      gaps: gaps.map(stretch),
      restarts: outages.map(stretch),
    },
    ...(unconfirmedFromMs !== undefined && { unconfirmedFrom: isoOf(unconfirmedFromMs) }),
    incidents: told.map(({ incident, nameOf, headline: sentence }) => {
      const { path, purpose, queue: line, holdings, losses } = incident;
      const person = ({ ephemeral: { session } }: EphemeralHolding) => ({ session, name: nameOf(session) });
      return {
        path,
        purpose,
        says: sentence.text,
        lesson: sentence.lesson,
        isWhole: line.isWhole,
        count: line.count,
        losses: losses.map(({ lost, successor }) => ({
          at: isoOf(lost.toMs),
          ...person(lost),
          end: lost.ephemeral.end ?? null,
          deletedBy: lost.ephemeral.removedBy ?? null,
          next: successor ? { ...person(successor), from: isoOf(successor.fromMs) } : null,
        })),
        holdings: holdings.map(({ ephemeral, ...held }) => ({
          session: ephemeral.session,
          name: nameOf(ephemeral.session),
          from: isoOf(held.fromMs),
          to: isoOf(held.toMs),
          end: ephemeral.end ?? null,
          token: ephemeral.token,
          inLineSince: isoOf(ephemeral.fromMs),
          sessionTimeoutMs: ephemeral.timeoutMs ?? null,
          znode: ephemeral.path,
        })),
        waiting: waitingIn(line.ephemerals).map(({ session, fromMs: since, path: znode }) => ({
          session,
          name: nameOf(session),
          since: isoOf(since),
          znode,
        })),
      };
    }),
  };
}
