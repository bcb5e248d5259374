/** The code of programs that take a lock or lead. */

import { stepsOf } from '../../../../analysis/facts/steps.ts';
import { flawNotes } from '../../flaw-notes.ts';
import { clientTermMs } from '../../../../machines/agreement/lease-table.ts';
import { type LeaseInput, renewalIntervalMs } from '../../../../machines/agreement/lease.ts';
import type { LockClientInput } from '../../../../machines/lock-service/lock-client.ts';
import type { LockHolderInput } from '../../../../machines/lock/holder.ts';
import type { HomemadeLockInput } from '../../../../machines/lock/homemade-lock.ts';
import type { ListedStep } from '../../../../machines/lock/step-list.ts';
import type { MachineId, StateOf } from '../../../../machines/catalogue.ts';
import { fieldOf, numberOf, textOf } from '../../../../trace/fields.ts';
import { hasImpatientWaiter, javascriptLockCode, leavingCode } from './javascript-locks.ts';
import { addressOf, inputOf } from '../actors.ts';
import {
  identifier,
  indented,
  type Lines,
  type ListingLine,
  ownSteps,
  type Program,
  seconds,
  states,
} from './listing.ts';
import {
  abandonedZnode,
  countsFromAnswer,
  endlessWork,
  lostCleanup,
  ownZnodes,
  readValues,
  repeatedItem,
  tokens,
  trespass,
  unfencedWrite,
  watchedZnodes,
} from './lock-facts.ts';

/** @returns what the code calls a lock: `lock`, `semaphore`, `lease`, or the service that has it. */
function lockName({ actors }: Program, address: string): string {
  const { machine, input } = actors[address] ?? {};
  if (machine?.id === 'lockClient') return identifier(textOf(input, 'service') ?? 'lock');
  if (machine?.id === 'localSemaphore') return 'semaphore';
  if (machine?.id.startsWith('lease')) return isNeverRenewed(input) ? 'lock' : 'lease';
  return (numberOf(input, 'permits') ?? 1) > 1 ? 'semaphore' : identifier(address);
}

/** A lease that is never renewed is used as a plain lock, and is given back long before it runs out. */
function isNeverRenewed(input: unknown): boolean {
  return fieldOf(input, 'renewMs') === Infinity;
}

/** @returns the address of the lock that a machine asks. */
export function lockOf({ own }: Program, machine: MachineId): string {
  return own[addressOf(own, machine)!]!.wires?.['acquire']?.[0] ?? 'lock';
}

export function acquireText(program: Program, lock: string, prefix = ''): string[] {
  const input = program.actors[lock]?.input;
  const timeoutMs = numberOf(input, 'acquireWithinMs') ?? numberOf(input, 'acquireTimeoutMs');
  const permits = numberOf(input, 'permits') ?? 1;
  const comment = permits > 1 ? `  # ${permits} permits` : '';
  const isRenewed = program.actors[lock]?.machine.id === 'lease' && !isNeverRenewed(input);
  const renewal = isRenewed ? `renew_every=${seconds(renewalIntervalMs(input as LeaseInput))}` : '';
  const limits = timeoutMs === undefined ? [renewal] : [`timeout=${seconds(timeoutMs)}`, seconds(timeoutMs)];
  const names = [`${lockName(program, lock)}.`, ''];
  return names.flatMap((name) => limits.map((limit) => `${prefix}${name}acquire(${limit})${comment}`));
}

export function releaseText(program: Program, lock: string): string {
  return `${lockName(program, lock)}.release()`;
}

function isFenced({ actors }: Program, resource: string): boolean {
  return fieldOf(actors[resource]?.input, 'checks') === true;
}

