/** A worker that takes a lock, in JavaScript: the code of the lock exercises. */

import { expiriesOf } from '../../../../analysis/facts/sessions.ts';
import { stepsOf } from '../../../../analysis/facts/steps.ts';
import { flawNotes } from '../../flaw-notes.ts';
import type { Instant } from '../../track.ts';
import type { SingleZnodeLockInput } from '../../../../machines/lock/single-znode-lock.ts';
import { textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { inputOf } from '../actors.ts';
import { blameAt, type Lines, ownSteps, type Program, states } from './listing.ts';
import { abandonedZnode, ownZnodes, trespass, watchedZnodes } from './lock-facts.ts';

export function javascriptLockCode(program: Program): Lines {
  const single = inputOf(program.own, 'singleZnodeLock');
  return [
    ...(single ? raceLines(program, single) : queueLines(program)),
    { text: 'await work();', at: states('errand', 'working', 'hanging') },
    { text: `await zk.delete(${single ? 'lock' : 'me'});`, at: states('errand', 'leaving') },
  ];
}

function raceLines(program: Program, { znode, mode, pollMs }: SingleZnodeLockInput): Lines {
  return [
    { text: `const lock = '${znode}';` },
    {
      text: `const mode = '${mode}';`,
      ...(mode === 'persistent' && { flaw: () => blameAt(expiryAsHolder(program), flawNotes.persistentLock) }),
    },
    { text: 'while (!await tryCreate(lock, mode))', at: states('errand', 'waiting') },
    { text: waitText('lock', pollMs), at: states('singleZnodeLock', 'trying.watching', 'trying.waiting') },
  ];
}

/** @returns where the session expires of a worker that never gave the lock back. */
function expiryAsHolder(program: Program): Instant | undefined {
  const last = ownSteps(program, 'singleZnodeLock').at(-1);
  if (last?.to !== 'held') return undefined;
  return expiriesOf(program.trace).find(({ who }) => who === participantOf(last.actor))?.record;
}

function queueLines(program: Program): Lines {
  const { path, assumesTurn, pollMs } = inputOf(program.own, 'homemadeLock')!;
  return [
    { text: "const mode = 'ephemeralSequential';" },
    { text: 'const me = await zk.create(', at: states('errand', 'waiting'), values: ownZnodes(program) },
    { text: `  '${path}/lock-', '', { mode });` },
    { text: 'let prev;' },
    {
      text: `${assumesTurn ? 'if' : 'while'} (prev = await ahead(me))`,
      at: states('homemadeLock', 'queued.looking'),
      flaw: () => trespass(program),
    },
    {
      text: waitText('prev', pollMs),
      at: states('homemadeLock', 'queued.watching', 'queued.waiting', 'withdrawing'),
      values: watchedZnodes(program),
    },
  ];
}

export function hasImpatientWaiter({ actors }: Program): boolean {
  return Object.values(actors).some(({ input }) => 'acquireTimeoutMs' in input || 'acquireWithinMs' in input);
}

/** Spells out a library's lock, to show how a waiter leaves its line. */
export function leavingCode(program: Program, lock: string): Lines {
  const { machine, input } = program.actors[lock]!;
  const path = textOf(input, 'path');
  const closes = Object.values(program.own).some(({ wires }) => wires?.['close']?.length);
  const id = machine.id as 'lock' | 'kazooLock';
  const joining = id === 'lock' ? 'joining' : 'trying.creating';
  // All waiters run the same code, so it has the recovery that any of them needs.
  const losesReply = stepsOf(program.trace, 'lock').some(
    ({ from, event }) => from?.startsWith(joining) && event['error'] === 'ConnectionLoss',
  );
  const at = [...states(id, 'cleaning'), ...states('lockHolder', 'leaving')];
  const retrying = [
    { text: 'while (true)' },
    { text: '  try { await zk.delete(me); break; }', at },
    { text: '  catch ({ name }) {' },
    { text: "    if (name !== 'ConnectionLoss') break;" },
    { text: '  }' },
  ];
  const once = [
    { text: 'try { await zk.delete(me); }', at },
    { text: 'catch {} // it’s ephemeral', flaw: () => abandonedZnode(program, lock) },
  ];
  return [
    { text: "const mode = 'ephemeralSequential';" },
    losesReply && { text: 'const id = randomId();' },
    { text: 'const me = await zk.create(', at: states(id, joining) },
    { text: losesReply ? `  '${path}/' + id + '__lock__', '', { mode })` : `  '${path}/n-', '', { mode });` },
    losesReply && { text: '  .catch(() => findMine(id));' },
    { text: 'if (await waitForTurn(me, patienceMs))', at: states('lockHolder', 'waiting') },
    { text: '  await work();', at: states('lockHolder', 'calling', 'stopped') },
    ...(id === 'lock' ? retrying : once),
    closes && { text: 'await zk.close();' },
  ];
}

function waitText(znode: string, pollMs: number | undefined): string {
  return pollMs === undefined ? `  await gone(${znode});` : `  await sleep(${pollMs});`;
}
