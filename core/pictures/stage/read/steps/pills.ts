/** The messages that a step shows on the wires. */
import { isAct } from '../../../../analysis/check/harm.ts';
import { errorIn } from '../../../../analysis/facts/calls.ts';
import type { Transfer } from '../../../../analysis/facts/messages.ts';
import type { Tone } from '../../../timeline/timeline.ts';
import type { StageBox, StageMessage } from '../../stage.ts';
import { instantOf } from '../../track.ts';
import { formatCount } from '../../../../text/count.ts';
import { numberOf, operationOf } from '../../../../trace/fields.ts';
import { toneOfKind } from '../boxes/harmed.ts';
import { longestShort } from '../boxes/states.ts';
import type { StageCast } from './cast.ts';
import type { Passage } from './fold.ts';
import { labelOf, wakeUp } from './labels.ts';

const mostPills = 3;

/**
 * @param waiting the messages that earlier steps have left on their way.
 * @param drawn the calls that any step has shown so far. This step's are added.
 */
export function pillsOf(
  cast: StageCast,
  { is, candidates }: Passage,
  waiting: readonly Transfer[],
  drawn: Set<Transfer>,
): StageMessage[] {
  const { seq } = candidates.at(-1)!.episode.last;
  const transfers = new Set<Transfer>();
  for (const { told } of candidates) for (const transfer of told.transfers) transfers.add(transfer);
  const acts = candidates.filter(({ harms }) => harms.some(isAct));
  const harmful = new Set(is === 'single' ? acts.flatMap(({ told }) => harmfulIn(told.transfers, seq)) : []);
  if (is !== 'single' && acts.length > 0)
    for (const transfer of transfers) if (errorIn(transfer.body) !== undefined) harmful.add(transfer);
  const toneOf = (transfer: Transfer): Tone => {
    if (harmful.has(transfer)) return 'harm';
    if (transfer.body.type === 'throttled') return toneOfKind(cast.run, 'failed-call');
    return candidates.some(({ told }) => told.unwanted === transfer) ? 'done' : 'calls';
  };
  const groups = groupsOf(cast, [...transfers], seq, is !== 'single' || transfers.size > mostPills);
  const own = is === 'single' ? groups.slice(-mostPills) : largest(withoutGateReads(groups));
  const left = groupsOf(
    cast,
    waiting.filter((transfer) => !transfers.has(transfer) && isOnItsWay(transfer, seq)),
    seq,
    true,
  );
  const shown = [...left.slice(0, mostPills - own.length), ...own];
  for (const group of shown) for (const transfer of group) if (transfer.body.type === 'call') drawn.add(transfer);
  return shown.map((group) => {
    const pill = pillOf(cast, group, seq, toneOf(group.find((transfer) => harmful.has(transfer)) ?? group[0]!));
    const calls = group
      .filter(({ request }) => request?.body.type === 'call' && !drawn.has(request))
      .map(({ request }) => request!);
    if (calls.length === 0) return pill;
    const { label, sent } = pillOf(cast, calls, seq, 'calls');
    return { ...pill, request: { label, sent } };
  });
}

export function isOnItsWay({ ended: arrival, answer, sent, to }: Transfer, seq: number): boolean {
  const ended = arrival ?? answer?.sent;
  // A recording doesn't see what reaches ZooKeeper.
  return sent.seq <= seq && (ended ? ended.seq > seq : to !== 'ensemble');
}

/** The last message that has arrived. */
function harmfulIn(transfers: readonly Transfer[], seq: number): Transfer[] {
  return transfers.filter((transfer) => !isOnItsWay(transfer, seq)).slice(-1);
}

/** Messages that share a pill, and what they have in common. */
interface Group {
  from: StageBox;
  to: StageBox;
  kind: string;
  isOnItsWay: boolean;
  /** The kind of record that ends them. */
  end: string | undefined;
  transfers: Transfer[];
}