export function lockHolderCode(program: Program): Lines {
  const input = inputOf(program.own, 'lockHolder')!;
  const { resource, writes = 1, rounds = 1, holdWithinMs } = input;
  const lock = lockOf(program, 'lockHolder');
  if (program.language === 'javascript' && hasImpatientWaiter(program)) return leavingCode(program, lock);
  if (lostCleanup(program, lock)) return givingUpCode(program, lock, resource);
  const hasToken = isFenced(program, resource) && program.actors[lock]?.machine.id !== 'kazooLock';
  const serviceLock = hasToken ? undefined : serviceLockText(program, lock);
  const work = writes > 1 ? writingLoop(program, input, hasToken) : singleWrite(program, input, hasToken);
  const condition = input.keeps && !hasSeveralServices(program.actors) ? 'if stopped: ' : '';
  const release = {
    text: `${condition}${serviceLock ? 'lock.release()' : releaseText(program, lock)}`,
    js: 'await lock.release();',
    at: states('lockHolder', 'leaving'),
  };
  const round: Lines = [
    {
      text: serviceLock ?? acquireText(program, lock, hasToken ? 'token = ' : ''),
      js: "const lock = await zk.lock('/report');",
      at: states('lockHolder', 'waiting'),
      ...(hasToken && { values: tokens(program, lock) }),
    },
    ...setupLines(program, input),
    program.language === 'javascript' && input.stopsOn === 'doubt' && { text: "zk.on('connected', restartWork);" },
    ...(holdWithinMs !== undefined && writes === 1
      ? [{ text: 'try:' }, ...indented(work), { text: 'finally:' }, ...indented([release])]
      : [...work, release]),
  ];
  return rounds > 1 ? [{ text: `for _ in range(${rounds}):` }, ...indented(round)] : round;
}

/** A leader keeps its lock after a job that went well. Of several services, Kubernetes is the one that elects a leader. */
function setupLines(program: Program, input: LockHolderInput): Lines {
  const stop = stopLine(program, input);
  if (!hasSeveralServices(program.actors)) return [stop];
  const anyKeeps = Object.values(program.actors).some((actor) => fieldOf(actor.input, 'keeps') === true);
  const topic = 'setup';
  return [stop && { ...stop, topic }, anyKeeps && { text: 'if kubernetes: keep_lock_on_success()', topic }];
}

function isGuarded({ actors }: Program, resource: string): boolean {
  return actors[resource]?.machine.id === 'guardedStore';
}

function saveText(program: Program, resource: string, value: string, hasToken: boolean): string {
  return `${isGuarded(program, resource) ? 'save_if_holder' : 'save'}(${value}${hasToken ? ', token' : ''})`;
}

function singleWrite(program: Program, { resource, holdWithinMs }: LockHolderInput, hasToken: boolean): Lines {
  const stored = isGuarded(program, resource) ? identifier(resource) : program.nounOf(resource);
  const nouns = [stored === 'resource' ? 'result' : stored, 'result'];
  const limit = holdWithinMs === undefined ? '' : `timeout=${seconds(holdWithinMs)}`;
  return [
    {
      text: nouns.map((noun) => `${noun} = build(${limit})`),
      js: 'const text = await work();',
      at: states('lockHolder', 'calling.working', 'calling.hanging'),
      ...(holdWithinMs === undefined && { flaw: () => endlessWork(program) }),
    },
    {
      text: nouns.map((noun) => saveText(program, resource, noun, hasToken)),
      js: hasToken ? 'await report.write(text, lock.token)' : 'await report.write(text);',
      at: states('lockHolder', 'calling.writing'),
      flaw: () => unfencedWrite(program, [resource]),
    },
    program.language === 'javascript' && hasToken && { text: '  .catch(console.log); // refused' },
  ];
}

