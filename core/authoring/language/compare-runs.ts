/** Compares a text's run on a real ZooKeeper with its simulation. */
import { compareRuns, type Answer, type Comparison, type KeyEvent } from '../../analysis/check/comparison.ts';
import { unobservedIn } from '../../analysis/facts/observed.ts';
import { beliefsOf, lengthIn, noticeableMs } from '../../analysis/facts/beliefs.ts';
import { excessesOf } from '../../analysis/facts/gate/account.ts';
import type { RunView } from '../../pictures/timeline/run-view.ts';
import { counted } from '../../text/count.ts';
import { formatList } from '../../text/sentence.ts';
import type { Setup } from './build/setup.ts';
import { clientsIn, timesOf } from './judge/event-times.ts';
import { occurrences } from './judge/occurrences.ts';
import { coverageOf } from './judge/untested.ts';
import type { ScriptEvent } from './parse/events.ts';
import type { TextRun } from './run.ts';

/** @param simulated and `real` are runs of the same valid text. */
export function compareTextRuns(simulated: TextRun, real: TextRun): Comparison {
  const seesServer = unobservedIn(real.run!.trace)?.why !== 'unsupported';
  const sideOf = ({ run, setup }: TextRun) => ({ trace: run!.trace, events: keyEventsOf(run!, setup!, seesServer) });
  const expected = answersOf(simulated);
  const found = answersOf(real);
  const claims = real.script.expects.map(({ line, text }, at) => ({
    line,
    text,
    simulated: expected[at]!,
    real: found[at]!,
  }));
  const comparison = compareRuns(claims, sideOf(simulated), sideOf(real));
  return { ...comparison, reasons: [...unappliedSettings(real), ...comparison.reasons] };
}

function answersOf(played: TextRun): Answer[] {
  const { undecided } = coverageOf(played);
  return played.judged!.map(({ line, holds }) => (undecided.includes(line) ? 'unknown' : holds ? 'holds' : 'broken'));
}

function keyEventsOf(run: RunView, setup: Setup, seesServer: boolean): KeyEvent[] {
  const all = clientsIn(setup).flatMap((who) =>
    [...(seesServer ? serverEvents(setup) : []), ...clientEvents(setup)].flatMap(([event, predicate]) => {
      const times = timesOf({ ...event, who }, run, setup);
      // Those who write periodically would fill the table.
      const shown = event.does === 'write' || event.does === 'refuse' ? times.slice(0, 1) : times;
      return shown.map(({ fromMs }) => ({ text: run.nameOf(who) + predicate, atMs: fromMs }));
    }),
  );
  const harms = (['lateWrite', 'lostUpdate', 'deadlock'] as const).flatMap((id) =>
    occurrences({ id }, run, setup)
      .slice(0, 1)
      .map(({ atMs, culprit }) => ({ atMs, text: harmNames[id] + (culprit ? ` by ${run.nameOf(culprit)}` : '') })),
  );
  return [...all, ...resignationsIn(run, setup), ...overlapsIn(run, setup), ...harms].map(({ text, atMs }) => ({
    text: run.capitalize(text),
    atMs,
  }));
}

const harmNames = { lateWrite: 'Late write', lostUpdate: 'Lost update', deadlock: 'Deadlock' };

type NamedEvent = [event: Omit<ScriptEvent, 'who'>, predicate: string];

function serverEvents({ holds, paths = [], permits }: Setup): NamedEvent[] {
  const expiry: NamedEvent = [{ does: 'expire' }, '’s session expires'];
  if (holds === 'registrar') return [expiry];
  if (holds === 'election') return [expiry, [{ does: 'lead' }, ' leads']];
  if (paths.length > 1) return [expiry, ...paths.map((path): NamedEvent => [{ does: 'hold', path }, ` gets ${path}`])];
  return [expiry, [{ does: 'hold' }, permits > 1 ? ' gets a permit' : ' gets the lock']];
}

function clientEvents({ holds }: Setup): NamedEvent[] {
  if (holds === 'registrar')
    return [
      [{ does: 'findable' }, ' is listed'],
      [{ does: 'missing' }, ' goes missing'],
    ];
  return [
    [{ does: 'write' }, '’s first write'],
    [{ does: 'refuse' }, '’s first refused write'],
    [{ does: 'giveUp' }, ' gives up'],
  ];
}

function resignationsIn({ trace, nameOf }: RunView, { holds, believer }: Setup): KeyEvent[] {
  if (holds !== 'election') return [];
  return beliefsOf(trace, believer ?? holds)
    .filter(({ toMs }) => toMs < Infinity)
    .map(({ who, toMs }) => ({ atMs: toMs, text: `${nameOf(who)} stops acting as leader` }));
}

function overlapsIn({ trace, nameOf }: RunView, { holds, believer, permits, paths = [] }: Setup): KeyEvent[] {
  if (holds === undefined || holds === 'registrar' || paths.length > 1) return [];
  return excessesOf(beliefsOf(trace, believer ?? holds), permits)
    .filter((overlap) => lengthIn(trace, overlap) >= noticeableMs)
    .map(({ fromMs, beliefs }) => {
      const names = formatList(beliefs.map(({ who }) => nameOf(who)).sort());
      return { atMs: fromMs, text: `${names} overlap as ${holds === 'election' ? 'leaders' : 'holders'}` };
    });
}

const serverSettings = [
  ['tickMs', 'tickTime'],
  ['minSessionMs', 'minSessionTimeout'],
  ['maxSessionMs', 'maxSessionTimeout'],
  ['latencyMs', 'network delay'],
] as const;

function unappliedSettings({ script: { settings }, run }: TextRun): string[] {
  const { servers = 1 } = run!.trace.header;
  const { servers: simulated = 1 } = settings;
  const named = serverSettings.flatMap(([key, name]) => (settings[key] === undefined ? [] : name));
  return [
    ...(servers === simulated
      ? []
      : [`The simulation has ${counted(simulated, 'servers')}, and the real run was given ${servers}.`]),
    ...(named.length > 0
      ? [`Only the simulation has the scenario’s ${formatList(named)}. A real ensemble keeps its own.`]
      : []),
  ];
}
