/** Locks of which some have several permits. They run like any others, and only what is shown and said of them differs. */
import { beliefsOf, grantsFrom, noticeableMs } from '../../../analysis/facts/beliefs.ts';
import { accountOf, type GateAccount } from '../../../analysis/facts/gate/account.ts';
import { gateBands } from '../../../pictures/timeline/gate-bands.ts';
import { beliefsUntilGivingUp } from '../../../pictures/timeline/lanes/beliefs.ts';
import { waitingLine } from '../../../pictures/timeline/lanes/line.ts';
import { semaphore } from '../../../pictures/timeline/lanes/semaphore.ts';
import { stored } from '../../../pictures/timeline/lanes/stored.ts';
import type { BandOf, LaneOf, RunView } from '../../../pictures/timeline/run-view.ts';
import type { Words } from '../../../pictures/words/state-words.ts';
import { lockSetup, maxLanes } from './locks.ts';
import { storeLanes } from './naming.ts';
import type { Participants } from './participants.ts';
import type { BuiltSetup, Setup } from './setup.ts';
import type { LockProgram } from './steps.ts';

type Locks = Required<Pick<Setup, 'paths' | 'permits' | 'permitsAt' | 'holdings' | 'believer'>>;

export function semaphoreSetup(participants: Participants, program?: LockProgram): BuiltSetup {
  const setup = lockSetup(participants, program) as BuiltSetup & Locks;
  const { paths, permits, permitsAt, holdings, believer } = setup;
  const { names } = participants;
  if (permits === 1) return setup;
  const laneOf = (path: string): LaneOf => semaphore(path, permitsAt(path), (run) => holdings(run, path));
  // The figure of the clients' steps begins with a lane for each lock.
  if (believer !== 'lock')
    return {
      ...setup,
      lanes: setup.lanes.map((lane, at) => (paths[at] && permitsAt(paths[at]) > 1 ? laneOf(paths[at]) : lane)),
    };
  const words = { role: 'holds a permit', waiting: 'waits for a permit' };
  const gate = laneOf(paths[0]!);
  const account = (run: RunView): GateAccount =>
    accountOf({
      gate: { path: paths[0]!, kind: 'semaphore', permits },
      grants: grantsFrom(holdings({ ...run, endMs: Infinity })),
      beliefs: beliefsOf(run.trace, 'lock'),
      hasAllGrants: true,
    });
  if (names.length > maxLanes)
    return { ...setup, account, reword, lanes: [gate, waitingLine('workers', 'The line', words)], bands: [] };
  const says = 'still thinks it has a permit';
  const subject = { machine: 'lock', holdings, says, lapse: says, ...words };
  return {
    ...setup,
    account,
    reword,
    lanes: [gate, ...names.map((name) => beliefsUntilGivingUp(name, subject)), ...storeLanes(participants, stored)],
    bands: [overLimit(account)],
  };
}

/** The machines of a lock speak of “the lock”, however many permits it has. */
function reword(words: Words): Words {
  return mapValues(words, (states) =>
    mapValues(states, (state) => ({ ...state, word: state.word.replace(/(?:the|a) lock/, 'a permit') })),
  );
}

function mapValues<Value>(
  record: Readonly<Record<string, Value>>,
  change: (value: Value) => Value,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
}

/** A band wherever a false belief puts the semaphore over its limit. Any other shows well enough in its own lane. */
function overLimit(accountIn: (run: RunView) => GateAccount): BandOf {
  return (lanes, _harms, run) => {
    const account = accountIn(run);
    const ids = new Map(lanes.map(({ id }) => [run.nameOf(id), id]));
    const falseBeliefs = account.falseBeliefs
      .filter(({ isOverLimit, fromMs, toMs }) => isOverLimit && toMs - fromMs >= noticeableMs && fromMs < run.endMs)
      .map((belief) => ({ ...belief, who: run.nameOf(belief.who) }))
      .filter(({ who }) => ids.has(who));
    return gateBands({ ...account, falseBeliefs, excesses: [] }, (name) => ids.get(name)!);
  };
}