function writingLoop(program: Program, { resource, writes, holdWithinMs }: LockHolderInput, hasToken: boolean): Lines {
  const save = saveText(program, resource, 'build()', hasToken);
  return [
    { text: `for _ in range(${writes}):`, js: `for (let n = 0; n < ${writes}; n++)` },
    {
      text: hasToken || isGuarded(program, resource) ? `  if not ${save}: break` : `  ${save}`,
      js: `  await report.write(await work()${hasToken ? ', lock.token' : ''});`,
      at: states('lockHolder', 'calling'),
      flaw: () => (holdWithinMs === undefined ? endlessWork(program) : undefined) ?? unfencedWrite(program, [resource]),
    },
  ];
}

/** A process with a client for each of several services runs the same code with each, so its line says whose term it shows. */
function serviceLockText(program: Program, lock: string): string[] | undefined {
  const { machine, input } = program.actors[lock] ?? {};
  if (machine?.id !== 'lockClient') return undefined;
  const { rules, acquireWithinMs } = input as LockClientInput;
  if (acquireWithinMs !== undefined) return undefined;
  const ttl = rules.termMs === undefined ? '' : `ttl=${seconds(rules.termMs)}`;
  const plain = `lock = acquire(${ttl})`;
  if (hasSeveralServices(program.actors)) return [`${plain}  # for ${lockName(program, lock)}`, plain];
  const named = `lock = ${lockName(program, lock)}.lock(${ttl})`;
  return [rules.watches === 'thread' ? `${named}  # renewed` : named, plain];
}

export function hasSeveralServices(actors: Program['actors']): boolean {
  return Object.values(actors).filter(({ machine }) => machine.id === 'lockService').length > 1;
}

/** Spells out what `acquire` does when it times out, for a run in which that goes wrong. */
function givingUpCode(program: Program, lock: string, resource: string): Lines {
  const id = program.actors[lock]!.machine.id as 'lock' | 'kazooLock';
  const triesOnce = id === 'kazooLock';
  return [
    {
      text: acquireText(program, lock, 'if ').map((text) => text.replace(/\)/, '):')),
      at: states('lockHolder', 'waiting'),
    },
    {
      text: '  work(); release()',
      at: states('lockHolder', 'calling', 'stopped', 'leaving'),
      flaw: () => unfencedWrite(program, [resource]),
    },
    { text: 'else:  # leave the line' },
    { text: '  try: delete(my_znode)', at: states(id, 'cleaning') },
    {
      text: `  except ConnectionLoss: ${triesOnce ? 'pass' : 'retry'}`,
      ...(triesOnce && { flaw: () => abandonedZnode(program, lock) }),
    },
  ];
}

export function checkingHolderCode(program: Program): Lines {
  const { resource, writes } = inputOf(program.own, 'checkingHolder')!;
  const lock = lockOf(program, 'checkingHolder');
  return [
    { text: acquireText(program, lock), at: states('checkingHolder', 'waiting') },
    { text: countdownText(inputOf(program.own, 'lease')!) },
    { text: `for _ in range(${writes}):` },
    { text: '  report = build()', at: states('checkingHolder', 'calling.working') },
    {
      text: '  if lease.valid(): save(report)',
      at: states('checkingHolder', 'calling.checking', 'calling.sending', 'calling.writing'),
      flaw: () => unfencedWrite(program, [resource]),
    },
    { text: releaseText(program, lock), at: states('checkingHolder', 'leaving') },
  ];
}

function countdownText({ countsFrom, termMs, drift = 0.01 }: LeaseInput): string {
  const since = countsFrom === 'answer' ? 'answered' : 'asked';
  const ownTermMs = Math.round(clientTermMs(termMs, drift) / 10) * 10;
  return `stop_at(${since}_at + ${seconds(ownTermMs)})`;
}

