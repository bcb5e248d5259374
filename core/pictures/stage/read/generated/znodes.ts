/** The code of programs that read, write and watch znodes. */

import { bisect } from '../../../../collections/bisect.ts';
import { isSuccess } from '../../../../analysis/facts/calls.ts';
import { faultIntervals } from '../../../../analysis/facts/faults.ts';
import { expiriesOf } from '../../../../analysis/facts/sessions.ts';
import { oncePerTrace, type Step, stepsOf, stepsWith } from '../../../../analysis/facts/steps.ts';
import { znodeChanges } from '../../../../analysis/facts/znodes.ts';
import { flawNotes } from '../../flaw-notes.ts';
import type { Instant } from '../../track.ts';
import type { RegistrarInput } from '../../../../machines/registry/registrar.ts';
import type { ReaderInput } from '../../../../machines/znode/reader.ts';
import type { MachineId } from '../../../../machines/catalogue.ts';
import { numberOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { Typed } from '../../../../trace/record.ts';
import { zxidOf } from '../boxes/ensemble/tree.ts';
import { changesOf, Channel, latest } from '../open-tracks.ts';
import { addressOf, emits, inputOf } from '../actors.ts';
import {
  blameAt,
  identifier,
  indented,
  type Lines,
  type LineValues,
  type ListingLine,
  ownSteps,
  type Program,
  seconds,
  states,
  type ValueChange,
  valuesIn,
} from './listing.ts';

/**
 * Always in JavaScript, on our client. kazoo and the Java clients would behave differently: they also call a watcher when the
 * connection drops. A request made on expiry waits for the new session.
 */
export function followerCode(program: Program): Lines {
  const { path, inNewSession, isPersistent, pollMs } = inputOf(program.own, 'follower')!;
  const setsWatch = !isPersistent && pollMs === undefined;
  const flaw = (note: string) => () =>
    pollMs === undefined ? blameAt(missedChange(program, path, inNewSession === 'watches'), note) : undefined;
  const watch = isPersistent ? `zk.addWatch('${path}', 'persistent', refresh)` : `zk.exists('${path}', refresh)`;
  const watching = states('follower', 'watching');
  return [
    { text: 'async function refresh() {' },
    { text: '  try {' },
    { text: '    const { data } = await zk.getData(', at: states('follower', 'reading') },
    { text: `      '${path}'${setsWatch ? ', refresh); // watch' : ');'}` },
    {
      text: '    show(String(data));',
      at: states('follower', 'following'),
      values: knownValues(program, 'follower', path),
    },
    pollMs !== undefined && { text: `    setTimeout(refresh, ${pollMs});` },
    { text: '  } catch { setTimeout(refresh, 1000); }', at: states('follower', 'waiting') },
    { text: '}' },
    isPersistent === true && {
      text: `await zk.addWatch('${path}',`,
      at: watching,
      ...(inNewSession === undefined && { flaw: flaw('goes with the session') }),
    },
    isPersistent === true && { text: "  'persistent', refresh);" },
    inNewSession === 'reads' && { text: "zk.on('expired', refresh);" },
    inNewSession === 'watches' && { text: "zk.on('expired', () =>" },
    inNewSession === 'watches' && { text: `  ${watch});`, at: watching, flaw: flaw(flawNotes.noReread) },
    { text: 'await refresh();', ...(setsWatch && inNewSession === undefined && { flaw: flaw(flawNotes.lostWatch) }) },
  ];
}

function knowledgeIn({ effects }: Step): Typed | undefined {
  return effects.find(({ type }) => type === 'knows');
}

/** @returns a function that finds where the znode first has a newer value than the one that a step has learned. */
function outdating({ trace }: Program, path: string): (step: Step) => Instant | undefined {
  const zxidIn = (step: Step) => numberOf(knowledgeIn(step), 'zxid') ?? Infinity;
  // A recording has only the confirmations that the writer gets.
  const changes = [
    ...znodeChanges(trace, path),
    ...stepsWith(trace, 'knows', 'writer').map((step) => ({ ...step, zxid: zxidIn(step) })),
  ];
  return (step) => changes.find(({ zxid }) => zxid > zxidIn(step));
}

/** A value that is out of date is false only if the program acts on it before it reads again. A finished run shows that in advance. */
function knownValues(program: Program, machine: MachineId, path: string): LineValues {
  const acts = (step: Step) => emits(step, 'uses') || emits(step, 'acts');
  return (feed, cast) => {
    const readsAndActs = ownSteps(program, machine).filter((step) => knowledgeIn(step) ?? acts(step));
    const [changes, stored] = [new Channel<ValueChange>(), zxidOf(feed, cast, path)];
    let [known, isUsed] = [Infinity, false];
    const judge = (from: Instant, isActing = false) => {
      if ((latest(stored) ?? 0) <= known) return;
      const next = readsAndActs[bisect(readsAndActs, ({ seq }) => seq > from.seq)];
      isUsed ||= isActing || (next !== undefined && !knowledgeIn(next));
      changes.send({ from, value: { tone: 'waits', isFalse: isUsed } });
    };
    changesOf(stored).forEach(judge);
    feed.steps(addressOf(program.own, machine)!).forEach((step) => {
      const read = knowledgeIn(step);
      if (read) {
        [known, isUsed] = [numberOf(read, 'zxid') ?? Infinity, false];
        changes.send({ from: step, value: { text: textOf(read, 'value') ?? '', tone: 'calls' } });
      }
      judge(step, !read && acts(step));
    });
    return changes;
  };
}

/**
 * @param watchesAgain then only a change from before the new session is missed.
 * @returns the first use of an old value in a new session that hasn't read it, and isn't about to.
 */
function missedChange(program: Program, path: string, watchesAgain: boolean): Instant | undefined {
  const outdatedAt = outdating(program, path);
  let session: unknown;
  let newSession: Step | undefined;
  let outdated: Instant | undefined;
  for (const step of ownSteps(program, 'follower')) {
    if (step.from === null) session = newSession = outdated = undefined;
    if (step.event.type === 'connected') {
      if (session !== undefined && session !== step.event['sessionId']) newSession = step;
      session = step.event['sessionId'];
    }
    if (knowledgeIn(step)) [newSession, outdated] = [undefined, outdatedAt(step)];
    if (!newSession || !outdated || step.to !== 'following' || !emits(step, 'uses')) continue;
    if (outdated.seq < (watchesAgain ? newSession : step).seq) return step;
  }
  return undefined;
}

export function writerCode(program: Program): Lines {
  const { path, value, tells: listener, tellAfterMs } = inputOf(program.own, 'writer')!;
  const tells = Object.values(program.own).some(({ machine, wires }) => machine.id === 'writer' && !wires?.['post']);
  const told = program.nounOf(listener);
  // Every write names a version, which is worth showing in a run where that gets one refused.
  const isRefused = ownSteps(program, 'writer').some(({ event }) => event['error'] === 'BadVersion');
  return [
    {
      text: [`zk.create("${path}", "${value}")`, `zk.create("${path}", first)`, 'zk.create(path, first)'],
      js: `await zk.create('${path}', '${value}');`,
      at: states('writer', 'creating'),
    },
    {
      text: 'for value in changes():',
      js: 'for await (const value of changes)',
      at: tells ? states('writer', 'resting') : states('writer', 'resting', 'telling'),
    },
    {
      text: isRefused
        ? '  if not set_if_unchanged(value): continue'
        : [`  zk.set("${path}", value)`, '  zk.set(path, value)'],
      js: '  await zk.setData(path, value);',
      at: states('writer', 'writing'),
      values: valuesIn(program, 'writer', ({ event }) =>
        event.type === 'change' ? textOf(event, 'value') : undefined,
      ),
    },
    tells && {
      text: `  tell(${told}${tellAfterMs > 0 ? `, after=${seconds(tellAfterMs)}` : ''})`,
      at: states('writer', 'telling'),
    },
  ];
}

/** Pseudocode. Real clients return the version beside the value, and throw if a write is refused. */
export function readerCode(program: Program): Lines {
  const { path, care, waitMs, mark } = inputOf(program.own, 'reader')!;
  const name = identifier(path);
  const waitsElsewhere = care === 'waits' || care === 'readsUntilTold';
  const blame = (wasStale: boolean, note: string) => () => blameAt(outdatedAct(program, path, wasStale), note);
  const reading = [`${name} = read("${path}")`, `${name} = read(path)`];
  const read: ListingLine = {
    text: reading,
    at: waitsElsewhere ? states('reader', 'reading') : states('reader', 'reading', 'waiting'),
    // Its own mark would make what it has read look stale.
    ...(care !== 'marks' && { values: knownValues(program, 'reader', path) }),
    flaw: blame(true, flawNotes.staleRead),
  };
  const sleep = { text: `sleep(${seconds(waitMs)})`, at: states('reader', 'waiting') };
  const pack = { text: `pack(${name})`, at: states('reader', 'working') };
  const loop = (...body: Lines): Lines => [{ text: 'while True:' }, ...indented(body)];
  const preparations: Record<ReaderInput['care'], Lines> = {
    none: [read, pack],
    waits: [sleep, read, pack],
    syncs: [{ text: [`sync("${path}")`, 'sync(path)'], at: states('reader', 'syncing', 'refused') }, read, pack],
    readsUntilTold: [...loop(read, { text: `if ${name}.version >= told: break` }, sleep), pack],
    marks: loop(
      read,
      pack,
      { text: `if write("${path}", "${mark}",`, at: states('reader', 'marking') },
      { text: `  if_version=${name}.version): break` },
    ),
  };
  return [
    ...preparations[care],
    { text: `ship(${name})`, at: states('reader', 'acted'), flaw: blame(false, 'assumes no change') },
  ];
}

/** @returns where a reader acts on a value that has been replaced. @param wasStale whether that was before its read. */
function outdatedAct(program: Program, path: string, wasStale: boolean): Instant | undefined {
  const steps = ownSteps(program, 'reader');
  const [read, act] = [steps.findLast(knowledgeIn), steps.find((step) => emits(step, 'acts'))];
  // ZooKeeper has accepted its mark, so only the mark itself is newer.
  if (!read || !act || act.from !== 'working') return undefined;
  const outdated = outdating(program, path)(read);
  return outdated && outdated.seq < act.seq && outdated.seq < read.seq === wasStale ? act : undefined;
}

const handling = states('registrar', 'registering.deleting', 'registering.looking', 'registering.waiting');
const making = states('registrar', 'registering.making', 'registering.makingList');

const replacing = {
  python: 'replace()',
  js: [
    { text: '} catch { // replace the old one' },
    { text: '  await zk.delete(path).catch(() => {});', at: handling },
    { text: '  await register();' },
    { text: '}' },
  ],
};

/** What the code does if the znode exists already. Without a handler, the code assumes that the znode is its own. */
const existsHandlers: Partial<Record<RegistrarInput['strategy'], { python: string; js: Lines }>> = {
  replacing,
  replacingEverySession: replacing,
  ownEntry: {
    python: 'when_gone(register)',
    js: [
      { text: '} catch { // watch the old one' },
      { text: '  whenGone(path, register);', at: handling },
      { text: '}' },
    ],
  },
};

function registersAgain({ strategy }: RegistrarInput): boolean {
  return strategy !== 'once' && strategy !== 'replacing';
}

function javascriptRegistrarCode(program: Program, input: RegistrarInput): Lines {
  const handler = existsHandlers[input.strategy]?.js;
  const flaw = () => blameAt(takesOldZnode(program, input.path), flawNotes.oldZnode);
  return [
    { text: "const mode = 'ephemeral';" },
    { text: 'async function register() {' },
    { text: '  try {' },
    { text: "    await zk.create(path, '', { mode });", at: making },
    ...indented(handler ?? [{ text: '} catch {} // probably already there', flaw }]),
    { text: '}' },
    registersAgain(input) && { text: "zk.on('expired', register);" },
    {
      text: 'await register(); // then serve',
      at: states('registrar', 'away', 'registered'),
      ...(!registersAgain(input) && { flaw: () => blameAt(losesOwnZnode(program), flawNotes.registersOnce) }),
    },
  ];
}

/** In Python, a run in which the znode already exists shows how the code handles that. Any other shows how it connects. */
export function registrarCode(program: Program): Lines {
  const input = inputOf(program.own, 'registrar')!;
  if (program.language === 'javascript') return javascriptRegistrarCode(program, input);
  const { path, strategy, restores } = input;
  const { timeoutMs, behaviour } = inputOf(program.own, 'session')!;
  const handler = existsHandlers[strategy]?.python;
  const repeats = registersAgain(input);
  const withdraws = stepsOf(program.trace, 'registrar').some(({ event }) => event.type === 'withdraw');
  const handles = withdraws || stepsOf(program.trace, 'registrar').some(({ event }) => event['error'] === 'NodeExists');
  const settings = `timeout=${seconds(timeoutMs)}${behaviour?.afterExpiry === 'opensAnother' ? ', reopen=True' : ''}`;
  return [
    !handles && { text: [`zk = connect(${settings})`, `connect(timeout=${seconds(timeoutMs)})`] },
    { text: 'def register():' },
    {
      text: [`"${path}"`, 'path'].map((what) => `  ${handles ? 'try: ' : ''}create_ephemeral(${what})`),
      at: [...making, ...(handles ? [] : handling)],
    },
    handles && {
      text: `  except NodeExists: ${handler ?? 'pass'}`,
      at: handling,
      ...(!handler && { flaw: () => blameAt(takesOldZnode(program, path), flawNotes.oldZnode) }),
    },
    {
      text: repeats ? 'on_every_session(register)' : 'register()',
      at: states('registrar', 'away'),
      ...(!repeats && { flaw: () => blameAt(losesOwnZnode(program), flawNotes.registersOnce) }),
    },
    { text: restores ? 'serve(on_deleted=register)' : 'serve()', at: states('registrar', 'registered') },
    withdraws && { text: 'delete_if_mine(path)', at: states('registrar', 'withdrawing') },
  ];
}

/** @returns where it is told that the znode exists, and that znode is from an earlier session. */
function takesOldZnode(program: Program, path: string): Instant | undefined {
  const steps = ownSteps(program, 'registrar');
  const created = znodeChanges(program.trace, path).filter(({ change }) => change === 'created');
  return steps.find(({ event, seq }) => {
    if (event['error'] !== 'NodeExists' || event['id'] !== 'register') return false;
    const session = steps.findLast((step) => step.seq < seq && step.event.type === 'connected')?.event['sessionId'];
    const znode = created.findLast((change) => change.seq < seq);
    return znode !== undefined && znode.owner !== session;
  });
}

/** @returns where the session expires in which its process, which is never restarted, has registered. */
function losesOwnZnode(program: Program): Instant | undefined {
  const steps = ownSteps(program, 'registrar');
  const registered = steps.find(({ to }) => to === 'registered');
  if (!registered) return undefined;
  const who = participantOf(registered.actor);
  if (faultIntervals(program.trace, 'kill', who).length > 0) return undefined;
  return expiriesOf(program.trace).find((expiry) => expiry.who === who && expiry.record.seq > registered.seq)?.record;
}

/** In kazoo. `e2e/snippets/zookeeper/busy_client.py` runs all three forms. */
export function listerCode({ own }: Program): Lines {
  const { sleepMs, waitMs } = inputOf(own, 'lister')!;
  return [
    { text: 'while True:', at: states('lister', 'idle') },
    {
      text: '  reply = zk.get_children_async(path)',
      at: waitMs === 0 ? states('lister', 'asking') : [],
    },
    waitMs !== 0 && {
      text: `  reply.wait(${waitMs ? `timeout=${seconds(waitMs)}` : ''})`,
      at: states('lister', 'asking'),
    },
    { text: `  sleep(${seconds(sleepMs)})`, at: states('lister', 'sleeping') },
  ];
}

export function lookupCode({ own, language }: Program): Lines {
  const { path } = inputOf(own, 'lookup')!;
  return [
    { text: 'while True:', js: 'while (true) {', at: states('lookup', 'away') },
    { text: [`  look_up("${path}")`, '  look_up(path)'], js: '  await lookUp(path);', at: states('lookup', 'looking') },
    { text: '  wait_for_change()', js: '  await nextChange(path);', at: states('lookup', 'found', 'missing') },
    language === 'javascript' && { text: '}' },
  ];
}

export function taskSeekerCode(program: Program): Lines {
  const { whenIdle, sleepMs, jitters, skipsClaimed } = inputOf(program.own, 'taskSeeker')!;
  const idling = {
    sleeps: jitters ? `sleep(uniform(0, ${seconds(2 * sleepMs)}))` : `sleep(${seconds(sleepMs)})`,
    watches: 'wait_for_change()',
    linesUp: 'wait_in_line()',
  };
  const triesAll = whenIdle === 'sleeps' && !skipsClaimed;
  const idlingFlaws = { sleeps: 'polls again, forever', watches: 'wakes all of them', linesUp: undefined };
  const idlingFlaw = triesAll ? undefined : idlingFlaws[whenIdle];
  const blamed = (note: string): Pick<ListingLine, 'flaw'> => ({
    flaw: () => blameAt(neighboursFailure(program.trace), note),
  });
  return [
    { text: 'while True:' },
    {
      text: `  tasks = ${triesAll ? 'all' : 'unclaimed'}_tasks()`,
      at: states('taskSeeker', 'seeking.listing', 'seeking.checking'),
      ...(triesAll && blamed('even the taken ones')),
    },
    {
      text: '  task = try_to_claim_each(tasks)',
      at: states('taskSeeker', 'seeking.claiming'),
    },
    {
      text: `  if task: ${whenIdle === 'linesUp' ? 'leave_line(); ' : ''}work(task)`,
      at: states('taskSeeker', 'seeking.leavingLine', 'working'),
    },
    whenIdle === 'linesUp' && { text: '  elif is_first(): wait_for_change()', at: states('taskSeeker', 'watching') },
    {
      text: `  else: ${idling[whenIdle]}`,
      at: states('taskSeeker', 'sleeping', 'watching', 'queueing'),
      ...(idlingFlaw !== undefined && blamed(idlingFlaw)),
    },
  ];
}

/** The first read that fails for a client that shares the pool's ZooKeeper. */
const neighboursFailure = oncePerTrace((trace): Instant | undefined =>
  stepsOf(trace, 'poller').find(({ event }) => event.type === 'settled' && !isSuccess(event)),
);
