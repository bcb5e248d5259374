/** The ledger of one payment that a shop tries several times. */
import { requestsIn } from '../../../analysis/facts/calls.ts';
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { boxesOfKind } from '../../stage/paint/scene.ts';
import type { Stage, StageTry } from '../../stage/stage.ts';
import type { Track } from '../../stage/track.ts';
import { addressOf } from '../../stage/read/actors.ts';
import { beforeStart } from '../../stage/read/open-tracks.ts';
import type { Run } from '../../stage/read/run.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { bankOf, customerOf, hasBank, paymentLine, paymentSlip, paymentsOf, uncharged } from './build-bank.ts';
import { type Change, localMessage, timedOut, trackFrom } from './build-entries.ts';
import { answerTo, isQuestion, questionLine, timedSlip } from './build-program-bank.ts';
import { mostRows } from './build-program.ts';
import type { LedgerLine, LedgerSlip, SlipContent, StageLedger } from './data.ts';

export function triesLedger(run: Run, stage: Stage, price: number): StageLedger | undefined {
  const asker = addressOf(run.actors, 'asker');
  const [shop] = boxesOfKind(stage, 'card');
  const part = shop?.parts.find((own) => own.is === 'tries');
  if (asker === undefined || !shop || !part || !hasBank(run)) return undefined;
  const customer = participantOf(asker);
  const { tries, limit = 1 } = part;
  const requests = paymentsOf(run);
  const asks = requests.some((request) => isQuestion(run, request));
  if (requests.length > (asks ? mostRows : limit)) return undefined;
  const rows = asks ? requests.length : limit;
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
    slips: asks
      ? requests.flatMap((request, row) => [requestSlip(run, tries, request, row), timedSlip(run, request, row, price)])
      : [
          ...Array.from({ length: rows }, (_, row) => trySlip(shop.id, tries, row, rows)),
          ...requests
            .map((payment, row) => paymentSlip(run, payment, row, price))
            .map(({ content, ...slip }) => ({
              ...slip,
              content: slip.row === 0 ? [...trackFrom([uncharged]), ...content] : content,
            })),
        ],
    lines: [
      ...purchases,
      ...requests.map((request, row) =>
        isQuestion(run, request) ? questionLine(run, request, row) : paymentLine(run, request, row, price),
      ),
    ],
    customer: customerOf(run, customer, asker, price),
  };
}

/** A shop that asks before it retries makes two requests in one try, and each has a row. */
function requestSlip(run: Run, tries: Track<StageTry>, request: Transfer, row: number): LedgerSlip {
  const { from, sent, answer } = request;
  const begun = tries.filter(([atMs, , { phase }]) => phase === 'calling' && atMs <= sent.atMs);
  const { box, content } = trySlip(participantOf(from), tries, begun.length - 1, Infinity);
  const [, waiting, ...ended] = content;
  const start: Change<SlipContent>[] = [
    [beforeStart, { text: `call ${row + 1}`, tone: 'done', isBlank: true }],
    [sent, waiting![2]],
  ];
  if (!isQuestion(run, request) || !answer?.ended || answer.ended.kind === 'lost')
    return { box, row, content: [...trackFrom(start), ...ended] };
  const heard: SlipContent = { text: `“${answerTo(request)}”`, notes: ['question'], tone: 'done' };
  return { box, row, content: trackFrom([...start, [answer.ended, heard]]) };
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
