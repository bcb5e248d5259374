/** An incident's figure with its timeline. */
import { gateWords } from '../analysis/check/gate-story.ts';
import { ownBandHeight } from '../pictures/timeline/plan.ts';
import type { Timeline } from '../pictures/timeline/timeline.ts';
import { incidentFigure, type FigureWindow, incidentWindow, gapsIn } from './figure.ts';
import type { ServerHistory } from './read-history.ts';
import { formatDay, removerOf } from './wording.ts';
import type { NamedIncident } from './explain.ts';
import type { LogEntry } from './client-log/client-log.ts';
import type { Ephemeral } from './ephemeral.ts';
import type { Incident, EphemeralHolding } from './incident.ts';
import { falseBeliefAfter } from './gate-evidence.ts';
import { capitalizeName } from './names.ts';
import { formatLongDuration } from '../text/duration.ts';

export interface IncidentDrawing {
  figure: Timeline;
  title: string;
  /** A comfortable height, in pixels. */
  height: number;
  /** Its end, by the ensemble's clock. */
  toMs: number;
}

export const laneHeight = 72;

/** @param instants times that the figure must include. */
export function drawIncident(
  named: NamedIncident,
  history: ServerHistory,
  instants: readonly number[] = [],
): IncidentDrawing {
  const { incident } = named;
  const { shownMs = (ms: number) => ms } = history;
  const view = viewOf(named, history, instants);
  const { fromMs, toMs } = view;
  const before = figureNarration(named, history).filter(({ atMs }) => atMs < fromMs);
  const events = [...before, ...narrate(incident, view)].map(({ atMs, text }) => ({ atMs: atMs - fromMs, text }));
  const figure = { ...incidentFigure(incident, view), startedAtMs: shownMs(fromMs), told: events };
  const title = `${incident.path}, ${formatDay(shownMs(incident.lost?.toMs ?? toMs))}`;
  return { figure, toMs, title, height: 70 + laneHeight * figure.lanes.length + ownBandHeight * figure.bands.length };
}

/** The timeline of the clients involved in the loss; without a loss, that of the whole figure. */
export function figureNarration(named: NamedIncident, history: ServerHistory): Timeline['told'] {
  const { incident, aftermath } = named;
  const { lost, successor, queue } = incident;
  const view = viewOf(named, history);
  if (!lost) return narrate(incident, view);
  const ephemerals = involvedIn(named).map(({ ephemeral }) => ephemeral);
  const fromMs = Math.max(lost.ephemeral.fromMs, history.fromMs);
  const toMs = Math.max(successor?.fromMs ?? 0, aftermath?.believesUntilMs ?? 0, lost.toMs);
  return narrate({ ...incident, queue: { ...queue, ephemerals } }, { ...view, fromMs, toMs });
}

const mostInvolved = 4;

/** @returns the lost holding, the next one, and the first of the others during a false belief. */
export function involvedIn({ incident: { lost, successor, holdings }, account }: NamedIncident): EphemeralHolding[] {
  const belief = falseBeliefAfter(account, lost);
  const meanwhile = belief ? holdings.filter(({ fromMs, toMs }) => fromMs < belief.toMs && toMs > belief.fromMs) : [];
  return [...new Set([lost ?? [], successor ?? [], meanwhile].flat())].slice(0, mostInvolved);
}

function viewOf(
  { incident, nameOf, aftermath, account }: NamedIncident,
  history: ServerHistory,
  instants?: readonly number[],
): FigureWindow {
  return { ...history, ...incidentWindow(incident, history, aftermath, instants), nameOf, aftermath, account };
}

const maxSentences = 60;

/** @returns a sentence for each event, in order, with absolute times. */
function narrate(incident: Incident, view: FigureWindow): Timeline['told'] {
  const { fromMs, toMs, aftermath, gaps, outages = [] } = view;
  const holdings = new Map(incident.holdings.map((holding) => [holding.ephemeral, holding]));
  const near = incident.queue.ephemerals.filter(
    (ephemeral) => ephemeral.fromMs <= toMs && (ephemeral.toMs ?? Infinity) >= fromMs,
  );
  const events = near.flatMap((ephemeral) => narrateEphemeral(ephemeral, holdings.get(ephemeral), incident, view));
  const add = (atMs: number, text: string) => events.push({ atMs, text });
  for (const gap of gaps) add(gap.fromMs, 'From here on, transactions are missing.');
  for (const outage of outages) {
    add(outage.fromMs, 'The last that ZooKeeper logged before it restarted or chose a new leader.');
    add(outage.toMs, 'ZooKeeper is known to work again.');
  }
  if (aftermath) {
    const { name, writes, firstWrite, work, silence } = aftermath;
    const [first, ...more] = writes ?? [];
    if (first !== undefined) add(first, `${name} still writes${firstWrite ? `: ${quoteOf(firstWrite)}` : ''}.`);
    const within = aftermath.isCutShort ? ' in the period that was read' : '';
    if (more.length > 0) add(more.at(-1)!, `${name} writes for the last time${within}.`);
    for (const entry of work?.slice(0, 5) ?? []) add(entry.atMs, `${name} logs ${quoteOf(entry)}.`);
    const belief = falseBeliefAfter(view.account, incident.lost);
    if (belief && !belief.isTornTo && !writes && !work)
      add(belief.toMs, `${name} stops believing that it ${gateWords(view.account.gate.kind).holds}.`);
    if (silence) {
      const why = silence.wasPaused ? ': the process stood still' : '';
      add(silence.fromMs, `${name}’s log is silent for ${formatLongDuration(silence.toMs - silence.fromMs)}${why}.`);
    }
  }
  return events
    .filter(({ atMs }) => atMs >= fromMs && atMs <= toMs)
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-maxSentences)
    .map(({ atMs, text }) => ({ atMs, text: capitalizeName(text) }));
}

