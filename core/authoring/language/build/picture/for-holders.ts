/** Retouches the figure of those who compete for a lock, for the lead or for an entry. */
import type { Lane } from '../../../../pictures/timeline/timeline.ts';
import type { Setup } from '../setup.ts';
import { withContenders } from './contenders.ts';
import { renewalLanes } from './renewal-lanes.ts';
import { serverLanes } from './server-lanes.ts';
import { sessionLanes } from './session-lanes.ts';
import { withStore } from './store.ts';

export const forHolders: Setup['retouch'] = (drawn, participants, setup, run) => {
  const figure = withStore(withContenders(drawn, setup, run), participants, run);
  const causes = [...sessionLanes(drawn.lanes, run), ...renewalLanes(setup, run)];
  const ordered = inOrder(figure.lanes, causes, figure.arrows.length, setup);
  // A cut-off server is the reason for the silent sessions beneath it.
  const serversAt = causes[0] ? ordered.indexOf(causes[0]) : ordered.length;
  return { ...figure, lanes: ordered.toSpliced(serversAt, 0, ...serverLanes(run)) };
};

/** A story about a fault begins with those whom it hits. Beneath them come the reasons why the lock moves when it does. */
function inOrder(lanes: readonly Lane[], causes: readonly Lane[], arrowCount: number, { holds }: Setup): Lane[] {
  if (causes.length === 0) return [...lanes];
  // Each service follows its entry, with which it changes places.
  if (holds === 'registrar')
    return [...lanes.map((lane, at) => lanes[at % 2 === 0 ? at + 1 : at - 1] ?? lane), ...causes];
  // What the lock protects comes last, unless several arrows would then cross those reasons.
  const guarded = lanes.filter(({ id }) => /^(?:resource|breaker|service|service\/queue)$/.test(id) && arrowCount <= 1);
  return [...lanes.slice(1).filter((lane) => !guarded.includes(lane)), ...causes, lanes[0]!, ...guarded];
}