/** What interrupts a holder's work. */
function stopLine(
  program: Program,
  { stopsOn, holdWithinMs, yields, resource, writes = 1 }: LockHolderInput,
): ListingLine | false {
  const lease = inputOf(program.own, 'lease');
  const at = states('lockHolder', 'stopped');
  // With a single piece of work, the time limit is shown on the line that it interrupts.
  const limitMs = writes > 1 ? holdWithinMs : undefined;
  if (lease && stopsOn !== 'nothing' && limitMs === undefined) {
    const flaw = () => (lease.countsFrom === 'answer' ? countsFromAnswer(program, resource) : undefined);
    return { text: countdownText(lease), at, flaw };
  }
  const reasons = [
    stopsOn === 'doubt' && 'IN_DOUBT',
    stopsOn === 'loss' && (writes > 1 || addressOf(program.own, 'lockClient') !== undefined) && 'LOST',
    yields === true && 'ASKED',
    limitMs !== undefined && `after=${seconds(limitMs)}`,
  ].filter((reason) => reason !== false);
  const comment = reasons.join() === 'LOST' ? '  # only once told' : '';
  const js = `zk.on('${stopsOn === 'doubt' ? 'suspended' : 'expired'}', stopWork);`;
  return reasons.length > 0 && { text: `stop_when(${reasons.join(', ')})${comment}`, js, at };
}

/** A line for each step of the list, and one for each lock that it still has at the end. */
export function stepListCode(program: Program): Lines {
  const input = inputOf(program.own, 'errand')!;
  if (input.language === 'javascript') return javascriptLockCode(program);
  const { rounds = 1, stopsOn = 'nothing' } = input;
  const steps = withReleases(input.steps);
  const lines = steps.flatMap((_, index) => stepLines(program, steps, index));
  const stop = stopsOn !== 'nothing' && {
    text: `stop_when(${stopsOn === 'doubt' ? 'IN_DOUBT' : 'LOST'})`,
    at: states('errand', 'stopped'),
  };
  const last = lines.at(-1);
  if (!last || rounds === 1) return [stop, ...lines];
  const text = [last.text].flat().flatMap((wording) => [`${wording}  # ${rounds} rounds`, wording]);
  return [stop, ...lines.slice(0, -1), { ...last, text }];
}

const writesOfStep = (step: ListedStep | undefined): number => (step?.does === 'write' ? (step.times ?? 1) : 0);

function stepLines(program: Program, steps: readonly ListedStep[], index: number): Lines {
  const step = steps[index]!;
  const homemade = inputOf(program.own, 'homemadeLock');
  const hasToken = !homemade && steps.some((other) => other.does === 'write' && isFenced(program, other.to));
  /** Work between a read and a write shares the write's line. */
  const isUpdate = (at: number) =>
    steps[at - 1]?.does === 'read' && steps[at]?.does === 'work' && writesOfStep(steps[at + 1]) === 1;
  /** Work that is done again before each write. */
  const isLoop = (at: number) => steps[at]?.does === 'work' && writesOfStep(steps[at + 1]) > 1;
  const isHere = (at: number) =>
    at === index || (at === index - 1 && isUpdate(at)) || (at === index + 1 && isLoop(index));
  const line = (text: ListingLine['text'], ...names: StateOf<'errand'>[]): ListingLine => ({
    text,
    at: states('errand', ...names),
    when: (own, moves, recorded) => {
      const position = numberOf(recorded, 'step');
      return position === undefined
        ? (own.effects.length > 0 || own.set !== undefined) && isHere(moves)
        : isHere(position);
    },
  });
  switch (step.does) {
    case 'take': {
      if (homemade) return homemadeLines(program, homemade, line('me = create("lock-")', 'waiting'));
      const acquire = line(acquireText(program, step.lock, hasToken ? 'token = ' : ''), 'waiting');
      return [{ ...acquire, ...(hasToken && { values: tokens(program, step.lock) }) }];
    }
    case 'letGo':
      return [line(homemade ? 'delete(me)' : releaseText(program, step.lock), 'leaving')];
    case 'work': {
      const work = `work(${seconds(step.ms)})`;
      if (!isLoop(index)) return [!isUpdate(index) && line(work, 'working', 'hanging')];
      return [{ text: `for _ in range(${writesOfStep(steps[index + 1])}):` }, line(`  ${work}`, 'working', 'hanging')];
    }
    case 'read': {
      const read = line([`n = ${program.nounOf(step.to)}.read()`, 'n = read()'], 'reading');
      return [{ ...read, values: readValues(program, step.to, index) }];
    }
    case 'write': {
      const wordings = writeWordings(program, step, {
        isUpdate: isUpdate(index - 1),
        isLoop: isLoop(index - 1),
        hasToken,
      });
      // With a homemade lock, the rightful holder's write may be the late one.
      const flaw = !homemade && { flaw: () => unfencedWrite(program, [step.to]) };
      return [{ ...line(wordings, 'working', 'writing', 'hanging'), ...flaw }];
    }
  }
}

