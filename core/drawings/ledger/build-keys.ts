/** The ledger of one order that reaches several servers, which share a store of idempotency keys. */
import { errorIn, isSuccess, type RequestInterval, requestsIn } from '../../facts/calls.ts';
import { shipmentsIn } from '../../facts/charges.ts';
import { faultRecordsOf, killed } from '../../facts/faults.ts';
import { type Step, stepsOf } from '../../facts/steps.ts';
import { boxesOfKind } from '../../frame/stage/scene.ts';
import type { Stage } from '../../frame/stage/stage.ts';
import { instantOf } from '../../frame/stage/track.ts';
import { beforeStart } from '../../stage/fold.ts';
import type { Run } from '../../stage/run.ts';
import { formatDuration } from '../../text/duration.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { bankOf, customerOf, hasBank, paymentLine, paymentSlip, paymentsOf } from './build-bank.ts';
import { amissAt, type Change, localMessage, trackFrom } from './build-entries.ts';
import type { LedgerLine, LedgerSlip, SlipContent, StageLedger } from './data.ts';

const store = 'store';
const customer = 'customer';
/** The last row, which has the key as it is stored now and the bank's total, is this much of another. */
const footRows = 0.8;

/** A server's request to the store, once it is answered. */
interface Lookup extends Pick<RequestInterval, 'sent'> {
  answer: Step;
  server: string;
  op: string;
  key: string;
  isLock: boolean;
  /** The type of its result, or the status of the record that it has found or stored. */
  result: string;
  /** How long a claim lasts. */
  forMs: number;
  isTakeover: boolean;
}

export function keysLedger(run: Run, stage: Stage, price: number): StageLedger | undefined {
  const tap = stepsOf(run.trace).find(({ event }) => event.type === 'call');
  const key = textOf(tap?.event, 'key');
  if (!tap || key === undefined || !hasBank(run)) return undefined;
  const servers = boxesOfKind(stage, 'card').map(({ id }) => id);
  const rowOf = (address: string) => servers.indexOf(participantOf(address));
  const lookups = lookupsOf(run);
  const payments = paymentsOf(run);
  if (payments.some(({ from }) => rowOf(from) < 0)) return undefined;
  const shown = customerOf(run, customer, textOf(tap.event, 'from')!, price);
  const parcels = shipmentsIn(run.trace).map((step, index) => ({
    ...instantOf(step),
    by: participantOf(step.actor),
    tone: index > 0 ? amissAt(run, step) : 'holds',
  }));
  const foot = { row: servers.length, rows: footRows };
  const totals = shown.charges.map((charge, index): Change<SlipContent> => [
    charge,
    { text: `−$${price * (index + 1)}`, notes: ['in total'], tone: charge.tone },
  ]);
  return {
    layout: 'keys',
    columns: [[store], servers, [bankOf(run)], [customer]],
    rows: servers.length + footRows,
    cards: Object.fromEntries(servers.map((id, row) => [id, { row }])),
    slips: [
      ...servers.flatMap((id, row) => [lookupSlip(run, lookups, id, row), serverSlip(run, key, id, row)]),
      ...payments.map((payment) => paymentSlip(run, payment, rowOf(payment.from), price)),
      { box: store, ...foot, content: storedKey(run, lookups, key) },
      { box: bankOf(run), ...foot, content: trackFrom(totals) },
    ],
    lines: [
      ...servers.flatMap((id, row) => lookupLine(lookups, id, row) ?? []),
      ...payments.map((payment) => paymentLine(run, payment, rowOf(payment.from), price)),
    ],
    customer: { ...shown, parcels },
  };
}

/** @returns them in the order of their answers. */
function lookupsOf({ trace, actors }: Run): Lookup[] {
  const requests = Object.keys(actors).flatMap((address) =>
    requestsIn(stepsOf(trace, address), 'consult', 'consulted'),
  );
  const lookups = requests.flatMap(({ sent, answer, request: { request } }): Lookup[] => {
    if (!answer) return [];
    const result = answer.event['result'];
    const record = fieldOf(result, 'record') ?? fieldOf(request, 'record');
    return [
      {
        sent,
        answer,
        server: participantOf(sent.actor),
        op: textOf(request, 'op')!,
        key: textOf(request, 'key')!,
        isLock: actors[sent.actor]!.machine.id === 'keyLock',
        result: textOf(record, 'status') ?? textOf(result, 'type')!,
        forMs: numberOf(request, 'forMs') ?? Infinity,
        isTakeover: fieldOf(result, 'recovered') === true,
      },
    ];
  });
  return lookups.sort((a, b) => a.answer.seq - b.answer.seq);
}

const isRead = ({ op }: Lookup): boolean => op === 'get' || op === 'claim';

function lookupLine(lookups: readonly Lookup[], server: string, row: number): LedgerLine | undefined {
  const first = lookups.find((lookup) => lookup.server === server);
  if (!first) return undefined;
  const [from, to] = [instantOf(first.sent), instantOf(first.answer)];
  const labels = [first.isLock ? 'lock' : first.op];
  return {
    caller: { box: server, row },
    service: { box: store, row },
    request: { labels, from, to, ...(first.result === 'inProgress' && { fate: 'refused' }) },
    reply: localMessage(to),
  };
}

