/** A client's own side of its session. */

import { isInState } from '../../facts/steps.ts';
import type { Patience, StagePart, Status } from '../../frame/stage/stage.ts';
import type { Track } from '../../frame/stage/track.ts';
import type { Feed } from '../../trace/feed.ts';
import { textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Cast, Member } from '../cast.ts';
import { derived, keptIf, latest, trackOf } from '../fold.ts';
import { believing, machineStatusOf } from './states.ts';

/** By default, a finished run shows it only if it runs out. */
export function patienceParts(feed: Feed, { omits, scene }: Cast, { address, steps }: Member): StagePart[] {
  let hasRunOut = false;
  const state = trackOf(feed, steps, ({ event, from, to, set = {} }): Patience | undefined => {
    hasRunOut ||= from !== to && event.type.includes('.readTimeout.');
    if (!isInState(to, 'connected'))
      return (['connecting', 'suspended', 'expired'] as const).find((name) => isInState(to, name)) ?? 'closed';
    if (omits?.includes('patience') ?? scene?.client === 'heart') return 'connected';
    return Object.entries(set).find(([timer]) => timer.startsWith('readTimeout'))?.[1];
  });
  return [
    keptIf({ is: 'patience', owner: participantOf(address), state }, () => scene?.client !== undefined || hasRunOut),
  ];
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
