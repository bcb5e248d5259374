/** The code of programs that change what a store holds. */

import type { EditorInput } from '../../machines/clock/editor.ts';
import type { OrderInput } from '../../machines/stock/order.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { emits, inputOf, type Lines, ownSteps, type Program, seconds, valuesIn } from './listing.ts';

export function orderCode(program: Program): Lines {
  const { stock, timeoutMs, retries, undoesInDoubt } = inputOf(program.own, 'order') as OrderInput;
  const name = program.nounOf(stock);
  return [
    { text: `TIMEOUT = ${seconds(timeoutMs)}  # seconds` },
    { text: 'try:' },
    { text: [`  ${name}.take(order)`, '  take(order)'], at: ['order:taking'] },
    { text: '  charge(card)', at: ['order:paying'] },
    { text: `except ${undoesInDoubt ? '(Declined, Timeout)' : 'Declined'}:` },
    {
      text: retries
        ? [`  retry(${name}.undo, order)`, '  retry(undo, order)']
        : [`  ${name}.undo(order)`, '  undo(order)'],
      at: ['order:undoing'],
    },
  ];
}

export function clockCode({ actors }: Program): Lines {
  const clock = textOf(inputOf(actors, 'stamped-store'), 'clock');
  const at = ['clock:running'];
  const isWall = clock === 'wall';
  return [
    { text: `def on_message(m): ${isWall ? 'show' : 'merge'}(m)`, at, when: ({ event }) => event.type === 'heard' },
    { text: 'def save(value):', at },
    {
      text: `  stamp = ${isWall ? 'time.now' : `${clock ?? 'clocks'}.tick`}()`,
      at,
      when: ({ event }) => event.type === 'write',
    },
    { text: '  send(value, stamp)', at, when: (step) => emits(step, 'post') },
  ];
}

export function editorCode(program: Program): Lines {
  const { corrects } = inputOf(program.own, 'editor') as EditorInput;
  const at = ['editor:editing'];
  const versions = () => valuesIn(ownSteps(program, 'editor'), ({ event }) => numberOf(event, 'version')?.toString());
  return [
    { text: 'seen = last_version_seen()', at, when: ({ event }) => event.type === 'heard', values: versions },
    { text: 'try: save(value, seen)', at, when: (step) => emits(step, 'post') },
    { text: 'except Conflict as now:', at, when: ({ event, to }) => event.type === 'conflict' && to === 'editing' },
    { text: `  if now == ${corrects === null ? 'None' : 'old'}: save_again()`, at: ['editor:looking'] },
  ];
}
