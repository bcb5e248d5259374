/** Messages that are lost, or held up on their way. */
import type { Transfer } from '../../../../analysis/facts/messages.ts';
import { faultIntervals } from '../../../../analysis/facts/faults.ts';
import { isServer } from '../../../../simulator/scenario/faults.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { operationOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { StageCast } from './cast.ts';
import type { Episode, Episodes } from './episodes.ts';
import { labelOf } from './labels.ts';
import { effectIn, type Telling, telling, untold, withReaction } from './telling.ts';

/** @returns `Ana’s request to delete lock-0001`, `the bank’s answer to the shop`. */
export function describeTransfer(cast: StageCast, transfer: Transfer): string {
  const { from, to, body, request } = transfer;
  const [sender, receiver] = [cast.name(from), cast.name(to)];
  if (request) return `${sender}’s answer to ${receiver}`;
  if (body.type === 'notification') return `the notification for ${receiver}`;
  if (operationOf(body) === 'ping') return `${sender}’s heartbeat`;
  if (body.type === 'connect') return `${sender}’s request to connect`;
  if (body.type === 'call' || body.type === 'write') return `${sender}’s ${body.type} to ${receiver}`;
  const [label] = labelOf(cast, transfer);
  return body.type === 'request' ? `${sender}’s request to ${label}` : `the “${label}” from ${sender} to ${receiver}`;
}

/** Heartbeats, handshakes and what servers say to each other. */
function isBackground({ boxOf }: StageCast, transfer: Transfer): boolean {
  const [from, to] = [boxOf(transfer.from), boxOf(transfer.to)];
  if (!from || !to || (from === to && from.kind === 'zookeeper')) return true;
  const operation = operationOf((transfer.request ?? transfer).body);
  return (
    operation === 'ping' || operation === 'closeSession' || (operation === 'connect' && !('call' in transfer.body))
  );
}

/** The one of a message's ends that runs code. */
function clientOf({ boxOf }: StageCast, { from, to }: Transfer): string {
  return boxOf(from)?.tier === 'client' || boxOf(to)?.kind === 'zookeeper' ? from : to;
}

export function tellLoss(cast: StageCast, episode: Episode): Telling | undefined {
  const { first, received } = episode;
  if (first.kind !== 'lost' || !received) return undefined;
  const breaks = effectIn(episode, 'suspended') !== undefined;
  const isDropped = first.why === 'loss';
  if (isBackground(cast, received) && !isDropped) return breaks ? undefined : untold;
  const who = clientOf(cast, received);
  const fate = isDropped
    ? `is lost${breaks ? ', and the connection breaks with it' : ''}`
    : 'is lost, because its connection is closed';
  const transfers = [received];
  const told = telling(who, `${describeTransfer(cast, received)} ${fate}`, 'loses a message', {
    transfers,
    rank: isDropped ? 'change' : 'plain',
  });
  return withReaction(cast, episode, told);
}

/** @returns the messages that take far longer than most, or that the reader has delayed. */
export function heldTransfers(cast: StageCast, { transfers }: Episodes): Set<Transfer> {
  const { header, records } = cast.run.trace;
  const endMs = records.at(-1)?.atMs ?? 0;
  const stride = Math.ceil(transfers.length / 99);
  const sample = transfers
    .filter((_, index) => index % stride === 0)
    .flatMap(({ isLocal, sent, ended }) => (!isLocal && ended && ended !== sent ? [ended.atMs - sent.atMs] : []));
  const usualMs = sample.sort((a, b) => a - b)[sample.length >> 2] ?? 0;
  const delayed = new Set(header.decisions?.flatMap((decision) => /^delay:(.*)\+/.exec(decision)?.[1] ?? []));
  const isHeld = (transfer: Transfer) => {
    const { sent, ended, name } = transfer;
    if (delayed.size > 0 && (delayed.has(name ?? '') || delayed.has(String(sent.seq)))) return !transfer.isLocal;
    // A recording doesn't see what reaches ZooKeeper.
    if (!ended && header.world !== 'sim') return false;
    return (ended?.atMs ?? endMs) - sent.atMs > 200 + 5 * usualMs && !isBackground(cast, transfer);
  };
  return new Set(transfers.filter(isHeld));
}

const arrivesLate = { does: 'has a message arrive late', doesMany: 'has # messages arrive late' };

/** Adds to an episode's telling that a message of it is held up, or has been. */
export function withDelay(cast: StageCast, episode: Episode, told: Telling, held: ReadonlySet<Transfer>): Telling {
  const { received } = episode;
  const isTold = told.rank !== 'silent';
  const stuck = episode.sent.find((transfer) => held.has(transfer));
  if (stuck) {
    const text = `${describeTransfer(cast, stuck)} ${obstacleOf(cast, stuck)}.`;
    if (!isTold)
      return telling(
        clientOf(cast, stuck),
        text,
        { does: 'has a message delayed', doesMany: 'has # messages delayed' },
        {
          transfers: [stuck],
          lineAt: episode.last,
        },
      );
    const transfers = told.transfers.includes(stuck) ? told.transfers : [...told.transfers, stuck];
    return { ...told, text: `${told.text} ${cast.run.capitalize(text)}`, transfers };
  }
  if (isTold || !received || !held.has(received) || received.ended?.kind !== 'arrive') return told;
  const text = `${describeTransfer(cast, received)} arrives, after ${formatDuration(received.ended.atMs - received.sent.atMs)}`;
  return withReaction(cast, episode, telling(clientOf(cast, received), text, arrivesLate, { transfers: [received] }));
}

function obstacleOf({ run, name }: StageCast, { to, sent }: Transfer): string {
  const isFrozen = faultIntervals(run.trace, 'pause', participantOf(to)).some(
    ({ fromMs, toMs }) => fromMs <= sent.atMs && sent.atMs < toMs,
  );
  return isFrozen && !isServer(participantOf(to)) ? `has to wait, because ${name(to)} is frozen` : 'is delayed';
}