function quoteOf({ text, file }: LogEntry): string {
  return `“${text.trim().slice(0, 100)}”${file === undefined ? '' : ` (${file})`}`;
}

function narrateEphemeral(
  ephemeral: Ephemeral,
  holding: EphemeralHolding | undefined,
  { purpose }: Incident,
  view: FigureWindow,
): Timeline['told'] {
  if (ephemeral.kind === 'turn') return [];
  const who = view.nameOf(ephemeral.session);
  const events: Timeline['told'] = [];
  const readerWords = ephemeral.mayBeDowngrade ? words.downgrade : words.reader;
  const [gets, releases, loses] = ephemeral.kind === 'shared' ? readerWords : words[purpose];
  const joins = ephemeral.mayBeDowngrade
    ? 'asks for the read lock, and gets it at once if this is a downgrade'
    : 'joins the queue';
  if (holding?.fromMs !== ephemeral.fromMs) events.push({ atMs: ephemeral.fromMs, text: `${who} ${joins}.` });
  const token = purpose === 'list' || ephemeral.token === 0 ? '' : `, with fencing token ${ephemeral.token}`;
  const perhaps = ephemeral.isDoubtful ? ', unless the log is missing somebody before it' : '';
  if (holding) {
    const isUnseen =
      view.gaps.some((gap) => gap.fromMs === holding.fromMs) && (ephemeral.token === 0 || ephemeral.isDoubtful);
    const later = isUnseen ? ', at some time after this' : '';
    events.push({ atMs: holding.fromMs, text: `${who} ${gets}${token}${later}${perhaps}.` });
  }
  if (ephemeral.toMs === undefined || !ephemeral.end) return events;
  if (!holding && gapsIn(ephemeral, view).length > 0)
    return [...events, { atMs: ephemeral.toMs, text: `${who} is gone. Whether it had its turn is not in the log.` }];
  const lost = holding && !ephemeral.isDoubtful ? loses : 'is out of the queue';
  const silence =
    ephemeral.timeoutMs === undefined ? '' : ` after ${formatLongDuration(ephemeral.timeoutMs)} without a heartbeat`;
  const leaves = ephemeral.mayBeDowngrade ? `${releases}, or stops waiting for it` : 'leaves the queue';
  const ends = {
    released: `${who} ${holding ? releases : leaves}.`,
    closed: `${who} closes its session and ${lost}.`,
    removed: `${removerOf(ephemeral)} deletes ${who}’s znode, and ${who} ${lost}.`,
    expired: `${who}’s session expires${silence}, and ${who} ${lost}.`,
    unseen: `${who}’s znode is gone at some time after this; the log does not say when or why.`,
  };
  const foundOut = `${who} finds out that ${ephemeral.end === 'expired' ? 'its session has expired' : 'its znode is gone'}.`;
  events.push({ atMs: ephemeral.toMs, text: ephemeral.endKnownBy === 'owner' ? foundOut : ends[ephemeral.end] });
  return events;
}

const words = {
  lock: ['gets the lock', 'releases the lock', 'loses the lock'],
  readWriteLock: ['gets the lock', 'releases the lock', 'loses the lock'],
  reader: ['gets the read lock', 'releases the read lock', 'loses the read lock'],
  downgrade: ['has the read lock in any case', 'releases the read lock', 'loses the read lock'],
  election: ['becomes leader', 'resigns', 'is no longer leader'],
  semaphore: ['gets a permit', 'releases its permit', 'loses its permit'],
  list: ['registers', 'unregisters', 'is no longer registered'],
} as const satisfies Record<Incident['purpose'] | 'reader' | 'downgrade', readonly [string, string, string]>;
