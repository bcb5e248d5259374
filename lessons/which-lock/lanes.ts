import { amendLane } from '../kit/amend-lane.ts';
import type { Arrow, Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { stepsOf, type Interval } from '../../core/analysis/facts/steps.ts';
import { isLate } from '../../core/analysis/facts/writes.ts';
import { ground, inTurn, isIn, blank, type Look } from '../../core/pictures/timeline/spans.ts';
import { nameOf } from '../../core/text/names.ts';
import { crossAt, statesOf } from '../../core/pictures/timeline/lanes/states.ts';
import { inWords } from '../kit/outcome/note.ts';
import type { ServiceLock } from './cast.ts';
import { historiesOf, type History, workTimesOut } from './history.ts';

/** `Redis (a clock)`: what it watches. */
const titleOf = ({ service, rules }: ServiceLock): string => `${service} (a ${rules.watches})`;

/** When Ana does no work, or none that the servers hear of. */
function absencesOf(run: RunView): Record<'frozen' | 'killed' | 'hangs' | 'cutOff', Interval[]> {
  const hang = stepsOf(run.trace).find(({ event }) => event.type === 'hang');
  return {
    frozen: faultIntervals(run.trace, 'pause', 'ana'),
    killed: faultIntervals(run.trace, 'kill', 'ana'),
    hangs: hang ? [{ fromMs: hang.atMs, toMs: Infinity }] : [],
    cutOff: faultIntervals(run.trace, 'partition', 'ana'),
  };
}

/** Messages take a moment, so anything shorter than this isn't drawn. */
const blinkMs = 60;

/** @param stretches a look can only change where one of these begins or ends. */
function sampled(stretches: readonly Interval[], lookAt: (atMs: number) => Look): Span[] {
  const edges = stretches.flatMap(({ fromMs, toMs }) => [fromMs, toMs]).filter(Number.isFinite);
  const lasting = edges.sort((a, b) => a - b).filter((atMs, i) => !(edges[i + 1]! - atMs < blinkMs));
  return inTurn(lasting.map((atMs) => ({ ...lookAt(atMs), atMs })));
}

const holderAt = ({ turns }: History, atMs: number) => turns.find((turn) => isIn([turn], atMs))?.participant;

/** What Ana does, and when she is wrong about a lock. */
export const ana: LaneOf = (run) => {
  const histories = historiesOf(run.trace);
  const { frozen, killed, hangs } = absencesOf(run);
  const stretches = [...frozen, ...hangs, ...histories.flatMap(({ turns, beliefs }) => [...turns, ...beliefs])];
  const spans = sampled(stretches, (atMs) => {
    const held = histories.filter(({ beliefs }) => isIn(beliefs, atMs));
    if (held.length === 0) return { ...blank, says: isIn(killed, atMs) ? 'killed' : 'holds no lock' };
    const state = isIn(frozen, atMs) ? 'frozen' : isIn(hangs, atMs) ? 'hangs' : undefined;
    const look = { look: state ? 'hatched' : 'bar', tone: 'holds' } as const;
    const leads = !state && held.every(({ service }) => service === 'Kubernetes');
    const lost = held.filter((history) => holderAt(history, atMs) !== 'ana');
    const label = leads ? 'done, but stays the Kubernetes leader' : state;
    if (lost.length === 0) return { ...look, label, says: label ?? 'works' };
    if (leads) return { ...look, wrong: true, label: 'thinks she holds a lock', says: 'thinks she holds a lock' };
    const about = state === 'hangs' ? ` about ${inWords(lost.map(({ service }) => service))}` : '';
    const belief =
      state === 'frozen' ? `thinks ${histories.length > 1 ? 'they’re' : 'it’s'} still hers` : `is wrong${about}`;
    return { ...look, wrong: true, label: belief, says: `${state ?? 'works'}, and is wrong` };
  });
  const timeout = run.trace.records.find(workTimesOut);
  const notes = timeout && frozen.length === 0 && { notes: [{ atMs: timeout.atMs, text: 'times out' }] };
  return { id: 'ana', name: 'Ana', spans, marks: killed.map(({ fromMs }) => crossAt({ atMs: fromMs })), ...notes };
};

const lockLost = { label: 'has lost a lock, and doesn’t know', short: 'has lost a lock', says: 'lock lost' };

/** The stage shows which lock she has lost. */
export const anaUnderStage = amendLane(ana, ({ spans }) => ({
  spans: spans.map((span) => (span.wrong ? { ...span, ...lockLost } : span)),
}));

/** Only in a run in which they crash, which they all do at once. */
export const crashedServers: LaneOf = ({ trace }) => {
  const [down] = historiesOf(trace).flatMap(({ id }) => faultIntervals(trace, 'kill', id));
  if (!down) return undefined;
  const spans = inTurn([
    { atMs: 0, look: 'ground', tone: 'holds', says: 'up' },
    { atMs: down.fromMs, look: 'gap', tone: 'done', says: 'down' },
    { atMs: down.toMs, look: 'ground', tone: 'holds', says: 'up again' },
  ]);
  return { id: 'servers', name: 'Servers', spans, marks: [crossAt({ atMs: down.fromMs })] };
};

/** Bo has a lane of his own where there is only one lock. */
export const bo: LaneOf = (run) => {
  const [first, ...others] = historiesOf(run.trace);
  return first && others.length === 0
    ? { id: 'bo', name: 'Bo', spans: statesOf(run, `bo/${first.id}/lock`) }
    : undefined;
};

/** Whose a lock is, why Bo waits for it, and what becomes of the writes under it. */
export function lockLane({ id }: ServiceLock): LaneOf {
  return (run) => {
    const histories = historiesOf(run.trace);
    const history = histories.find((history) => history.id === id);
    if (!history) return undefined;
    const absences = absencesOf(run);
    const down = faultIntervals(run.trace, 'kill', id);
    const written = history.writes.map(({ atMs }) => ({ fromMs: atMs, toMs: Infinity }));
    const stretches = [...history.turns, ...written, ...down, ...Object.values(absences).flat()];
    const spans = sampled(stretches, (atMs): Look => {
      if (isIn(down, atMs)) return { look: 'gap', tone: 'done', says: 'down' };
      const isAway = Object.values(absences).some((absence) => isIn(absence, atMs));
      if (holderAt(history, atMs) !== 'ana' || !isAway) return outcomeAt(history, atMs);
      const label = `Bo waits: ${reasonOf(history, isIn(absences.hangs, atMs))}`;
      return { look: 'ground', tone: 'waits', label, short: 'Bo waits', says: 'Bo waits' };
    });
    const notes = down.map(({ fromMs }) => ({ atMs: fromMs, text: 'crash' }));
    // An arrow seems to hit every lane that it crosses.
    const crossesUnharmed = histories
      .slice(0, histories.indexOf(history))
      .some((above) => arrowsOf(above).length === 0);
    return { id, name: titleOf(history), spans, notes, arrows: crossesUnharmed ? [] : arrowsOf(history) };
  };
}

function reasonOf({ rules: { watches } }: ServiceLock, isRunning: boolean): string {
  if (watches === 'clock') return 'there’s time left';
  if (watches === 'connection') return 'her connection is open';
  return isRunning ? 'her thread still renews it' : 'no renewal';
}

function outcomeAt(history: History, atMs: number): Look {
  const writes = history.writes.filter((write) => write.atMs <= atMs);
  const last = writes.at(-1);
  const who = nameOf(last?.who ?? '');
  const holder = holderAt(history, atMs);
  if (last && isLate(last)) return { ...ground('harm', `${who}’s late write`, 'late write'), says: 'late write' };
  // Before the first accepted write, the holder matters more than a refusal.
  if (last?.isAccepted === false && (writes.length > 1 || !holder))
    return { ...ground('done', `${who} is refused`, 'refused'), says: 'refused' };
  if (history.service === 'Kubernetes' && last && last.who === holder)
    return ground('holds', `${who} keeps it, as leader`, `${who} keeps it`);
  if (holder) return ground('holds', `${nameOf(holder)}’s`, nameOf(holder));
  return last ? ground('done', `${who} has written`, 'done') : { look: 'gap', tone: 'done', says: 'nobody’s' };
}

/** Ana's writes that come too late. */
function arrowsOf({ id, writes }: History): Arrow[] {
  return writes
    .filter((write) => write.who === 'ana' && (isLate(write) || !write.isAccepted))
    .map(({ atMs, isAccepted }) => ({
      from: 'ana',
      to: id,
      sentMs: atMs,
      arrivedMs: atMs,
      ...(isAccepted ? { tone: 'harm', says: 'writes' } : { tone: 'calls', refused: true, says: 'is refused' }),
    }));
}