/** Leaves out what has no wire. @param merges whether messages of a kind between the same boxes share a pill. */
function groupsOf(cast: StageCast, transfers: readonly Transfer[], seq: number, merges: boolean): Transfer[][] {
  const groups: Group[] = [];
  for (const transfer of transfers) {
    const from = cast.boxOf(transfer.from);
    const to = cast.boxOf(transfer.to);
    if (!from || !to || from === to) continue;
    const label = labelOf(cast, transfer);
    const own: Group = {
      from,
      to,
      kind: label[1] ?? label[0],
      isOnItsWay: isOnItsWay(transfer, seq),
      end: transfer.ended?.kind,
      transfers: [transfer],
    };
    const group = merges ? groups.find((other) => isAlike(other, own)) : undefined;
    if (group) group.transfers.push(transfer);
    else groups.push(own);
  }
  return groups.map((group) => group.transfers);
}

function isAlike(a: Group, b: Group): boolean {
  return a.from === b.from && a.to === b.to && a.kind === b.kind && a.isOnItsWay === b.isOnItsWay && a.end === b.end;
}

/** Where ZooKeeper is the gate to a service, its reads and replies outnumber the calls that the step is about. */
function withoutGateReads(groups: readonly Transfer[][]): readonly Transfer[][] {
  if (!groups.some(([first]) => first!.body.type === 'call')) return groups;
  const isRead = ({ body }: Transfer) => body.type === 'request' && /^(get|exists)/.test(operationOf(body));
  return groups.filter(([first]) => first!.body.type !== 'reply' && !isRead(first!));
}

/** Refusals count double: they are what a burst comes to. */
function largest(groups: readonly Transfer[][]): Transfer[][] {
  const weightOf = (group: readonly Transfer[]) => group.length * (errorIn(group[0]!.body) === undefined ? 1 : 2);
  const chosen = new Set(
    groups
      .toReversed()
      .sort((a, b) => weightOf(b) - weightOf(a))
      .slice(0, mostPills),
  );
  return groups.filter((group) => chosen.has(group));
}

/** Wake-ups are counted by who is woken. */
function countedLabel(group: readonly Transfer[], kind: string, many = `× ${kind}`): string {
  if (kind === wakeUp) return `${kind} ${formatCount(new Set(group.map(({ to }) => to)).size)}`;
  return `${formatCount(group.length)} ${many}`;
}

function pillOf(cast: StageCast, group: readonly Transfer[], seq: number, tone: Tone): StageMessage {
  const [first, last] = [group[0]!, group.at(-1)!];
  const [own, kind = own, many] = labelOf(cast, first);
  const label = group.length === 1 ? own : countedLabel(group, kind, many);
  const lists = first.body.type === 'request' && operationOf(first.body).startsWith('getChildren');
  const short = group.length === 1 ? kind : `${formatCount(group.length)} ×${lists ? ` ${kind}` : ''}`;
  const ended = isOnItsWay(last, seq) ? undefined : (last.ended ?? last.answer?.sent ?? last.sent);
  const attempt = numberOf((first.request ?? first).body, 'attempt');
  return {
    from: cast.boxOf(first.from)!.id,
    to: cast.boxOf(first.to)!.id,
    label,
    ...(label.length > longestShort && {
      short: short.length > longestShort ? `${short.slice(0, longestShort - 1)}…` : short,
    }),
    tone,
    sent: instantOf(group.reduce((a, b) => (b.sent.seq < a.sent.seq ? b : a)).sent),
    ...(ended && { ended: instantOf(ended) }),
    ...(errorIn(last.body) !== undefined && { isError: true }),
    ...(ended?.kind === 'lost' && { isLost: true }),
    ...(ended && last.body.type === 'write' && last.answer?.body.type === 'refused' && { isRefused: true }),
    ...(group.length === 1 && first.name !== undefined && { name: first.name }),
    ...(group.length === 1 && attempt !== undefined && { attempt }),
  };
}
