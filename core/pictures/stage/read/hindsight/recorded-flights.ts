/** A client's trace has only one end of each message between it and ZooKeeper. Continuous playback needs both. */
import type { Transfer } from '../../../../analysis/facts/messages.ts';
import type { StageFlight } from '../../stage.ts';
import { instantOf } from '../../track.ts';

/** A request is under way until its answer comes or, if none does, until its client next hears from the server. */
export function recordedFlights(flights: readonly StageFlight[], transfers: readonly Transfer[]): StageFlight[] {
  const bySeq = new Map(flights.map((flight) => [flight.from.seq, flight]));
  const incoming = transfers.filter(({ sent }) => sent.kind === 'arrive');
  /** By the client's address. */
  const latest = new Map<string, StageFlight>();
  for (const transfer of transfers) {
    const { from, to, sent, answer, request } = transfer;
    const flight = bySeq.get(sent.seq);
    if (flight && !flight.to) {
      const heard = answer ?? incoming.find((next) => next.to === from && next.sent.seq > sent.seq);
      if (heard) bySeq.set(sent.seq, { ...flight, to: instantOf(heard.sent) });
      latest.set(from, flight);
    } else if (sent.kind === 'arrive') {
      const outgoing = request ? bySeq.get(request.sent.seq) : latest.get(to);
      if (outgoing) bySeq.set(sent.seq, returning(transfer, outgoing));
    }
  }
  return [...bySeq.values()].sort((a, b) => a.from.seq - b.from.seq);
}

/** @param outgoing a message of the same client, on the same wire. */
function returning({ sent, request, body }: Transfer, outgoing: StageFlight): StageFlight {
  const flight = { ...outgoing, from: instantOf(sent), to: instantOf(sent), isReply: true, label: 'ok' };
  if (body.type === 'notification') return { ...flight, kind: 'answer', label: 'news' };
  if (body.type === 'connected' && body['timeoutMs'] === 0) return { ...flight, kind: 'error', label: 'expired' };
  return { ...flight, kind: request && outgoing.kind !== 'heartbeat' ? 'answer' : 'heartbeat' };
}
