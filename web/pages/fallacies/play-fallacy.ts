import type { Fallacy } from '../../../lessons/extras/fallacies.ts';
import { endMs, fallacyRuns, startMs } from '../../../lessons/extras/fallacy-runs.ts';
import { withoutStory } from '../../../lessons/kit/source/open/bare-beat.ts';
import { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import { OpenRunSource } from '../../player/open-run.ts';
import type { RunEvent } from '../../player/run-source.ts';

/** An open run that ends once its result can be seen. */
class FallacyClip extends OpenRunSource {
  override advance(screenMs: number): RunEvent | undefined {
    const event = this.seek(this.play.nowMs + screenMs);
    return event.type === 'finished' ? event : undefined;
  }

  override settle(): RunEvent {
    return this.seek(endMs);
  }

  override step(by: 1 | -1): RunEvent {
    super.step(by);
    return this.seek(this.play.nowMs);
  }

  override seek(atMs: number): RunEvent {
    this.play.seek(Math.max(startMs, Math.min(atMs, endMs)));
    return { type: atMs < endMs ? 'moved' : 'finished' };
  }
}

/** A fallacy plays as a primer of one beat, without words or controls. It is never listed, so it needs no title. */
export function playFallacy(id: Fallacy['id'], isFalse: boolean): OpenRunSource {
  const { names, cast, ...scenario } = fallacyRuns[id](isFalse);
  const primer: Primer = {
    id,
    title: '',
    question: '',
    path: 'Overload',
    sources: [],
    poster: { beat: id, atMs: endMs },
    seed: 1,
    knobs: {},
    names: { app: 'Your app', service: 'The service', ...names },
    cast: { hidden: ['users'], omits: ['patience'], ...cast },
    controls: {},
    conditions: {},
    watch: () => undefined,
    beats: { [id]: { title: '', scenario: () => scenario, startMs, controls: [] } },
  };
  return new FallacyClip(new BeatPlay(primer, withoutStory(id)));
}
