import type { Figure } from '../frame/figure/figure.ts';
import { incidentFigure, type FigureWindow, incidentWindow, gapsIn } from './figure.ts';
import type { ServerHistory } from './read-history.ts';
import { formatDay, removerOf } from './wording.ts';
import type { NamedIncident } from './explain.ts';
import type { LogEntry } from './client-log/client-log.ts';
import type { Ephemeral } from './ephemeral.ts';
import type { Incident } from './incident.ts';
import { capitalizeName } from './names.ts';
import { formatLongDuration } from '../text/duration.ts';

/** An incident's figure, and what it takes to show it. */
export interface IncidentDrawing {
  figure: Figure;
  title: string;
  /** In which it is easy to read, in pixels. */
  height: number;
  /** Its end, by the ensemble's clock. */
  toMs: number;
}

export function drawIncident(named: NamedIncident, read: ServerHistory): IncidentDrawing {
  const { incident } = named;
  const { shownMs = (ms: number) => ms } = read;
  const view = viewOf(named, read);
  const { fromMs, toMs } = view;
  const before = figureNarration(named, read).filter(({ atMs }) => atMs < fromMs);
  const told = [...before, ...narrate(incident, view)].map(({ atMs, text }) => ({ atMs: atMs - fromMs, text }));
  const figure = { ...incidentFigure(incident, view), startedAtMs: shownMs(fromMs), told };
  const title = `${incident.path}, ${formatDay(shownMs(incident.lost?.toMs ?? toMs))}`;
  return { figure, toMs, title, height: 70 + 72 * figure.lanes.length };
}

/** From when one of the sessions involved got the lock until the other no longer had it; or else everything worth a look. */
export function figureNarration(told: NamedIncident, read: ServerHistory): Figure['told'] {
  const { incident, aftermath } = told;
  const { lost, successor, queue: line } = incident;
  const view = viewOf(told, read);
  if (!lost) return narrate(incident, view);
  const ephemerals = [lost, ...(successor ? [successor] : [])].map(({ ephemeral }) => ephemeral);
  return narrate(
    { ...incident, queue: { ...line, ephemerals } },
    {
      ...view,
      fromMs: Math.max(lost.ephemeral.fromMs, read.fromMs),
      toMs: Math.max(successor?.fromMs ?? 0, aftermath?.believesUntilMs ?? 0, lost.toMs),
    },
  );
}

/** What is worth a look, and what is known about it. */
function viewOf({ incident, nameOf, aftermath }: NamedIncident, read: ServerHistory): FigureWindow {
  const { gaps, unconfirmedFromMs, source, outages } = read;
  return {
    ...incidentWindow(incident, read, aftermath),
    gaps,
    nameOf,
    ...(unconfirmedFromMs !== undefined && { unconfirmedFromMs }),
    ...(aftermath && { aftermath }),
    ...(outages && { outages }),
    ...(source && { source }),
  };
}

/** What happened, a sentence each, in order. */

/** Nobody reads a longer list. */
const mostSentences = 60;

