/**
 * The links between the servers of an ensemble: TCP, so nothing is reordered or permanently lost. Whatever the network
 * drops is retransmitted, with the wait doubling each time.
 */
import type { Agenda } from '../../kernel/agenda.ts';
import type { Draft } from '../../trace/record.ts';
import type { LinkHost } from './ensemble-link.ts';
import type { EnsembleOutput } from './ensemble.ts';
import type { PeerMessage } from './quorum/peer-message.ts';
import { toUs } from './time.ts';

/** A message in flight. `cause` is the `seq` of its send record. */
export interface PeerEvent {
  type: 'toPeer';
  from: string;
  to: string;
  message: PeerMessage;
  cause: number;
}

/** The first retransmission timeout. Source: Linux, TCP_RTO_MIN. */
const resendAfterMs = 200;
const maxResends = 15;

/** @param latencyMs the one-way delay between servers, if it differs from the rest of the network. */
export function serverWires(host: LinkHost, inFlight: Agenda<PeerEvent>, latencyMs?: readonly [number, number]) {
  const lastArrivalMs = new Map<string, number>();

  function arrivalMs(from: string, to: string): number {
    let [sentMs, waitMs] = [host.nowMs, resendAfterMs];
    for (let resends = 0; resends < maxResends; resends++) {
      const arrivesMs = host.network.pathBetween(from, to)(sentMs, latencyMs);
      if (arrivesMs !== undefined) return arrivesMs;
      sentMs += waitMs;
      waitMs *= 2;
    }
    return sentMs;
  }

  function transmit(event: PeerEvent): void {
    const { from, to, cause } = event;
    const queue = host.network.queueBetween(from, to);
    if (queue) return void queue.push(() => transmit(event));
    const direction = `${from} to ${to}`;
    const normalMs = arrivalMs(from, to);
    const [faultedMs = normalMs + resendAfterMs] = host.messageFaults.arrivalsMs(cause, host.nowMs, normalMs);
    const arrivesMs = Math.max(faultedMs, lastArrivalMs.get(direction) ?? 0);
    lastArrivalMs.set(direction, arrivesMs);
    inFlight.add(toUs(arrivesMs), event);
  }

  return {
    send({ from, to, message }: Extract<EnsembleOutput, { kind: 'peer' }>, outputCause: number | null): void {
      const draft: Draft = { atMs: host.nowMs, actor: from, kind: 'send', cause: null, to, message: { ...message } };
      transmit({ type: 'toPeer', from, to, message, cause: host.record(draft, outputCause) });
    },
    handle({ from, to, message, cause }: PeerEvent): void {
      const { ensemble, nowMs } = host;
      const draft: Draft = ensemble.isUp(to)
        ? { atMs: nowMs, actor: to, kind: 'arrive', cause: null, from }
        : { atMs: nowMs, actor: to, kind: 'lost', cause: null, why: 'closed' };
      host.applyOutputs(ensemble.receiveFromPeer(nowMs, to, from, message), host.record(draft, cause));
    },
  };
}
