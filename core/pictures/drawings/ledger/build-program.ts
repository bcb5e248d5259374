/** What both ledgers of a reader's code are read from. That code has no machines to ask, only its messages and effects. */
import { chargesOf } from '../../../analysis/facts/charges.ts';
import { faultRecordsOf, killed } from '../../../analysis/facts/faults.ts';
import { type Transfer, transfersOf } from '../../../analysis/facts/messages.ts';
import { actsOf } from '../../../analysis/facts/programs.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { boxesOfKind } from '../../stage/paint/scene.ts';
import type { Stage, Status } from '../../stage/stage.ts';
import { type Instant, instantOf } from '../../stage/track.ts';
import { beforeStart } from '../../stage/read/open-tracks.ts';
import type { Run } from '../../stage/read/run.ts';
import { fieldOf, numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { bankOf, customerCharges, cart } from './build-bank.ts';
import { type Change, lateReply, trackFrom } from './build-entries.ts';
import type { LedgerCustomer, LedgerLine } from './data.ts';

/** More rows can't be read on a phone. */
export const mostRows = 6;

export interface ProgramOrder {
  id: string;
  /** The cards that handle it. */
  servers: string[];
  /** All that they send to the bank. */
  bankRequests: Transfer[];
}

/** A ledger is about one order. @returns undefined if its servers deal with another, or someone off the stage deals with it. */
export function orderOf(run: Run, stage: Stage): ProgramOrder | undefined {
  const servers = boxesOfKind(stage, 'card').map(({ id }) => id);
  const values = fieldOf(fieldOf(run.actors[`${servers[0]}/caller`]?.input, 'setup'), 'values');
  const id = textOf(fieldOf(values, 'order'), 'id');
  const requests = requestsTo(run, bankOf(run));
  const dealings = [
    ...requests.map(({ from, body }) => ({ who: participantOf(from), value: body['payload'] })),
    ...actsOf(run.trace, 'shipped'),
  ];
  if (id === undefined || dealings.some(({ who, value }) => servers.includes(who) !== (value === id))) return undefined;
  return { id, servers, bankRequests: requests.filter(({ body }) => body['payload'] === id) };
}

export function requestsTo({ trace }: Run, service: string): Transfer[] {
  return transfersOf(trace).transfers.filter(({ to }) => participantOf(to) === service);
}

interface RequestWait {
  timeoutMs: number;
  /** Whichever comes first. It is undefined if the run ends before any of them. */
  end: (Instant & { by: 'answer' | 'timeout' | 'crash' }) | undefined;
}

export function waitOf({ trace }: Run, { from, sent, body }: Transfer): RequestWait {
  const who = participantOf(from);
  const idOf = (message: unknown) => textOf(message, 'call') ?? textOf(message, 'id');
  const steps = stepsOf(trace, from).filter(({ seq }) => seq >= sent.cause!);
  const { effects, seq: postedSeq } = steps[0]!;
  // Every call to a service starts its timer right after it posts.
  const timer = effects[effects.findIndex((effect) => idOf(effect['message']) === idOf(body)) + 1];
  const hears = (type: string, id: string | undefined) =>
    steps.find(({ event }) => event.type === type && idOf(event) === id);
  const candidates = [
    ['answer', hears('answered', idOf(body))],
    ['timeout', hears('worked', idOf(timer))],
    ['crash', actsOf(trace, 'threw', who).find(({ seq }) => seq >= postedSeq)],
    ['crash', faultRecordsOf(trace).find((record) => killed(record) === who && record.seq > postedSeq)],
  ] as const;
  const ends = candidates.flatMap(([by, at]) => (at ? [{ by, atMs: at.atMs, seq: Math.max(at.seq, sent.seq) }] : []));
  return { timeoutMs: numberOf(timer, 'forMs')!, end: ends.sort((a, b) => a.seq - b.seq)[0] };
}

/** Marks a reply that arrives after the code has stopped waiting for it. */
export function withLateReply(run: Run, request: Transfer, line: LedgerLine): LedgerLine {
  const { reply } = line;
  const { end } = waitOf(run, request);
  if (!reply?.to || reply.fate || !end || end.by === 'answer') return line;
  return { ...line, reply: lateReply(reply, reply.to.atMs - request.sent.atMs) };
}

/** Whether the judge's harm is this very act. */
export const isHarmAt = ({ harms }: Run, { seq }: Instant): boolean => harms[0]?.seq === seq;

/** Each server starts with a tap. @param screens what her phone shows from the first tap on. */
export function programCustomer(
  run: Run,
  { id, servers }: ProgramOrder,
  price: number,
  screens: { waiting: Status; changes: Change<Status>[] },
): LedgerCustomer {
  const taps = servers
    .flatMap((who) => stepsOf(run.trace, `${who}/caller`).find(({ event }) => event.type === 'start') ?? [])
    .map(instantOf);
  const charges = chargesOf(run.trace).filter(({ order }) => order === id);
  const screen = trackFrom([[beforeStart, cart], [taps[0], screens.waiting], ...screens.changes]);
  return { box: 'customer', price, screen, taps, charges: customerCharges(run, charges) };
}
