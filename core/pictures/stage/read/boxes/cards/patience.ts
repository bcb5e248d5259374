/** A client's own side of its session. */

import { isInState, type Step } from '../../../../../analysis/facts/steps.ts';
import type { Patience, StagePart, Status } from '../../../stage.ts';
import type { Track } from '../../../track.ts';
import type { SessionInput } from '../../../../../machines/session/events.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf, textOf } from '../../../../../trace/fields.ts';
import { participantOf } from '../../../../../trace/participant-of.ts';
import { pingXid } from '../../../../../zk/messages.ts';
import type { Cast, Member } from '../../cast.ts';
import { derived, keptIf, latest, trackOf } from '../../open-tracks.ts';
import { believing, machineStatusOf } from '../states.ts';

/** By default, a finished run shows it only if it runs out. */
export function patienceParts(feed: Feed, { omits, scene }: Cast, { address, input, steps }: Member): StagePart[] {
  const hangUpAfter =
    (input as SessionInput).behaviour?.hangsUp === 'onUnansweredPing' ? pingDeadlines() : readDeadline;
  let hasRunOut = false;
  const state = trackOf(feed, steps, (step): Patience | undefined => {
    const { event, from, to } = step;
    hasRunOut ||= from !== to && event.type.includes('.readTimeout.');
    if (!isInState(to, 'connected'))
      return (['connecting', 'suspended', 'expired'] as const).find((name) => isInState(to, name)) ?? 'closed';
    if (omits?.includes('patience') ?? scene?.client === 'heart') return 'connected';
    return hangUpAfter(step);
  });
  const part: StagePart = { is: 'patience', owner: participantOf(address), state };
  if (scene?.closeUp && scene.client === 'countdown') part.isCharted = true;
  return [keptIf(part, () => scene?.client !== undefined || hasRunOut)];
}

function timerSetIn({ set = {} }: Step, name: string): number | undefined {
  return Object.entries(set).find(([timer]) => timer.startsWith(name))?.[1];
}

const readDeadline = (step: Step): number | undefined => timerSetIn(step, 'readTimeout');

/** kazoo hangs up when one idle wait has ended in a ping, and a second one ends without the answer. */
export function pingDeadlines(): (step: Step) => number | undefined {
  let hasPinged = false;
  return (step) => {
    const { atMs, event, effects } = step;
    if (effects.some(({ message }) => numberOf(message, 'xid') === pingXid)) hasPinged = true;
    else if (numberOf(event['message'], 'xid') === pingXid || effects[0]?.type === 'connected') hasPinged = false;
    const dueMs = timerSetIn(step, 'pingInterval');
    return dueMs === undefined || hasPinged ? dueMs : 2 * dueMs - atMs;
  };
}

/** Its state, which is a false belief while it says “connected” of a session that has expired. */
export function sessionStatusOf(feed: Feed, cast: Cast, member: Member): Track<Status> {
  const states = machineStatusOf(feed, cast, member);
  const id = trackOf(feed, member.steps, ({ event }) => textOf(event['message'], 'sessionId'));
  const expired = trackOf(feed, feed.records('session'), ({ change, session }) =>
    change === 'expired' && session === latest(id) ? session : undefined,
  );
  return derived(feed, [states, id, expired], (): Status | undefined => {
    const state = latest(states);
    const isFalse = state?.tone === 'holds' && latest(expired) === latest(id);
    return isFalse ? { ...believing('I’m connected', '“connected”'), tone: 'waits', isFalse } : state;
  });
}
