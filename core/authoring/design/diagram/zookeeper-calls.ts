/** Calls of the ZooKeeper client, in the author's words, each drawn as the message that carries it. */
import { groupBy } from '../../../collections/group-by.ts';
import { bisect } from '../../../collections/bisect.ts';
import { narrator, zookeeperId } from '../../../machines/program/design-protocol.ts';
import { operationOf, textOf } from '../../../trace/fields.ts';
import { type DraftRow, noteAt } from './draft.ts';
import { durationText } from './duration.ts';
import type { FaultDraft } from './faults.ts';
import { arrowsOf, isTargeted, type Journey, journeyOf } from './journey.ts';
import { type DiagramSource, type MarkAt, searchBy } from './source.ts';

interface Packet extends Journey {
  client: string;
  isFromClient: boolean;
  operation: string;
  path: string;
  /** It has an arrow with the author's words. */
  isDrawn: boolean;
}

export function readZooKeeperCalls(source: DiagramSource, faults: FaultDraft): DraftRow[] {
  const marks = source.marks('zk').filter(({ who }) => who !== narrator);
  const packets = packetsOf(source, faults);
  return [...requestRows(marks, packets), ...replyRows(marks, packets), ...otherRows(source, marks, packets)];
}

function packetsOf(source: DiagramSource, faults: FaultDraft): Packet[] {
  return source.records.flatMap((send) => {
    if (send.kind !== 'send' || (send.actor !== zookeeperId && send.to !== zookeeperId)) return [];
    const journey = journeyOf(source, faults, send);
    const isFromClient = send.to === zookeeperId;
    const client = (isFromClient ? journey.sent : journey.due).who;
    const path = textOf(send.message['request'] ?? send.message, 'path') ?? '';
    return client === narrator
      ? []
      : { ...journey, client, isFromClient, operation: operationOf(send.message), path, isDrawn: false };
  });
}

function carried(packet: Packet, { line, scope }: MarkAt<'zk'>, words: Parameters<typeof arrowsOf>[1]): DraftRow[] {
  packet.isDrawn = true;
  return arrowsOf({ ...packet, sent: { ...packet.sent, line, scope } }, words);
}

const sessionLabels: Readonly<Record<string, string>> = {
  ping: 'heartbeat',
  connect: 'connect',
  connected: 'connected',
  setWatches: 'restore watches',
  setWatches2: 'restore watches',
};

/** A recipe sends many requests. The first one on its path stands for them all. */
function requestRows(marks: readonly MarkAt<'zk'>[], packets: readonly Packet[]): DraftRow[] {
  const sent = groupBy(
    packets.filter(({ isFromClient, operation }) => isFromClient && !(operation in sessionLabels)),
    ({ client }) => client,
  );
  const byCall = searchBy(marks, ({ who, call }) => `${who} ${call}`);
  return marks
    .filter(({ step }) => step === 'request')
    .flatMap((mark) => {
      const { who, call, seq, path, text } = mark;
      const own = sent.get(who) ?? [];
      const endSeq = byCall.after(`${who} ${call}`, seq)?.seq ?? Infinity;
      for (
        let index = bisect(own, (packet) => packet.sent.seq > seq);
        (own[index]?.sent.seq ?? Infinity) < endSeq;
        index++
      ) {
        const packet = own[index]!;
        if (!packet.isDrawn && (packet.path.startsWith(path) || path.startsWith(packet.path)))
          return carried(packet, mark, { text, look: 'request', isReply: false, expectsAnswer: true });
      }
      return noteAt(mark, 'plain', `${text} (not sent)`);
    });
}

const replyLooks = { reply: 'neutral', error: 'error', notification: 'request' } as const;

function replyRows(marks: readonly MarkAt<'zk'>[], packets: readonly Packet[]): DraftRow[] {
  const arrivals = searchBy(
    packets.flatMap((packet) => (packet.handled ? { ...packet.handled, packet } : [])).sort((a, b) => a.seq - b.seq),
    ({ who, atMs }) => `${who} ${atMs}`,
  );
  return marks.flatMap((mark) => {
    const { who, atMs, seq, step, text } = mark;
    if (step === 'request' || !text) return [];
    const packet = arrivals.before(`${who} ${atMs}`, seq)?.packet;
    // The client makes up some errors, such as ConnectionLoss.
    if (!packet || packet.operation === 'ping' || text === 'ConnectionLoss')
      return noteAt(mark, step === 'error' ? 'wait' : 'plain', text);
    return carried(packet, mark, { text, look: replyLooks[step], isReply: step !== 'notification' });
  });
}

/** The client's own messages are drawn where a fault hits them, and once to show what keeps an ephemeral znode alive. */
function otherRows({ plan }: DiagramSource, marks: readonly MarkAt<'zk'>[], packets: readonly Packet[]): DraftRow[] {
  const owners = new Set(marks.flatMap(({ who, isEphemeral, scope }) => (isEphemeral && !scope?.isQuiet ? who : [])));
  const introductions: Readonly<Record<string, string>> = {
    connect: 'open a session',
    ping: `heartbeat, every ${durationText((plan.sessionMs ?? 0) / 3)}`,
  };
  const seen = new Set<string>();
  /** By direction. A connection keeps its order, so one delay holds up the messages behind it. */
  const lastFates = new Map<string, Journey['fate']>();
  return packets.flatMap((packet) => {
    const { client, isFromClient, operation, path, fate, isDrawn } = packet;
    const link = `${client} ${isFromClient}`;
    const isNews = fate === 'dropped' || lastFates.get(link) !== fate;
    const isFirst = !seen.has(`${link} ${operation}`);
    lastFates.set(link, fate);
    seen.add(`${link} ${operation}`);
    const isReply = !isFromClient && operation !== 'notification';
    const draw = (text: string) => arrowsOf(packet, { text, look: isReply ? 'neutral' : 'request', isReply });
    if (isDrawn) return [];
    if (isNews && (isTargeted(packet) || (fate === 'cutOff' && isFromClient))) {
      const label = sessionLabels[operation] ?? `${operation.replace(/2$/, '')} ${path}`.trim();
      return draw(isReply && operation !== 'connected' && operation !== 'reply' ? `reply to ${label}` : label);
    }
    const introduction = isFirst && isFromClient && fate === 'prompt' && owners.has(client) && introductions[operation];
    return introduction ? draw(introduction) : [];
  });
}
