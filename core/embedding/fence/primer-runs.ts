import type { Model } from '../../../lessons/kit/model.ts';
import type { Choices } from '../../../lessons/kit/run.ts';
import { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import { playGoals } from '../../../lessons/kit/source/open/show-me.ts';
import { findBeat } from '../../../lessons/kit/story/beat-ids.ts';
import type { Catalog } from './catalog.ts';

export function primerNamed(catalog: Catalog, id: string | undefined): Primer | undefined {
  return catalog.primers.find((primer) => primer.id === id);
}

/** Nobody can press a static figure, so a primer's beat without decisions gets those of its “Show me”. */
export function withShownPresses(catalog: Catalog, { id }: Model, choices: Choices): Choices {
  const primer = primerNamed(catalog, id);
  const beat = primer && findBeat(catalog.storyBeats(primer), choices.variant.id);
  if (!primer || !beat?.goals.length || choices.decisions.length > 0) return choices;
  const play = new BeatPlay(primer, beat, { seed: choices.seed, isDrawn: false });
  playGoals(play);
  return { ...choices, decisions: play.run.finished };
}
