/** Changes to a text's figure that only the picture needs. The stage is built from the lanes as they were. */
import type { Band, Timeline } from '../../../../pictures/timeline/timeline.ts';
import type { RunView } from '../../../../pictures/timeline/run-view.ts';
import type { Script } from '../../parse/script.ts';
import { participantsOf } from '../participants.ts';
import type { Setup } from '../setup.ts';
import { withSettings } from './lane-settings.ts';

export function forReaders(drawn: Timeline, script: Script, played: { setup: Setup; run: RunView }): Timeline {
  const { endMs } = drawn;
  const { setup } = played;
  const participants = participantsOf(script);
  const lanes = drawn.lanes.map((lane) => withSettings(lane, participants, setup));
  const figure = setup.retouch({ ...drawn, lanes }, participants, setup, { ...played.run, endMs });
  return {
    ...figure,
    // A session's lane replaces its countdown.
    lanes: figure.lanes.map((lane) => ({ ...lane, wedges: [] })),
    bands: figure.bands.map((band) => withoutPrelude(band, endMs)),
  };
}

/** A band that does harm within this share of the time axis has one colour. A sliver of amber would only puzzle. */
const preludeShare = 0.06;

function withoutPrelude(band: Band, endMs: number): Band {
  const { fromMs, harmsFromMs = Infinity } = band;
  return harmsFromMs - fromMs < preludeShare * endMs ? { ...band, harmsFromMs: fromMs } : band;
}
