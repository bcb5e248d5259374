import { getContext, setContext } from 'svelte';
import type { PageStory } from './beat-players.ts';

type PageBeat = PageStory['beats'][number];

/** Makes sure that the reader sees each beat's rule, without holding them up: one that they skip goes with them to the next screen. */
class Rules {
  missed = $state.raw<{ step: string; html: string }>();
  readonly #seen = new WeakSet<PageBeat>();

  markSeen(beat: PageBeat): void {
    this.#seen.add(beat);
  }

  leave(beat: PageBeat, isForward: boolean): void {
    const html = isForward && 'rule' in beat && !this.#seen.has(beat) ? beat.rule : undefined;
    this.missed = html ? { step: beat.step, html } : undefined;
  }
}

export const provideRules = (): Rules => setContext(Rules, new Rules());
export const storyRules = (): Rules => getContext(Rules);
