/** The ledger of one order that reaches several servers, which share a store of idempotency keys. */
import { errorIn, isSuccess, requestsIn } from '../../../analysis/facts/calls.ts';
import { shipmentsIn } from '../../../analysis/facts/charges.ts';
import { faultRecordsOf, killed } from '../../../analysis/facts/faults.ts';
import { type Step, stepsOf } from '../../../analysis/facts/steps.ts';
import { boxesOfKind } from '../../stage/paint/scene.ts';
import type { Stage } from '../../stage/stage.ts';
import { instantOf } from '../../stage/track.ts';
import { beforeStart } from '../../stage/read/open-tracks.ts';
import type { Run } from '../../stage/read/run.ts';
import { textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { bankOf, customerOf, hasBank, paymentLine, paymentSlip, paymentsOf, totalOf } from './build-bank.ts';
import { amissAt, type Change, localMessage, trackFrom } from './build-entries.ts';
import { findingOf, footRows, isRead, type Lookup, readLookup, store, storedKey } from './build-store.ts';
import type { LedgerLine, LedgerSlip, SlipContent, StageLedger } from './data.ts';

const customer = 'customer';

export function keysLedger(run: Run, stage: Stage, price: number): StageLedger | undefined {
  const tap = stepsOf(run.trace).find(({ event }) => event.type === 'call');
  const key = textOf(tap?.event, 'key');
  if (!tap || key === undefined || !hasBank(run)) return undefined;
  const servers = boxesOfKind(stage, 'card').map(({ id }) => id);
  const rowOf = (address: string) => servers.indexOf(participantOf(address));
  const lookups = lookupsOf(run);
  const payments = paymentsOf(run);
  if (payments.some(({ from }) => rowOf(from) < 0)) return undefined;
  // The ledger has one order under one key. A key that the servers derive may stand for several orders.
  if (lookups.some((lookup) => !lookup.isLock && lookup.key !== key)) return undefined;
  const shown = customerOf(run, customer, textOf(tap.event, 'from')!, price);
  const parcels = shipmentsIn(run.trace).map((step, index) => ({
    ...instantOf(step),
    by: participantOf(step.actor),
    tone: index > 0 ? amissAt(run, step) : 'holds',
  }));
  const foot = { row: servers.length, rows: footRows };
  return {
    layout: 'keys',
    columns: [[customer], [store], servers, [bankOf(run)]],
    rows: servers.length + footRows,
    cards: Object.fromEntries(servers.map((id, row) => [id, { row }])),
    slips: [
      ...servers.flatMap((id, row) => [lookupSlip(run, lookups, id, row), serverSlip(run, key, id, row)]),
      ...payments.map((payment) => paymentSlip(run, payment, rowOf(payment.from), price)),
      { box: store, ...foot, content: storedKey(run, lookups, key) },
      { box: bankOf(run), ...foot, content: totalOf(shown) },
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
    const isLock = actors[sent.actor]!.machine.id === 'keyLock';
    return [{ ...readLookup(sent, request, answer, answer.event['result']), isLock }];
  });
  return lookups.sort((a, b) => a.answer.seq - b.answer.seq);
}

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
