/** What only a story about one client's session shows: that client's requests, and those who look it up. */

import type { SessionRequest, StagePart, Status, ZooKeeperBox } from '../../../stage.ts';
import { instantOf } from '../../../track.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf, operationOf, textOf } from '../../../../../trace/fields.ts';
import type { Cast, Member } from '../../cast.ts';
import { derived, latest, openList, openTrack, put, trackOf } from '../../open-tracks.ts';
import { conditionOf } from '../condition.ts';
import { harmsOf } from '../harmed.ts';
import { treeOf } from '../ensemble/tree.ts';

export function closeUpIn(feed: Feed, { scene }: Cast): Pick<ZooKeeperBox, 'closeUp'> {
  if (scene?.closeUp === undefined) return {};
  const addresses = (scene.sessions ?? [scene.closeUp]).map((client) => `${client}/session`);
  const requests = openList<SessionRequest>(feed);
  const sent = new Map<string, SessionRequest>();
  const keyOf = (actor: string, message: unknown): string => `${actor} ${numberOf(message, 'xid')}`;
  feed.records('send').forEach((record) => {
    if (!addresses.includes(record.actor) || record.message.type !== 'request') return;
    const request = { from: instantOf(record), op: operationOf(record.message) };
    requests.push(request);
    sent.set(keyOf(record.actor, record.message), request);
  });
  feed.steps(...addresses).forEach((step) => {
    const reply = step.event['message'];
    const request = textOf(reply, 'type') === 'reply' && sent.get(keyOf(step.actor, reply));
    if (request) Object.assign(request, { to: instantOf(step), error: textOf(reply, 'error') });
  });
  return { closeUp: { requests } };
}

/** What clients get when they look the service up. An entry that has outlived its process sends them nowhere. */
export function lookupParts(feed: Feed, cast: Cast, { input, steps }: Member): StagePart[] {
  const service = cast.scene?.closeUp;
  if (service === undefined) return [];
  const name = cast.nameOf(service);
  const isFound = openTrack<boolean>(feed);
  steps.forEach((step) => {
    if (step.to === 'found' || step.to === 'missing') put(isFound, step, step.to === 'found');
  });
  // A lookup would fail from the deletion on, although its watch takes a moment to say so.
  treeOf(feed, cast).forEach((event) => {
    if (event.change === 'deleted' && event.path === textOf(input, 'path')) put(isFound, event, false);
  });
  const owner = trackOf(feed, treeOf(feed, cast), ({ path, life }) =>
    path === textOf(input, 'path') ? life.owner : undefined,
  );
  const conditions = new Map((cast.scene?.sessions ?? [service]).map((who) => [who, conditionOf(feed, [who])]));
  const isHarmed = trackOf(feed, harmsOf(feed, cast), () => true);
  const result = derived(feed, [isFound, owner, ...conditions.values(), isHarmed], (): Status | undefined => {
    if (latest(isFound) === undefined) return undefined;
    if (!latest(isFound)) return { text: `can’t find ${name}`, tone: latest(isHarmed) ? 'harm' : 'waits' };
    if (latest(conditions.get(latest(owner) ?? service) ?? []) === 'dead')
      return { text: `find a dead ${name}`, tone: 'waits', isFalse: true };
    return { text: `find ${name}`, tone: 'holds' };
  });
  return [{ is: 'lookups', result }];
}
