import { wordsOf } from '../../../core/cast/words.ts';
import type { Stage } from '../../../core/frame/stage/stage.ts';
import { Play } from '../../../core/play/play.ts';
import type { Cast } from '../../../core/stage/cast.ts';
import { openStage } from '../../../core/stage/open-stage.ts';
import { plainNaming } from '../../../core/text/names.ts';
import type { Fallacy } from '../../../lessons/extras/fallacies.ts';
import { fallacyRuns, startMs } from '../../../lessons/extras/fallacy-runs.ts';

export function playFallacy(id: Fallacy['id'], isFalse: boolean): Play<Stage> {
  const { names, cast, ...scenario } = fallacyRuns[id](isFalse);
  const { actors, network } = scenario;
  const whole: Cast = {
    ...plainNaming,
    actors,
    words: wordsOf(actors),
    harms: [],
    boxes: Object.entries({ app: 'Your app', service: 'The service', ...names }).map(([id, name]) => ({ id, name })),
    hidden: ['users'],
    omits: ['patience'],
    latencyMs: network.latencyMs,
    ...cast,
  };
  return new Play({ seed: 1, scenario, startMs, observe: (feed) => openStage(feed, whole) });
}