function writeWordings(
  program: Program,
  { to, adds, times = 1 }: Extract<ListedStep, { does: 'write' }>,
  { isUpdate, isLoop, hasToken }: Record<'isUpdate' | 'isLoop' | 'hasToken', boolean>,
): string[] {
  const args = `${writtenBy(adds, isUpdate)}${hasToken ? ', token' : ''}`;
  const work = isUpdate && adds !== undefined ? 'work(); ' : '';
  const [indent, comment] = isLoop ? ['  ', ''] : ['', times > 1 ? `  # ${times} times` : ''];
  return [`${program.nounOf(to)}.write`, 'write'].map((write) => `${indent}${work}${write}(${args})${comment}`);
}

function writtenBy(adds: number | undefined, followsWork: boolean): string {
  if (adds !== undefined) return `n ${adds < 0 ? '-' : '+'} ${Math.abs(adds)}`;
  return followsWork ? 'work(n)' : 'result';
}

function withReleases(steps: readonly ListedStep[]): ListedStep[] {
  let held: string[] = [];
  for (const step of steps) {
    if (step.does === 'take') held.unshift(step.lock);
    if (step.does === 'letGo') held = held.filter((lock) => lock !== step.lock);
  }
  return [...steps, ...held.map((lock): ListedStep => ({ does: 'letGo', lock }))];
}

function homemadeLines(
  program: Program,
  { watches, assumesTurn, pollMs }: HomemadeLockInput,
  create: ListingLine,
): Lines {
  const polls = pollMs !== undefined;
  const watchesPredecessor = watches === 'predecessor' && !polls;
  const looksOnce = assumesTurn === true && !polls;
  // All waiters run the same code, so it has the way out that any of them takes.
  const givesUp = stepsOf(program.trace, 'lock').some(({ to }) => to === 'withdrawing');
  const wait = polls ? `sleep(${seconds(pollMs)})` : `wait_gone(${watchesPredecessor ? 'prev' : 'head'})`;
  const look = watchesPredecessor ? 'prev := before(me)' : 'head := holder(me)';
  return [
    { ...create, values: ownZnodes(program) },
    {
      text: `${looksOnce ? 'if' : 'while'} ${polls ? 'before(me)' : look}:`,
      at: states('homemadeLock', 'queued.looking'),
      ...(!polls && { values: watchedZnodes(program) }),
      ...(looksOnce && { flaw: () => trespass(program) }),
    },
    {
      text: givesUp ? [`  ${wait}  # or give up`, `  ${wait}  # or quit`] : `  ${wait}`,
      at: states('homemadeLock', 'queued.watching', 'queued.waiting', 'withdrawing'),
    },
  ];
}

