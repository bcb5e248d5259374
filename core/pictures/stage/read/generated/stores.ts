/** The code of programs that change what a store holds. */

import { sentMs, type Step, stepsOf } from '../../../../analysis/facts/steps.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { stampText } from '../../../../text/stamp.ts';
import { fieldOf, numberOf } from '../../../../trace/fields.ts';
import type { Trace } from '../../../../trace/record.ts';
import { addressOf, emits, inputOf } from '../actors.ts';
import { type Blame, blameAt, isLimit, type Lines, type Program, seconds, states, valuesIn } from './listing.ts';

export function appenderCode({ own }: Program): Lines {
  const { locks, locksOnlySave = false } = inputOf(own, 'appender')!;
  return [
    locks && !locksOnlySave && { text: 'lock.acquire()', at: states('appender', 'waiting') },
    { text: 'copy = report.read()', at: states('appender', 'reading') },
    { text: 'copy.append(my_line)', at: states('appender', 'editing') },
    locksOnlySave && { text: 'lock.acquire()', at: states('appender', 'waiting') },
    { text: 'report.save(copy)', at: states('appender', 'saving') },
    locks && { text: 'lock.release()', at: states('appender', 'leaving') },
  ];
}

export function orderCode(program: Program): Lines {
  const { stock, timeoutMs, retries, undoesInDoubt } = inputOf(program.own, 'order')!;
  const name = program.nounOf(stock);
  const undo = retries ? `retry(${name}.undo, order)` : `${name}.undo(order)`;
  const at = states('order', 'undoing');
  return [
    { text: `try: ${name}.take(order, timeout=${seconds(timeoutMs)})`, at: states('order', 'taking') },
    { text: 'except Timeout:' },
    { text: undoesInDoubt ? `  return ${undo}` : '  return', at, when: ({ from }) => from === 'taking' },
    { text: 'try: charge(card)', at: states('order', 'paying') },
    { text: 'except Declined:  # a definite no' },
    { text: `  ${undo}`, at },
  ];
}

interface ClockCode {
  definitions?: string[];
  /** What a node does with a stamp that it reads. */
  onRead?: string;
  /** How it makes its own. */
  stamp: string;
}

const logicalClocks: Readonly<Record<string, ClockCode>> = {
  lamport: { onRead: 'n = max(n, seen) + 1', stamp: 'stamp = n = n + 1' },
  hybrid: {
    definitions: [
      'def after(stamp):',
      '  time, count = stamp',
      '  if now() > time: return now(), 0',
      '  return time, count + 1',
    ],
    onRead: 'last = after(max(last, seen))',
    stamp: 'stamp = last = after(last)',
  },
  vector: { onRead: 'v = merge(v, seen); v[me] += 1', stamp: 'v[me] += 1; stamp = v' },
};

export function clockCode(program: Program): Lines {
  const clock = inputOf(program.actors, 'stamped-store')?.clock ?? 'wall';
  const {
    definitions = [],
    onRead,
    stamp,
  } = logicalClocks[clock] ?? { stamp: `stamp = now()${accuracyComment(program)}` };
  const maxOffsetMs = inputOf(program.own, 'clock')?.rules.maxOffsetMs;
  const at = states('clock', 'running');
  const stamps = valuesIn(program, 'clock', (step) =>
    emits(step, 'post') ? stampText(clock, step.effects[0]!['stamp']) : undefined,
  );
  return [
    ...definitions.map((text) => ({ text, topic: 'after()' })),
    onRead !== undefined && { text: 'def on_read(seen):' },
    clock === 'hybrid' &&
      isLimit(maxOffsetMs) && {
        text: `  if seen[0] > now() + ${seconds(maxOffsetMs)}: return`,
        at,
        when: (step) => emits(step, 'refused'),
      },
    onRead !== undefined && { text: `  ${onRead}`, at, when: ({ event }) => event.type === 'heard' },
    { text: 'def save(value):' },
    {
      text: `  ${stamp}`,
      at,
      when: ({ event }) => event.type === 'write',
      ...((clock === 'wall' || clock === 'lamport') && { values: stamps }),
      ...(clock === 'wall' && { flaw: () => stampedTooEarly(program) }),
    },
    { text: '  put(value, stamp)', at, when: (step) => emits(step, 'post') },
  ];
}

/** Wall clocks that differ by less than this count as synchronized, and only then does the listing mention their accuracy. */
const synchronizedMs = 1000;

/** @returns a comment with how far apart the run's wall clocks are, if they are synchronized. */
function accuracyComment({ actors }: Program): string {
  const offsets = Object.values(actors).flatMap(({ input }) => numberOf(fieldOf(input, 'wall'), 'offsetMs') ?? []);
  const skewMs = Math.max(...offsets) - Math.min(...offsets);
  return skewMs > 0 && skewMs < synchronizedMs ? `  # within ${formatDuration(skewMs)}` : '';
}

/** @returns the steps at which a store drops a write that was made after every write that it has kept. */
export function lostWrites(trace: Trace, store: string): Step[] {
  const steps = stepsOf(trace, store);
  const kept = steps.filter((step) => emits(step, 'kept'));
  return steps.filter(
    (step) =>
      emits(step, 'dropped') &&
      kept.every((other) => other.seq > step.seq || sentMs(trace, other) < sentMs(trace, step)),
  );
}

function stampedTooEarly({ own, actors, trace }: Program): Blame | undefined {
  const store = addressOf(actors, 'stamped-store');
  const lost = store === undefined ? [] : lostWrites(trace, store);
  const dropped = lost.find(({ event }) => event['from'] === addressOf(own, 'clock'));
  return blameAt(dropped, 'assumes clocks agree');
}

export function editorCode(program: Program): Lines {
  const at = states('editor', 'editing');
  const versions = valuesIn(program, 'editor', ({ event }) => numberOf(event, 'version')?.toString());
  // All editors run the same code, so it has the way out that any of them takes.
  const hasConflict = stepsOf(program.trace).some(({ event }) => event.type === 'conflict');
  return [
    { text: 'def save(value):' },
    {
      text: '  put(value, last_read.version)',
      at,
      when: (step) => emits(step, 'post'),
      values: versions,
    },
    hasConflict && { text: '  if refused: look_again()', at: states('editor', 'looking') },
  ];
}
