/** What a quorum's replicas hold, and what its coordinator knows of that. */

import type { PartOf, StagePart, Status } from '../../frame/stage/stage.ts';
import type { QuorumConfig } from '../../machines/quorum/votes.ts';
import type { Feed } from '../../trace/feed.ts';
import { textOf } from '../../trace/fields.ts';
import { type Cast, type Member, spansOf } from '../cast.ts';
import { derived, latest, openTrack, put, trackOf } from '../fold.ts';

/** By the type of a replica's answer to a write. */
export const votesByAnswer: Readonly<Record<string, 'OK' | 'no'>> = {
  applied: 'OK',
  performed: 'OK',
  stored: 'OK',
  refused: 'no',
  failed: 'no',
};

export function voteParts(feed: Feed, _cast: Cast, { input, steps }: Member): StagePart[] {
  const votes = (input as QuorumConfig).nodes.map((node) => {
    const vote: PartOf<'votes'>['votes'][number] = openTrack(feed, 'waiting');
    steps.forEach((step) => {
      const { type, from } = step.event;
      const answer = from === node ? votesByAnswer[type] : undefined;
      if (answer ?? type === 'call') put(vote, step, answer ?? 'waiting');
      else if (type.startsWith('xstate.after.') && latest(vote) === 'waiting') put(vote, step, 'none');
    });
    return vote;
  });
  return [{ is: 'votes', votes }];
}

export function replicaParts(feed: Feed, cast: Cast, member: Member): StagePart[] {
  const held = trackOf(feed, member.steps, ({ effects }) => textOf(effects[0], 'value')?.replace('-', '−'), '0');
  const spans = spansOf(cast, member.address, member);
  const value = derived(feed, [held, spans], (): Status => ({
    text: latest(held)!,
    tone: latest(spans)?.tone ?? 'done',
  }));
  return [{ is: 'value', on: 'disk', value }];
}