export function electionCode(program: Program): Lines {
  const input = inputOf(program.own, 'election')!;
  const { whenInDoubt, termMs, requeues } = input;
  const orders = inputOf(program.own, 'orders');
  const term = termMs === undefined ? '' : `at_most=${seconds(termMs)}`;
  const standing = states('election', 'standing', 'withdrawing');
  const resign = { text: requeues ? 'resign()  # and stand again' : 'resign()', at: states('election', 'leaving') };
  if (!orders)
    return [
      { text: 'wait_to_lead()', at: standing },
      whenInDoubt !== 'goesOn' && {
        text: `${whenInDoubt === 'pauses' ? 'pause' : 'stop'}_when(IN_DOUBT)`,
        at: states('election', 'doubtful'),
      },
      { text: `lead(${term})`, at: states('election', 'leading') },
      resign,
    ];
  const token = orders.to.some((to) => isFenced(program, to)) ? 'token' : '';
  const hasTimer = ownSteps(program, 'election').some(({ event, cause }) => event.type === 'resign' && cause === null);
  const quits = hasTimer || term ? 'time_is_up' : 'refused';
  const lock = lockOf(program, 'election');
  // kazoo's lock never reports that it is lost.
  const loss = program.actors[lock]?.machine.id === 'kazooLock' ? undefined : 'session_lost';
  const warning = whenInDoubt === 'goesOn' ? loss : 'in_doubt';
  // Without a token nothing is refused, so only a warning or a timer can end the loop.
  const canQuit = token !== '' || quits !== 'refused' || Number.isFinite(orders.orders);
  const reasons = canQuit && warning ? `(${quits} or ${warning})` : canQuit ? quits : warning;
  const flaw = () => unfencedWrite(program, orders.to, flawNotes.unfencedLeader);
  return [
    { text: `def on_lead(${token}):`, at: standing, ...(token && { values: tokens(program, lock) }) },
    orders.announces && { text: `  tell_everyone(${token})`, at: states('orders', 'announcing') },
    {
      text: reasons ? `  while not ${reasons}:` : '  while True:',
      at: states('election', 'leading', 'doubtful'),
      ...(!reasons && { flaw }),
    },
    {
      text: `    send_update(${token}); sleep(${seconds(orders.everyMs)})`,
      at: states('orders', 'ordering'),
      // If the loop does check, its answer can be out of date by the time of the send.
      ...(reasons && { flaw }),
    },
    canQuit && { ...resign, text: `  ${warning && whenInDoubt !== 'resigns' ? `if ${quits}: ` : ''}${resign.text}` },
  ];
}

export function scheduledJobCode(program: Program): Lines {
  const { gate, note, keyPrefix, lingerMs = 0 } = inputOf(program.own, 'scheduledJob')!;
  const gates = {
    waits: "const lock = await zk.lock('/billing');",
    tries: "const lock = await tryLock('/billing');",
    leads: 'if (!isLeader) return;',
  };
  const noting: ListingLine = { text: 'await zk.create(note);', at: states('scheduledJob', 'noting') };
  const job: Lines = [
    note?.when === 'before' && noting,
    { text: 'for (const c of customers)' },
    {
      text: `  await bill(c${keyPrefix === undefined ? '' : ', { key: today + c }'});`,
      at: states('scheduledJob', 'working'),
      flaw: () => (keyPrefix === undefined ? repeatedItem(program) : undefined),
    },
    note?.when === 'after' && noting,
  ];
  const lingering = states('scheduledJob', 'lingering');
  const release = gate === 'leads' ? 'return;' : 'await lock.release();';
  const running: Lines = [...job, lingerMs > 0 && { text: `await sleep(${lingerMs});`, at: lingering }];
  // A request about the note can fail, and the machine then releases the lock all the same.
  const unlessNoted: Lines = [
    { text: "const note = '/billed-' + today;" },
    { text: 'try {' },
    { text: '  if (await zk.exists(note)) return;', at: states('scheduledJob', 'checking') },
    ...indented(running),
    { text: `} finally { ${release} }`, at: lingering },
  ];
  return [
    { text: gates[gate], at: states('scheduledJob', 'waiting') },
    gate === 'tries' && { text: 'if (!lock) return;' },
    ...(note ? unlessNoted : [...running, { text: release, at: lingering }]),
  ];
}