/** What a server has found in the store, and when. */
function lookupSlip(run: Run, lookups: readonly Lookup[], server: string, row: number): LedgerSlip {
  const reads = lookups.filter((lookup) => lookup.server === server && isRead(lookup));
  const changes = reads.map((lookup): Change<SlipContent> => [lookup.answer, findingOf(run, lookups, lookup)]);
  return { box: store, row, content: trackFrom(changes) };
}

function findingOf(run: Run, lookups: readonly Lookup[], lookup: Lookup): SlipContent {
  const { answer, server, result, isLock, isTakeover, key } = lookup;
  const time = formatDuration(answer.atMs);
  const notes = [`at ${time}`, time];
  const before = lookups.slice(0, lookups.indexOf(lookup));
  if (result === 'nothing') {
    const isFirst = !before.some((other) => other.key === key);
    return { text: 'no key', notes, tone: isFirst ? 'done' : 'waits', icon: 'no-key' };
  }
  if (result === 'failed') return { text: 'timeout', notes: ['on record'], tone: 'waits', icon: 'key' };
  if (result === 'inProgress') {
    const holder = run.whoIs(before.findLast((other) => other.key === key && other.result === 'claimed')!.server);
    return { text: isLock ? 'locked' : 'taken', notes: [`by ${holder}`], tone: 'done', icon: 'key' };
  }
  const hasWaited = before.some((other) => other.server === server && other.result === 'inProgress');
  if (result !== 'claimed')
    return { text: 'found', notes: hasWaited ? ['after waiting', 'waited'] : notes, tone: 'holds', icon: 'key' };
  const text = isLock ? 'locked' : 'claimed';
  return { text, notes: isTakeover ? ['after expiry', 'took over'] : notes, tone: 'holds', icon: 'key' };
}

/** The store's row for the order. */
function storedKey(run: Run, lookups: readonly Lookup[], key: string): LedgerSlip['content'] {
  const row = (note: string, short: string, tone: SlipContent['tone']): SlipContent => ({
    text: key,
    notes: [note, short],
    tone,
  });
  const empty = { ...row(store in run.actors ? 'not there yet' : 'never stored', 'not there', 'done'), isBlank: true };
  const writes = lookups.filter((lookup) => lookup.key === key && (!isRead(lookup) || lookup.result === 'claimed'));
  const changes = writes.flatMap(({ answer, server, op, result, forMs }, index): Change<SlipContent>[] => {
    const time = formatDuration(answer.atMs);
    if (op === 'release') return [[answer, empty]];
    if (result === 'failed') return [[answer, row('saved: timeout', 'timeout', 'waits')]];
    // Saving it again changes nothing.
    if (op === 'set' && writes[index - 1]?.op === 'set') return [];
    if (op !== 'claim') return [[answer, row(`saved at ${time}`, `saved ${time}`, 'holds')]];
    const expiry = { atMs: answer.atMs + forMs, seq: answer.seq };
    const expires = expiry.atMs < (writes[index + 1]?.answer.atMs ?? Infinity);
    return [
      [answer, row(`claimed by ${run.whoIs(server)}`, 'claimed', 'waits')],
      [expires ? expiry : undefined, { ...row('claim expired', 'expired', 'done'), isBlank: true }],
    ];
  });
  return trackFrom([[beforeStart, empty], ...changes]);
}

function serverSlip(run: Run, key: string, server: string, row: number): LedgerSlip {
  const shipments = shipmentsIn(run.trace);
  const steps = stepsOf(run.trace).filter(({ actor }) => participantOf(actor) === server);
  const shipment = shipments.find((step) => steps.includes(step));
  const notes = [`${key}, tap ${row + 1}`, `for tap ${row + 1}`];
  const shipped: SlipContent =
    shipment && shipment !== shipments[0]
      ? { text: 'ships again', short: 'ships', tone: amissAt(run, shipment) }
      : { text: 'ships', tone: 'holds' };
  const changes = steps
    .filter(({ seq }) => seq < (shipment?.seq ?? Infinity))
    .flatMap((step): Change<SlipContent>[] => {
      const activity = activityOf(step);
      return activity ? [[step, { ...activity, notes }]] : [];
    });
  const death = faultRecordsOf(run.trace).find((record) => killed(record) === server);
  const content = trackFrom<SlipContent>([
    [beforeStart, { text: 'ready', tone: 'done' }],
    ...changes,
    [shipment, { ...shipped, notes }],
    [death, { text: 'crashed', tone: 'done', notes }],
  ]);
  return { box: server, row, content };
}

function activityOf({ effects, to }: Step): SlipContent | undefined {
  if (to === 'waiting' && effects.length === 0) return { text: 'waits', tone: 'waits' };
  const last = effects.findLast(({ type }) => ['consult', 'post', 'settled'].includes(type));
  if (last?.type === 'post') return { text: 'charges', tone: 'calls' };
  if (last?.type === 'settled')
    return { text: isSuccess(last) || errorIn(last) === 'inProgress' ? 'stops' : 'fails', tone: 'done' };
  const op = textOf(last?.['request'], 'op');
  return op === 'get' || op === 'claim' ? { text: 'checks', tone: 'calls' } : undefined;
}
