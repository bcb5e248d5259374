/** A service whose servers each have their own queue. */

import type { PanelBox, PartOf, Status } from '../../../stage.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf } from '../../../../../trace/fields.ts';
import type { Cast, Member } from '../../cast.ts';
import { derived, latest, trackOf } from '../../open-tracks.ts';
import { healthOf, workOf } from '../services.ts';

const stalled: Status = { text: 'stalled', tone: 'doubtful', isAiling: true };
const behind: Status = { text: 'behind', tone: 'doubtful', isAiling: true };

export function balancedPanel(
  feed: Feed,
  cast: Cast,
  service: Member,
  members: readonly Member[],
): Pick<PanelBox, 'status' | 'parts'> {
  const parts = members.filter((member) => member !== service).map((member, index) => instanceOf(feed, member, index));
  const health = healthOf(feed, cast, service);
  let isBehind = false;
  const status = derived(feed, [health, ...parts.flatMap(({ isStalled, queue }) => [isStalled, queue.length])], () => {
    // It takes two waiting calls to begin and none to end, so that the status doesn't flicker.
    isBehind = parts.some(({ queue }) => latest(queue.length)! > (isBehind ? 0 : 1));
    if (parts.some(({ isStalled }) => latest(isStalled))) return stalled;
    return isBehind ? behind : latest(health);
  });
  return { status, parts };
}

function instanceOf(feed: Feed, member: Member, index: number): PartOf<'instance'> {
  const { jobs, queue } = workOf(feed, member);
  const isStalled = trackOf(
    feed,
    member.steps,
    ({ event }) => (event.type === 'scale' ? numberOf(event, 'servers') === 0 : undefined),
    false,
  );
  return { is: 'instance', name: `Server ${index + 1}`, jobs, queue, isStalled };
}
