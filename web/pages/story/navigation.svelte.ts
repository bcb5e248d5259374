import type { Beat, Story } from '../../../lessons/kit/story/story.ts';
import { type BeatNumbers, markSeen } from '../../storage/storage.ts';

/**
 * The reader's position in a story. The URL names the beat, so that Back, a reload and a link all show it.
 *
 * @param hash the URL's fragment.
 */
export function createNavigation({ id, beats }: Story, hash: string) {
  const numbers = beats.map(({ number, was = [] }) => [number, ...was]);
  const first = beatIn(hash, numbers);
  let at = $state(first);
  /** The reader has come by going on, or is at the start. Otherwise the beat is shown at rest. */
  let plays = $state(first === 0);
  markSeen(id, numbers, first);

  function show(next: number, isGoingOn = false): void {
    [at, plays] = [next, isGoingOn || next === 0];
    markSeen(id, numbers, at);
  }

  function move(by: 1 | -1): void {
    const next = beats[at + by];
    if (!next) return;
    history.pushState(null, '', `#${next.number}`);
    show(at + by, by > 0);
  }

  return {
    get at() {
      return at;
    },
    get beat(): Beat {
      return beats[at]!;
    },
    get plays() {
      return plays;
    },
    /** Call when the URL has changed. */
    follow: (hash: string): void => show(beatIn(hash, numbers)),
    goOn: (): void => move(1),
    back: (): void => move(-1),
  };
}

/**
 * @param hash `#4` is the beat that has or replaced this number, `#99` the last; anything else is the first.
 * @returns its index.
 */
export function beatIn(hash: string, numbers: BeatNumbers): number {
  const named = Number(/^#(\d+)(&|$)/.exec(hash)?.[1] ?? 0);
  if (named > Math.max(...numbers.flat())) return numbers.length - 1;
  const index = numbers.findIndex((own) => own.includes(named));
  return Math.max(0, index);
}

/** @returns which way a key turns the beat. Presentation clickers send PageDown and PageUp. */
export function directionOf(key: string): 'on' | 'back' | undefined {
  if (key === 'ArrowRight' || key === 'PageDown') return 'on';
  return key === 'ArrowLeft' || key === 'PageUp' ? 'back' : undefined;
}
