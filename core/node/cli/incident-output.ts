/** What `zootrope open` writes besides its report: the HTML page, the SVG and the JSON. */
import { lessons } from '../../../lessons/index.ts';
import { falseBeliefJson } from '../../analysis/check/gate-story.ts';
import { escaped } from '../../text/escaped.ts';
import { clockNotes, doubtsOf, asidesOf, sessionsInvolved } from '../../incidents/report.ts';
import { drawIncident } from '../../incidents/drawing.ts';
import type { Incident } from '../../incidents/incident.ts';
import { incidentSvg } from '../../incidents/picture.ts';
import type { TimeRange, Ephemeral } from '../../incidents/ephemeral.ts';
import type { ServerHistory } from '../../incidents/read-history.ts';
import type { Headline } from '../../incidents/wording.ts';
import type { NamedIncident } from '../../incidents/explain.ts';
import { figurePage } from './figure-page.ts';
import { waitingIn } from '../../incidents/no-loss-headline.ts';

/** @returns the page to attach to a report: a sentence, the figure, and what happened. */
export function incidentPage(
  named: NamedIncident,
  history: ServerHistory,
  drawing = drawIncident(named, history),
): string {
  const { incident, headline, aftermath } = named;
  const { figure, toMs, title, height } = drawing;
  const { why, title: question, href } = lessonOf(headline, incident);
  const lesson = `“${escaped(question)}”`;
  const own =
    aftermath && aftermath.clock !== 'leader' ? `; those of ${aftermath.name}’s log are by its own clock` : '';
  const whose = history.source === 'clients' ? 'each client’s own clock' : `the clock of ZooKeeper’s leader${own}`;
  return figurePage({
    title,
    lead: headline.text,
    figure,
    height,
    notes: [
      ...sessionsInvolved(named, history).map(escaped),
      `${why}: ${href === undefined ? lesson : `<a href="${escaped(href)}">${lesson}</a>`}, a lesson of Zootrope.`,
      escaped([`Times are UTC, by ${whose}.`, ...asidesOf(history), ...doubtsOf(history, named, toMs)].join(' ')),
    ],
  });
}

/** @returns the SVG, with the headline in it. */
export function incidentPicture(named: NamedIncident, history: ServerHistory): string {
  const { figure, title, height } = drawIncident(named, history);
  return incidentSvg(figure, { title, lead: named.headline.text, height });
}

/** @returns the last line of a report. */
export function whyLine({ headline, incident }: NamedIncident): string {
  const lesson = lessonOf(headline, incident);
  return `${lesson.why}: ${lessonReference(lesson)}`;
}

/** @returns a link to the lesson, or else the command that shows it. */
export function lessonReference({ id, title }: { id: string; title: string }): string {
  return lessonHref(id) ?? `lesson “${title}” (zootrope figure ${id} --out lesson.html)`;
}

function lessonHref(id: string): string | undefined {
  const { SITE_URL: site } = process.env;
  return site ? `${site.replace(/\/$/, '')}/${id}.html` : undefined;
}

/** The lesson that explains the incident, with a link if the site's address is known. */
function lessonOf({ topic }: Headline, { lost }: Incident): { why: string; id: string; title: string; href?: string } {
  const { id, title } = lessons.find(({ explains }) => explains === topic)!;
  const why = lost ? 'Why this happens' : 'How this works';
  const href = lessonHref(id);
  return { why, id, title, ...(href && { href }) };
}

/** What `zootrope open --json` prints. Null means unknown, or not yet. */
export function incidentJson(incidents: readonly NamedIncident[], history: ServerHistory) {
  const { notes, asides = [], gaps, outages = [], transactions } = history;
  const { unconfirmedFromMs, shownMs = (ms: number) => ms } = history;
  const isoOf = (atMs: number) => (Number.isFinite(atMs) ? new Date(shownMs(atMs)).toISOString() : null);
  const range = ({ fromMs, toMs }: TimeRange) => ({ from: isoOf(fromMs), to: isoOf(toMs) });
  return {
    log: {
      ...range(history),
      transactions,
      notes: [...notes, ...asides],
      gaps: gaps.map(range),
      restarts: outages.map(range),
    },
    ...(unconfirmedFromMs !== undefined && { unconfirmedFrom: isoOf(unconfirmedFromMs) }),
    incidents: incidents.map(({ incident, nameOf, headline, aftermath, account }) => {
      const { path, purpose, queue, holdings, losses, overlaps } = incident;
      const client = ({ session }: Ephemeral) => ({ session, name: nameOf(session) });
      return {
        path,
        purpose,
        says: headline.text,
        notes: clockNotes(aftermath),
        lesson: lessonOf(headline, incident).id,
        isWhole: queue.isWhole,
        count: queue.count,
        losses: losses.map(({ lost, successor }) => ({
          at: isoOf(lost.toMs),
          ...client(lost.ephemeral),
          end: lost.ephemeral.end ?? null,
          deletedBy: lost.ephemeral.removedBy ?? null,
          next: successor ? { ...client(successor.ephemeral), from: isoOf(successor.fromMs) } : null,
        })),
        falseBeliefs: account.falseBeliefs.map((belief) => falseBeliefJson(belief, isoOf)),
        ...(overlaps.length > 0 && {
          possibleOverlaps: overlaps.map((overlap) => ({
            reader: client(overlap.reader),
            writer: client(overlap.writer),
            ...range(overlap),
          })),
        }),
        holdings: holdings.map(({ ephemeral, ...held }) => ({
          ...client(ephemeral),
          ...range(held),
          end: ephemeral.end ?? null,
          token: ephemeral.token,
          inLineSince: isoOf(ephemeral.fromMs),
          sessionTimeoutMs: ephemeral.timeoutMs ?? null,
          znode: ephemeral.path,
        })),
        waiting: waitingIn(queue.ephemerals).map((waiter) => ({
          ...client(waiter),
          since: isoOf(waiter.fromMs),
          znode: waiter.path,
          ...(waiter.mayBeDowngrade && { mayHold: true }),
        })),
      };
    }),
  };
}
