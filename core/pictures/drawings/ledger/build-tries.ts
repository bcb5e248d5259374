/** The ledger of one payment that a shop tries several times. */
import { requestsIn } from '../../../analysis/facts/calls.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { boxesOfKind } from '../../stage/paint/scene.ts';
import type { Stage, StageTry } from '../../stage/stage.ts';
import type { Track } from '../../stage/track.ts';
import { addressOf } from '../../stage/read/actors.ts';
import { beforeStart } from '../../stage/read/open-tracks.ts';
import type { Run } from '../../stage/read/run.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { bankOf, customerOf, hasBank, paymentLine, paymentSlip, paymentsOf } from './build-bank.ts';
import { type Change, localMessage, timedOut, trackFrom } from './build-entries.ts';
import type { LedgerLine, LedgerSlip, SlipContent, StageLedger } from './data.ts';

export function triesLedger(run: Run, stage: Stage, price: number): StageLedger | undefined {
  const asker = addressOf(run.actors, 'asker');
  const [shop] = boxesOfKind(stage, 'card');
  const part = shop?.parts.find((own) => own.is === 'tries');
  if (asker === undefined || !shop || !part || !hasBank(run)) return undefined;
  const customer = participantOf(asker);
  const { tries, limit: rows = 1 } = part;
  const payments = paymentsOf(run);
  // A request for the bank's statement would be drawn as another payment.
  const statement = addressOf(run.actors, 'statement');
  if (payments.length > rows || payments.some(({ to }) => to === statement)) return undefined;
  const middle = (rows - 1) / 2;
  const purchases = requestsIn(stepsOf(run.trace, asker)).map(({ sent, answer }): LedgerLine => {
    const ends = { caller: { box: customer, row: middle }, service: { box: shop.id, row: middle } };
    return { ...ends, request: localMessage(sent), reply: answer && localMessage(answer) };
  });
  return {
    layout: 'tries',
    columns: [[customer], [shop.id], [bankOf(run)]],
    rows,
    cards: {},
    slips: [
      ...Array.from({ length: rows }, (_, row) => trySlip(shop.id, tries, row, rows)),
      ...payments.map((payment, row) => paymentSlip(run, payment, row, price)),
    ],
    lines: [...purchases, ...payments.map((payment, row) => paymentLine(run, payment, row, price))],
    customer: customerOf(run, customer, asker, price),
  };
}

/** All that the shop knows of a try: an answer, or that none came in time. */
function trySlip(box: string, tries: Track<StageTry>, row: number, rows: number): LedgerSlip {
  const name = `try ${row + 1}`;
  const unused: Change<SlipContent> = [beforeStart, { text: rows > 1 ? name : 'ready', tone: 'done', isBlank: true }];
  const begun = tries.filter(([, , { phase }]) => phase === 'calling')[row];
  if (!begun) return { box, row, content: trackFrom([unused]) };
  const [fromMs, seq, { dueMs: toMs = fromMs }] = begun;
  const notes = rows > 1 ? [name] : [];
  const content = trackFrom([
    unused,
    [
      { atMs: fromMs, seq },
      { text: 'waits', notes, tone: 'calls', wait: { fromMs, toMs } },
    ],
  ]);
  const ended = tries[tries.indexOf(begun) + 1];
  const outcome: SlipContent =
    ended?.[2].phase === 'answered' ? { text: 'paid', notes, tone: 'holds', icon: 'tick' } : timedOut(toMs - fromMs);
  if (ended) content.push([ended[0], ended[1], outcome]);
  return { box, row, content };
}
