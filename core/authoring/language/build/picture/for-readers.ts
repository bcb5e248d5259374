/** Changes to a text's figure that only the picture needs. The stage is built from the lanes as they were. */
import type { Band, Timeline, Lane } from '../../../../pictures/timeline/timeline.ts';
import type { RunView } from '../../../../pictures/timeline/run-view.ts';
import type { Script } from '../../parse/script.ts';
import { participantsOf } from '../participants.ts';
import type { Setup } from '../setup.ts';
import { withBackoffs } from './backoffs.ts';
import { withPlainBreaker } from './breaker-lane.ts';
import { withLaneForEachCall } from './call-lanes.ts';
import { withContenders } from './contenders.ts';
import { withSettings } from './lane-settings.ts';
import { renewalLanes } from './renewal-lanes.ts';
import { serverLanes } from './server-lanes.ts';
import { withOneServiceLane } from './service-lane.ts';
import { sessionLanes } from './session-lanes.ts';
import { withStore } from './store.ts';

export function forReaders(drawn: Timeline, script: Script, played: { setup: Setup; run: RunView }): Timeline {
  const { endMs } = drawn;
  const { setup } = played;
  const run = { ...played.run, endMs };
  const participants = participantsOf(script);
  const figure =
    setup.holds === undefined
      ? withBackoffs(drawn, participants.names)
      : withStore(withContenders(drawn, setup, run), participants, run);
  // A session's lane replaces its countdown.
  const lanes = figure.lanes.map((lane) =>
    withSettings({ ...withPlainBreaker(lane, figure), wedges: [] }, participants, setup),
  );
  const causes = [...sessionLanes(drawn.lanes, run), ...renewalLanes(setup, run)];
  const ordered = inOrder(withLaneForEachCall(withOneServiceLane(lanes)), causes, figure.arrows.length, setup);
  // A cut-off server is the reason for the silent sessions beneath it.
  const serversAt = causes[0] ? ordered.indexOf(causes[0]) : ordered.length;
  return {
    ...figure,
    lanes: ordered.toSpliced(serversAt, 0, ...serverLanes(run)),
    bands: figure.bands.map((band) => withoutPrelude(band, endMs)),
  };
}

/** A story about a fault begins with those whom it hits. Beneath them come the reasons why the lock moves when it does. */
function inOrder(lanes: readonly Lane[], causes: readonly Lane[], arrowCount: number, { holds }: Setup): Lane[] {
  if (causes.length === 0) return [...lanes];
  // Each service follows its entry, with which it changes places.
  if (holds === 'registrar')
    return [...lanes.map((lane, at) => lanes[at % 2 === 0 ? at + 1 : at - 1] ?? lane), ...causes];
  // The store comes last, unless several arrows would then cross those reasons.
  const stores = lanes.filter(({ id }) => id === 'resource' && arrowCount <= 1);
  return [...lanes.slice(1).filter((lane) => !stores.includes(lane)), ...causes, lanes[0]!, ...stores];
}

/** A band that does harm within this share of the time axis has one colour. A sliver of amber would only puzzle. */
const preludeShare = 0.06;

function withoutPrelude(band: Band, endMs: number): Band {
  const { fromMs, harmsFromMs = Infinity } = band;
  return harmsFromMs - fromMs < preludeShare * endMs ? { ...band, harmsFromMs: fromMs } : band;
}
