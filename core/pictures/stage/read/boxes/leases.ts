/** The terms of leases and of services' locks, as each side counts them. */

import type { Step } from '../../../../analysis/facts/steps.ts';
import type { StagePart, StageRound } from '../../stage.ts';
import { instantOf, type Track } from '../../track.ts';
import type { LockServiceInput } from '../../../../machines/lock-service/lock-service.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { fieldOf, numberOf, textOf } from '../../../../trace/fields.ts';
import { type Cast, type Member, membersOf } from '../cast.ts';
import { latest, trackOf } from '../open-tracks.ts';
import type { BoxRole } from '../roles.ts';
import { holderAfter } from './stores.ts';

/** Limitation: it runs in true time, also for a clock that drifts. */
export function leaseParts(feed: Feed, _cast: Cast, member: Member, { id, name, kind }: BoxRole): StagePart[] {
  const endsMs = timerOf(feed, member, kind === 'card' ? 'restOfLease' : 'restOfTerm');
  const side =
    kind === 'card'
      ? { label: `by ${name}’s clock`, owner: id }
      : { label: 'by the server’s clock', holder: trackOf(feed, member.steps, holderAfter) };
  return [{ is: 'countdown', termMs: numberOf(member.input, 'termMs'), endsMs, ...side }];
}

const endings = {
  clock: { label: 'on a fixed timer', short: 'fixed' },
  thread: { label: 'unless renewed', short: 'renewed' },
  connection: { label: 'connection' },
};

export function lockServiceParts(feed: Feed, _cast: Cast, member: Member): StagePart[] {
  const { watches, termMs, waiters } = (member.input as LockServiceInput).rules;
  const holder = trackOf(feed, member.steps, holderAfter);
  // Where the waiters do the counting, the server sets no timer.
  const counted = ({ effects, atMs }: Step) => {
    const startsTerm = effects.some(({ message }) => ['granted', 'renewed'].includes(textOf(message, 'type') ?? ''));
    return startsTerm ? atMs + termMs! : latest(holder) ? undefined : null;
  };
  const endsMs = waiters === 'count' ? trackOf(feed, member.steps, counted) : timerOf(feed, member, 'restOfTerm');
  return [{ is: 'countdown', ...endings[watches], termMs, endsMs: termMs ? endsMs : [], holder }];
}

/** @returns when a machine's timer is due. One that has run out stays at 0. */
function timerOf(feed: Feed, { steps }: Member, delay: string): Track<number | null> {
  const isOurs = (timer: string) => timer.startsWith(delay);
  let dueMs = 0;
  return trackOf(feed, steps, ({ set = {}, cancelled, from, atMs }) => {
    const started = Object.entries(set).find(([timer]) => isOurs(timer));
    if (started) return (dueMs = started[1]);
    return from === null || (cancelled?.some(isOurs) && atMs < dueMs) ? null : undefined;
  });
}

/** The votes on each request, among the replicas in a box. The first replica builds the part for all. */
export function roundParts(feed: Feed, cast: Cast, { address, machine }: Member, role: BoxRole): StagePart[] {
  const members = membersOf(feed, cast, role.members);
  const logs = members.filter((member) => member.machine === 'log');
  if (logs.length < 2 || members.find((member) => member.machine === machine)!.address !== address) return [];
  const rounds: StageRound[] = [];
  const byId = new Map<unknown, StageRound>();
  /** In the log. An acknowledgement covers all entries up to a place. */
  const places = new Map<StageRound, number>();
  for (const [replica, { steps }] of logs.entries())
    steps.forEach((step) => {
      const { event, effects, to } = step;
      const now = instantOf(step);
      const request = textOf(fieldOf(event['command'], 'request'), 'type');
      if (request !== undefined && to.startsWith('up.leader')) {
        const votes = logs.map((_, voter) => (voter === replica ? { stored: now, counted: now } : {}));
        rounds.push({ request, leader: replica, proposed: now, votes });
        byId.set(event['id'], rounds.at(-1)!);
      }
      if (event.type === 'append' && effects.some(({ message }) => fieldOf(message, 'accepted') === true))
        for (const [offset, entry] of (event['entries'] as unknown[]).entries()) {
          const round = byId.get(textOf(entry, 'id'));
          if (!round) continue;
          round.votes[replica]!.stored ??= now;
          places.set(round, numberOf(event, 'prevIndex')! + offset + 1);
        }
      if (event.type === 'acked' && event['accepted'] === true) {
        const voter = logs.findIndex((log) => log.address === event['from']);
        for (const [round, place] of places) if (place <= numberOf(event, 'upTo')!) round.votes[voter]!.counted ??= now;
      }
      for (const { type, id } of effects) {
        const round = type === 'committed' ? byId.get(id) : undefined;
        if (round) round.decided ??= now;
      }
    });
  return [{ is: 'rounds', replicas: logs.length, rounds }];
}
