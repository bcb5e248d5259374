/** The `keys` ledger of a reader's code. A server has a row for each request to the bank, and the store has one for each key. */
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { actsOf } from '../../../analysis/facts/programs.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { boxesOfKind } from '../../stage/paint/scene.ts';
import type { CardBox, Stage, Status } from '../../stage/stage.ts';
import { hasHappened, type Instant, instantOf, setValue, type Track, valueAt } from '../../stage/track.ts';
import { beforeStart } from '../../stage/read/open-tracks.ts';
import type { Run } from '../../stage/read/run.ts';
import { excerpt } from '../../../text/excerpt.ts';
import { textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { bankOf, totalOf } from './build-bank.ts';
import { amissAt, type Change, messageOf, trackFrom } from './build-entries.ts';
import { bankLine, bankSlip, isQuestion } from './build-program-bank.ts';
import {
  isHarmAt,
  mostRows,
  orderOf,
  programCustomer,
  type ProgramOrder,
  requestsTo,
  waitOf,
  withLateReply,
} from './build-program.ts';
import { findingOf, footRows, isRead, type Lookup, readLookup, store, storedKey } from './build-store.ts';
import type { LedgerCustomer, LedgerLine, LedgerSlip, SlipContent, StageLedger } from './data.ts';

type Parcels = NonNullable<LedgerCustomer['parcels']>;

/** The customer's doorstep has no room for more. */
const mostParcels = 4;

const opOf = ({ body }: Transfer): string | undefined => textOf(body['request'], 'op');
const sentBy = (requests: readonly Transfer[], who: string): Transfer[] =>
  requests.filter(({ from }) => participantOf(from) === who);

export function programKeysLedger(run: Run, stage: Stage, price: number): StageLedger | undefined {
  const order = orderOf(run, stage);
  if (!order) return undefined;
  const consults = requestsTo(run, store);
  const keys = keysOf(order, consults);
  const parcels = parcelsOf(run, order);
  const { cards, serverRows } = rowsOf(order);
  const rows = serverRows + footRows * keys.length;
  if (rows > mostRows + footRows || parcels.length > mostParcels) return undefined;

  const lookups = lookupsOf(consults);
  const customer = customerOf(run, order, price, parcels);
  const slips: LedgerSlip[] = [];
  const lines: LedgerLine[] = [];
  for (const card of boxesOfKind(stage, 'card')) {
    const { row } = cards[card.id]!;
    const calls = sentBy(order.bankRequests, card.id);
    const own = sentBy(consults, card.id);
    slips.push(
      { box: store, row, content: findingsOf(run, lookups, card.id, keys.length > 1) },
      { box: card.id, row, content: serverTrack(run, card, [...own, ...calls], parcels) },
      ...calls.map((call, index) => bankSlip(run, order, call, row + index, price)),
    );
    lines.push(...storeLines(run, own, row), ...calls.map((call, index) => bankLine(run, call, row + index, price)));
  }
  for (const [index, key] of keys.entries())
    slips.push({
      box: store,
      row: serverRows + index * footRows,
      rows: footRows,
      content: storedKey(run, lookups, key),
    });
  slips.push({ box: bankOf(run), row: rows - footRows, rows: footRows, content: totalOf(customer) });
  const columns = [[customer.box], [store], order.servers, [bankOf(run)]];
  return { layout: 'keys', columns, rows, cards, slips, lines, customer };
}

function rowsOf({ servers, bankRequests }: ProgramOrder): { cards: StageLedger['cards']; serverRows: number } {
  const cards: StageLedger['cards'] = {};
  let row = 0;
  for (const server of servers) {
    const rows = Math.max(1, sentBy(bankRequests, server).length);
    cards[server] = { row, rows };
    row += rows;
  }
  return { cards, serverRows: row };
}

/** Code that never uses the store leaves the order's key blank. */
function keysOf({ id, servers }: ProgramOrder, consults: readonly Transfer[]): string[] {
  const keys = servers.flatMap((who) => sentBy(consults, who)).map(({ body }) => textOf(body['request'], 'key')!);
  return keys.length > 0 ? [...new Set(keys)] : [id];
}

/** As the store sees them: a request takes effect even if its reply is lost. */
function lookupsOf(consults: readonly Transfer[]): Lookup[] {
  return consults
    .flatMap(({ sent, body, answer }) =>
      answer ? [readLookup(sent, body['request'], answer.sent, answer.body['result'])] : [],
    )
    .sort((a, b) => a.answer.seq - b.answer.seq);
}

function findingsOf(run: Run, lookups: readonly Lookup[], server: string, namesKey: boolean): Track<SlipContent> {
  const reads = lookups.filter((lookup) => lookup.server === server && isRead(lookup));
  return trackFrom(
    reads.map((lookup) => {
      const finding = findingOf(run, lookups, lookup);
      return [lookup.answer, namesKey ? { ...finding, notes: [excerpt(lookup.key)] } : finding];
    }),
  );
}

/** A server has one line to the store, for its latest read. A write shows in its key's row, and takes the line only if it fails. */
function storeLines(run: Run, consults: readonly Transfer[], row: number): LedgerLine[] {
  const shown = consults.filter(
    (consult, index) => index === 0 || opOf(consult) !== 'set' || waitOf(run, consult).end?.by !== 'answer',
  );
  return shown.map((consult, index) => {
    const next = shown[index + 1];
    return withLateReply(run, consult, {
      caller: { box: participantOf(consult.from), row },
      service: { box: store, row },
      request: messageOf(consult, [opOf(consult)!], opOf(consult)!),
      reply: consult.answer && messageOf(consult.answer, [], 'reply'),
      until: next && instantOf(next.sent),
    });
  });
}

function parcelsOf(run: Run, { id }: ProgramOrder): Parcels {
  return actsOf(run.trace, 'shipped')
    .filter(({ value }) => value === id)
    .map((act, index, [, second]) => {
      const isAmiss = index > 0 || (!second && isHarmAt(run, act));
      return { ...instantOf(act), by: act.who, tone: isAmiss ? amissAt(run, act) : 'holds' };
    });
}

/** The code sends her no answer, so her phone shows the state of her order. */
function customerOf(run: Run, order: ProgramOrder, price: number, parcels: Parcels): LedgerCustomer {
  const lastTurn = actsOf(run.trace, 'ran').findLast(({ who }) => order.servers.includes(who));
  const never = run.harms.find(({ kind }) => kind === 'never');
  const changes: Change<Status>[] = [
    [parcels[0], { text: 'Shipped', short: 'Sent', tone: 'holds' }],
    [
      lastTurn && hasHappened(never, lastTurn) ? lastTurn : never,
      { text: 'Not shipped', short: 'Not sent', tone: 'harm' },
    ],
  ];
  return { ...programCustomer(run, order, price, { waiting: { text: 'Ordered', tone: 'calls' }, changes }), parcels };
}

const byState: Partial<Record<string, Status>> = {
  idle: { text: 'ready', tone: 'done' },
  returned: { text: 'stops', tone: 'done' },
  crashed: { text: 'throws', tone: 'done' },
};

/** What a server is doing. Once it has shipped, that stays on its card. */
function serverTrack(run: Run, card: CardBox, requests: readonly Transfer[], parcels: Parcels): Track<SlipContent> {
  const steps = stepsOf(run.trace, `${card.id}/caller`);
  const states = trackFrom(steps.map((step) => [step, step.to]));
  const waits = requests.map((request) => ({ request, ...waitOf(run, request) }));

  function statusAt(now: Instant): Status {
    const condition = valueAt(card.condition, now);
    if (condition) return { text: condition === 'dead' ? 'crashed' : condition, tone: 'done' };
    const state = valueAt(states, now) ?? 'idle';
    const parcel = parcels.findLast((own) => own.by === card.id && hasHappened(own, now));
    if (parcel && state !== 'crashed')
      return { text: parcel === parcels[0] ? 'ships' : 'ships again', short: 'ships', tone: parcel.tone };
    const open = waits.findLast(({ request, end }) => hasHappened(request.sent, now) && !hasHappened(end, now));
    return byState[state] ?? (open ? activityOf(run, open.request) : { text: 'waits', tone: 'waits' });
  }

  const faults = card.condition.map(([atMs, seq]) => ({ atMs, seq }));
  const instants = [beforeStart, ...steps, ...requests.map(({ sent }) => sent), ...faults];
  const track: Track<SlipContent> = [];
  for (const now of instants.sort((a, b) => a.seq - b.seq)) setValue(track, now, statusAt(now));
  return track;
}

function activityOf(run: Run, request: Transfer): Status {
  const op = opOf(request);
  if (op === undefined) return { text: isQuestion(run, request) ? 'asks' : 'charges', tone: 'calls' };
  return { text: op === 'set' ? 'saves' : 'checks', tone: 'calls' };
}
