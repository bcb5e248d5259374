import { type StateMark, wordsFor } from '../../words/state-words.ts';
import type { Mark, Span } from '../timeline.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { callsTo } from '../../../analysis/facts/calls.ts';
import { type Step, stepsOf } from '../../../analysis/facts/steps.ts';
import { inTurn, blank, type Look } from '../spans.ts';
import { participantOf } from '../../../trace/participant-of.ts';

/** @returns the mark of the state that a step leads to. Lanes never refer to a state by its name. */
export function markOf({ words }: RunView, { actor, to }: Step): StateMark {
  return wordsFor(words, actor, to).mark;
}

/** @returns a span for each state of a machine, captioned with its description. @param address `ana/lock`. */
export function statesOf(run: RunView, address: string): Span[] {
  let idle = '';
  return inTurn(
    stepsOf(run.trace, address).map(({ atMs, to }) => {
      const { mark, word } = wordsFor(run.words, address, to);
      if (mark === 'idle') return { ...blank, atMs, says: idle };
      idle = 'done';
      return { ...blank, ...looks[mark], atMs, says: word };
    }),
  );
}

const looks: Partial<Record<StateMark, Pick<Look, 'look' | 'tone'>>> = {
  holds: { look: 'bar', tone: 'holds' },
  waits: { look: 'thin', tone: 'waits' },
  'backs-off': { look: 'thin', tone: 'waits' },
  calls: { look: 'thin', tone: 'calls' },
  doubtful: { look: 'thin', tone: 'doubtful' },
};

/** A process died. */
export function crossAt({ atMs }: { atMs: number }): Mark {
  return { atMs, look: 'cross', tone: 'done' };
}

/** A participant failed, gave up, left or lost its session, but is still alive. */
export function stopAt({ atMs }: { atMs: number }): Mark {
  return { atMs, look: 'stop', tone: 'done' };
}

/** The same marks, for something other than giving up. @param says `times out`. */
export function stopsAt(instants: readonly { atMs: number }[], says: string): Mark[] {
  return instants.map((instant) => ({ ...stopAt(instant), says }));
}

/** A machine's states, with a tick for each call that it receives. Left out if the run has no such actor. */
export function activityLane(address: string, id = participantOf(address)): LaneOf {
  return (run) => {
    const spans = statesOf(run, address);
    const calls = callsTo(run.trace, address);
    const marks = calls.map(({ atMs }) => ({ atMs, look: 'tick', tone: 'calls', says: 'a call' }) as const);
    return spans.length === 0 ? undefined : { id, name: run.nameOf(id), spans, marks };
  };
}
