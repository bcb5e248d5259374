import { type StateMark, wordsFor } from '../frame/reading/words.ts';
import type { Mark, Span } from '../frame/figure/figure.ts';
import { type LaneOf, type RunView, type Step, stepsOf } from '../frame/figure/run.ts';
import { inTurn, blank, type Look } from '../frame/figure/spans.ts';
import { nameOf } from '../text/names.ts';
import { participantOf } from '../trace/participant-of.ts';

/** @returns the mark of the state that a step leads to. Lanes never refer to a state by its name. */
export function markOf({ words }: RunView, { actor, to }: Step): StateMark {
  return wordsFor(words, actor, to).mark;
}

/** @returns how the states of a machine show, in its own words. @param address `ana/lock`. */
export function statesOf(run: RunView, address: string): Span[] {
  let idle = '';
  return inTurn(
    stepsOf(run, address).map(({ atMs, to }) => {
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

/** Somebody failed, gave up, left or lost their session, and lives on. */
export function stopAt({ atMs }: { atMs: number }): Mark {
  return { atMs, look: 'stop', tone: 'done' };
}

/** What a machine does, in the words of its own states, with a tick for each call that it gets. A run without it has no such lane. */
export function activityLane(address: string, id = participantOf(address)): LaneOf {
  return (run) => {
    const spans = statesOf(run, address);
    const calls = stepsOf(run, address).filter(({ event }) => event.type === 'call');
    const marks = calls.map(({ atMs }) => ({ atMs, look: 'tick', tone: 'calls' }) as const);
    return spans.length === 0 ? undefined : { id, name: nameOf(id), spans, marks };
  };
}
