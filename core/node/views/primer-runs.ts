import type { Model } from '../../../lessons/kit/model.ts';
import { findBeat } from '../../../lessons/kit/story/beat-ids.ts';
import { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import { playGoals } from '../../../lessons/kit/source/open/show-me.ts';
import type { Choices } from '../../../lessons/kit/run.ts';
import { catalog, storyBeats } from './package-data.ts';

export function primerNamed(id: string | undefined): Primer | undefined {
  return catalog.primers.find((primer) => primer.id === id);
}

/** Nobody can press a static figure, so a primer's beat without decisions gets those of its “Show me”. */
export function withShownPresses({ id }: Model, choices: Choices): Choices {
  const primer = primerNamed(id);
  const beat = primer && findBeat(storyBeats(primer), choices.variant.id);
  if (!primer || !beat?.goals.length || choices.decisions.length > 0) return choices;
  const play = new BeatPlay(primer, beat, { seed: choices.seed, isDrawn: false });
  playGoals(play);
  return { ...choices, decisions: play.run.finished };
}