/** Times are as in the logs. */
export function narrate(incident: Incident, view: FigureWindow): Figure['told'] {
  const { fromMs, toMs, aftermath, gaps, outages = [] } = view;
  const holdings = new Map(incident.holdings.map((holding) => [holding.ephemeral, holding]));
  const near = incident.queue.ephemerals.filter(
    (ephemeral) => ephemeral.fromMs <= toMs && (ephemeral.toMs ?? Infinity) >= fromMs,
  );
  const told = near.flatMap((ephemeral) => lifeOf(ephemeral, holdings.get(ephemeral), incident, view));
  for (const gap of gaps) told.push({ atMs: gap.fromMs, text: 'From here on, transactions are missing.' });
  for (const outage of outages) {
    told.push({
      atMs: outage.fromMs,
      text: 'The last that ZooKeeper logged before it restarted or chose a new leader.',
    });
    told.push({ atMs: outage.toMs, text: 'ZooKeeper is known to work again.' });
  }
  const [first, ...more] = aftermath?.writes ?? [];
  if (aftermath && first !== undefined) {
    told.push({
      atMs: first,
      text: `${aftermath.name} still writes${aftermath.firstWrite ? `: ${quoteOf(aftermath.firstWrite)}` : ''}.`,
    });
    if (more.length > 0) told.push({ atMs: more.at(-1)!, text: `${aftermath.name} writes for the last time.` });
  }
  for (const entry of aftermath?.work?.slice(0, 5) ?? [])
    told.push({ atMs: entry.atMs, text: `${aftermath!.name} logs ${quoteOf(entry)}.` });
  if (aftermath && !aftermath.writes && !aftermath.work && !aftermath.isBlind)
    told.push({ atMs: aftermath.believesUntilMs, text: `${aftermath.name} stops relying on it.` });
  if (aftermath?.silence) {
    const why = aftermath.silence.wasPaused ? ': the process stood still' : '';
    const length = formatLongDuration(aftermath.silence.toMs - aftermath.silence.fromMs);
    told.push({ atMs: aftermath.silence.fromMs, text: `${aftermath.name}’s log is silent for ${length}${why}.` });
  }
  return told
    .filter(({ atMs }) => atMs >= fromMs && atMs <= toMs)
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-mostSentences)
    .map(({ atMs, text }) => ({ atMs, text: capitalizeName(text) }));
}

/** A line of a client’s log, and the file that it is in. */
function quoteOf({ text, file }: LogEntry): string {
  return `“${text.trim().slice(0, 100)}”${file === undefined ? '' : ` (${file})`}`;
}

function lifeOf(
  ephemeral: Ephemeral,
  holding: Incident['holdings'][number] | undefined,
  { purpose }: Incident,
  view: FigureWindow,
): Figure['told'] {
  if (ephemeral.kind === 'turn') return [];
  const who = view.nameOf(ephemeral.session);
  const told: Figure['told'] = [];
  const [gets, releases, loses] = words[purpose];
  if (holding?.fromMs !== ephemeral.fromMs) told.push({ atMs: ephemeral.fromMs, text: `${who} joins the queue.` });
  const token = purpose === 'list' || ephemeral.token === 0 ? '' : `, with fencing token ${ephemeral.token}`;
  const perhaps = ephemeral.isDoubtful ? ', unless the log is missing somebody before it' : '';
  if (holding) {
    const isUnseen =
      view.gaps.some((gap) => gap.fromMs === holding.fromMs) && (ephemeral.token === 0 || ephemeral.isDoubtful);
    const later = isUnseen ? ', at some time after this' : '';
    told.push({ atMs: holding.fromMs, text: `${who} ${gets}${token}${later}${perhaps}.` });
  }
  if (ephemeral.toMs === undefined || !ephemeral.end) return told;
  if (!holding && gapsIn(ephemeral, view).length > 0)
    return [...told, { atMs: ephemeral.toMs, text: `${who} is gone. Whether it had its turn is not in the log.` }];
  const lost = holding && !ephemeral.isDoubtful ? loses : 'is out of the queue';
  const silence =
    ephemeral.timeoutMs === undefined ? '' : ` after ${formatLongDuration(ephemeral.timeoutMs)} without a heartbeat`;
  const ends = {
    released: `${who} ${holding ? releases : 'leaves the queue'}.`,
    closed: `${who} closes its session and ${lost}.`,
    removed: `${removerOf(ephemeral)} deletes ${who}’s znode, and ${who} ${lost}.`,
    expired: `${who}’s session expires${silence}, and ${who} ${lost}.`,
    unseen: `${who} ${lost} at some time after this; the log does not say when.`,
  };
  told.push({ atMs: ephemeral.toMs, text: ends[ephemeral.end] });
  return told;
}

const words = {
  lock: ['gets the lock', 'releases the lock', 'loses the lock'],
  readWriteLock: ['gets the lock', 'releases the lock', 'loses the lock'],
  election: ['becomes leader', 'resigns', 'is no longer leader'],
  semaphore: ['gets a lease', 'returns its lease', 'loses its lease'],
  list: ['registers', 'unregisters', 'is no longer registered'],
} as const satisfies Record<Incident['purpose'], readonly [string, string, string]>;
