/** The `tries` ledger of a reader's code: a row for each request to the bank. */
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { actsOf } from '../../../analysis/facts/programs.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { Stage, Status } from '../../stage/stage.ts';
import type { Instant } from '../../stage/track.ts';
import type { Run } from '../../stage/read/run.ts';
import { excerpt } from '../../../text/excerpt.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { bankOf, failure, paying, pending, thanks } from './build-bank.ts';
import { localMessage, timedOut, trackFrom } from './build-entries.ts';
import { answerTo, bankLine, bankSlip, isQuestion } from './build-program-bank.ts';
import { isHarmAt, mostRows, orderOf, programCustomer, waitOf } from './build-program.ts';
import type { LedgerLine, LedgerSlip, SlipContent, StageLedger } from './data.ts';

/** As in the lesson. It also keeps the rows in place while a fault is dragged. */
const leastRows = 3;

export function programTriesLedger(run: Run, stage: Stage, price: number): StageLedger | undefined {
  const order = orderOf(run, stage);
  if (order?.servers.length !== 1 || order.bankRequests.length > mostRows) return undefined;
  const requests = order.bankRequests;
  const shop = order.servers[0]!;
  const rows = Math.max(leastRows, requests.length);
  const results = resultsOf(run, shop);
  const customer = programCustomer(run, order, price, { waiting: paying, changes: results });
  const purchases = customer.taps.map((tap): LedgerLine => ({
    caller: { box: customer.box, row: (rows - 1) / 2 },
    service: { box: shop, row: (rows - 1) / 2 },
    request: localMessage(tap),
    reply: results[0] && localMessage(results[0][0]),
  }));
  return {
    layout: 'tries',
    columns: [[customer.box], [shop], [bankOf(run)]],
    rows,
    cards: {},
    slips: requests.flatMap((request, row) => [
      shopSlip(run, request, row, answerOf(run, request, requests.slice(0, row))),
      bankSlip(run, order, request, row, price),
    ]),
    lines: [...purchases, ...requests.map((request, row) => bankLine(run, request, row, price))],
    customer,
  };
}

/** @returns what the shop notes down if the request is answered in time. */
function answerOf(run: Run, request: Transfer, earlier: readonly Transfer[]): SlipContent {
  if (isQuestion(run, request)) return { text: `“${answerTo(request)}”`, notes: ['question'], tone: 'done' };
  const tries = earlier.filter((other) => !isQuestion(run, other));
  const birth = stepsOf(run.trace, request.from).findLast(({ from, seq }) => from === null && seq < request.sent.seq)!;
  const hasRestarted = birth.seq > (tries.at(-1)?.sent.seq ?? Infinity);
  const notes = hasRestarted ? ['after restart', 'restarted'] : [`try ${tries.length + 1}`];
  return { text: 'paid', notes, tone: 'holds', icon: 'tick' };
}

/** All that the shop knows of a request. */
function shopSlip(run: Run, request: Transfer, row: number, answer: SlipContent): LedgerSlip {
  const { from, sent } = request;
  const { notes = [] } = answer;
  const { timeoutMs, end } = waitOf(run, request);
  const crash: SlipContent = { text: 'crashed', notes, tone: 'done', icon: 'question' };
  const wait = { fromMs: sent.atMs, toMs: sent.atMs + timeoutMs };
  const content = trackFrom<SlipContent>([[sent, { text: 'waits', notes, tone: 'calls', wait }]]);
  if (end) content.push([end.atMs, end.seq, { answer, timeout: timedOut(timeoutMs), crash }[end.by]]);
  return { box: participantOf(from), row, content };
}

/** The customer sees what the code returns. An error after that doesn't reach her. */
function resultsOf(run: Run, shop: string): [Instant, Status][] {
  const returns = actsOf(run.trace, 'returned', shop);
  return (returns.length > 0 ? returns : actsOf(run.trace, 'threw', shop)).map((act) => {
    const screen: Status = act.type === 'returned' ? screenOf(act.value) : { text: 'Error', tone: 'done' };
    return [act, isHarmAt(run, act) ? { ...screen, tone: 'harm' } : screen];
  });
}

function screenOf(returned: string | null): Status {
  if (returned === 'paid') return thanks;
  if (returned === 'pending') return pending;
  if (returned === 'failed') return failure;
  return { text: returned === null ? 'No result' : `“${excerpt(returned, 8)}”`, tone: 'done' };
}
