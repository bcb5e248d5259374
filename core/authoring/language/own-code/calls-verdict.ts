import { isSuccess } from '../../../analysis/facts/calls.ts';
import { chargesOf } from '../../../analysis/facts/charges.ts';
import { callOfTry, callOutcomes, type CallOutcome } from '../../../analysis/facts/overload.ts';
import { connectionErrorOf, endsMidReply, httpStatusOf, ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { capitalize } from '../../../text/sentence.ts';
import { holdsUnless, type Gap, type Verdict } from '../../../text/verdict.ts';
import type { OwnCode, Trace } from '../../../trace/record.ts';
import { participantsOf, runKindOf } from '../build/participants.ts';
import { whyNoSecondCharge } from '../judge/at-risk.ts';
import { describeExcess } from '../judge/excess-load.ts';
import { tallyOf } from '../judge/occurrences.ts';
import { coverageOf } from '../judge/untested.ts';
import type { Expectation, Script } from '../parse/script.ts';
import type { TextRun } from '../run.ts';

/** Completes a reason that the driver of a run gave, since most of those only say what the code did. */
export function gapOf({ code = 'spoiled', says, advice, line }: NonNullable<OwnCode['untested']>[number]): Gap {
  return {
    code,
    says: capitalize(says).replace(/[^.?!]$/, '$&.'),
    advice: advice ?? 'Fix that first, because it keeps the run from being judged.',
    line,
  };
}

export const countsCharges = ({ claim }: Expectation): boolean =>
  ('least' in claim || claim.how === 'never') &&
  ('counter' in claim ? claim.counter.id : claim.event.does) === 'charge';

/**
 * Any expectation permits failed calls, but only a count of charges permits wrong ones.
 *
 * @param isInSearch a search tries many faults, so each one of its runs need not put the expectations at risk.
 */
export function verdictOfCalls(played: TextRun, { isInSearch = false } = {}): Verdict {
  const { script, run, setup, judged } = played as Required<TextRun>;
  const { untested, undecided } = coverageOf(played);
  const { onDemand, untested: reported = [] } = run.trace.header.ownCode!;
  const spoilers = spoilersOf(run.trace);
  // A server that can't judge the calls still knows which of its faults met no request.
  const missedFaults = onDemand ? untested.filter(({ code }) => code === 'fault-hits-nothing') : [];
  if (spoilers.length > 0) return holdsUnless([...spoilers, ...missedFaults], '');
  const wrong = judged.find(({ holds, line }) => !holds && !undecided.includes(line));
  const harm = script.expects.some(countsCharges) ? hiddenRepeatIn(played) : harmIn(played);
  const failure =
    hangIn(played) ?? lostBodyIn(played) ?? (wrong ? `“${wrong.text.trim()}” is not true. ${wrong.says}` : harm);
  const unfinished = ` Your code had not finished after ${counted(ownRequestsOf(run.trace).size, 'requests')}`;
  if (failure !== undefined)
    return { status: 'broken', says: failure + (played.cut ? `${unfinished}, so the run was stopped.` : '') };
  const gaps = untested.map((gap): Gap => {
    const own = gap.code === 'nothing-to-judge' ? reported.find(({ line }) => line === gap.line) : undefined;
    if (own) return gapOf(own);
    if (gap.code !== 'cut-short') return gap;
    const advice = 'Make your code give up sooner, or use shorter times and fewer calls.';
    return { ...gap, says: `${gap.says}${unfinished}.`, advice };
  });
  if (gaps.length === 0) gaps.push(...unprotectedRetryIn(played));
  const findings = judged.length > 0 ? judged.map(({ says }) => says) : [allClear(played)];
  const caveats = [describeExcess(script, run, setup), fetchTimeoutIn(played), caveatOf(played)];
  return holdsUnless(
    gaps.filter(({ code }) => !isInSearch || code !== 'not-at-risk'),
    [...new Set(findings)].join(' '),
    caveats.filter((caveat) => caveat !== undefined),
  );
}

/**
 * A payment that is sent again without its key is harmless only as long as the first one wasn't charged. A text without
 * `expect` doesn't say that it is about something else.
 */
function unprotectedRetryIn({ script, run, setup }: TextRun): Gap[] {
  if (script.expects.length > 0) return [];
  const requests = [...ownRequestsOf(run!.trace).values()];
  const failed = requests.filter(
    ({ ended }) =>
      ended?.event.type === 'settled' && !connectionErrorOf(ended.event) && httpStatusOf(ended.event['outcome']) >= 500,
  );
  const failedCalls = new Set(failed.map(({ id }) => callOfTry(id)));
  const isUnprotected = requests.some(
    ({ id, sent, key }, at) =>
      failedCalls.has(callOfTry(id)) &&
      sent.event['attempt'] !== 1 &&
      (key === undefined ||
        !requests.some((other, before) => before < at && other.key === key && callOfTry(other.id) === callOfTry(id))),
  );
  const why = isUnprotected ? whyNoSecondCharge(run!, setup!) : undefined;
  if (why === undefined) return [];
  return [
    {
      code: 'not-at-risk',
      says: `A payment is retried without a lasting Idempotency-Key, but a second charge was never at risk: ${why}.`,
      advice:
        'Lose the reply to a charge: drop a message from the bank to its caller. To test only the error, write “expect 1 charge”.',
    },
  ];
}

/** Such a call doesn't hang, but few people mean to wait that long. */
export function fetchTimeoutIn({ run, setup }: TextRun): string | undefined {
  const timedOut = [...ownRequestsOf(run!.trace).values()].filter(({ ended }) => ended?.event['isFetchTimeout']);
  if (timedOut.length === 0) return undefined;
  const endsMs = new Map(callOutcomes(run!.trace, setup!.sources!).map(({ id, toMs }) => [id, toMs]));
  return timedOut.some(({ id, ended }) => endsMs.get(callOfTry(id))! >= ended!.atMs)
    ? 'Node’s fetch gives up by itself after 300 s, and nothing ends the wait sooner; add a timeout that covers the body too.'
    : undefined;
}

/** What a pass may hide. */
function caveatOf({ run, setup }: TextRun): string | undefined {
  if (run!.trace.header.ownCode?.unseenOutagesMs)
    return 'The service can’t see whether anybody called while it was killed, so assert that in your test.';
  const [calls, requests] = [callOutcomes(run!.trace, setup!.sources!), [...ownRequestsOf(run!.trace).values()]];
  const answers = requests.filter(({ ended }) => ended && isSuccess(ended.event)).length;
  const unanswered = calls.filter(({ result }) => result === 'answered').length - answers;
  if (
    unanswered > 0 &&
    requests.some(({ sent, ended }) => (ended ? endsMidReply(ended.event) : sent.event['splitsReply']))
  )
    return `${counted(unanswered, 'calls')} succeeded with only part of a reply: was the rest not needed, or an error hidden?`;
  if (unanswered > 0) return `${counted(unanswered, 'calls')} succeeded without a 200: a fallback, or a hidden error?`;
  if (calls.length > 1 || chargesOf(run!.trace).length === 0 || requests[0]!.key === undefined) return undefined;
  return 'With one order, a constant key passes too; “ana and bo pay the bank” tests two.';
}

export function isSpoiled(trace: Trace): boolean {
  return spoilersOf(trace).length > 0;
}

/** Why nothing in the run can be judged. */
function spoilersOf(trace: Trace): Gap[] {
  const reported = trace.header.ownCode?.untested?.filter(({ line }) => line === undefined) ?? [];
  return reported.length > 0 ? reported.map(gapOf) : mixedRequestsIn(trace);
}

/** A look-up or a login beside the payment would count as a second charge. */
function mixedRequestsIn(trace: Trace): Gap[] {
  const [charge] = chargesOf(trace);
  if (!charge) return [];
  const requests = [...ownRequestsOf(trace).values()];
  const related = requests.filter(({ id }) => callOfTry(id) === charge.order);
  const hasSeveralMethods = new Set(requests.map(({ target }) => target.split(' ')[0])).size > 1;
  const [one, other] = new Set((hasSeveralMethods ? requests : related).map(({ target }) => target));
  if (other === undefined) return [];
  const says = `The bank takes every request for a payment, but gets both ${one} and ${other}.`;
  return [{ code: 'mixed-requests', says, advice: 'Send it only the payment.' }];
}

/** Retries without a pause and a missing timeout fail no call, so their cost is stated. */
function allClear({ run, setup }: TextRun): string {
  const [calls, { size }] = [callOutcomes(run!.trace, setup!.sources!), ownRequestsOf(run!.trace)];
  const longest = formatDuration(Math.max(0, ...calls.map(({ fromMs, toMs }) => toMs - fromMs)));
  return `Nothing goes wrong${size > calls.length ? `, but it takes ${size} requests and a wait of ${longest}` : ''}.`;
}

/** A request that is throttled does no harm if its call succeeds in the end. */
function harmIn(played: TextRun): string | undefined {
  const { script, run, setup } = played as Required<TextRun>;
  const charges = chargesOf(run.trace);
  const repeat = charges.find(({ isRepeat }) => isRepeat);
  if (repeat) return `The same order is charged again at ${run.instant(repeat.step.atMs)}.`;
  const failed = tallyOf('failedCall', run, setup)!;
  const though = charges.length > 0 ? `, with ${counted(charges.length, 'charges')} made` : '';
  if (failed.count > 0 && script.expects.length === 0) return `${run.capitalize(failed.says)}${though}.`;
  return played.cut || runKindOf(participantsOf(script)) !== 'payments' ? undefined : unpaidOrdersIn(played);
}

/** An order may be charged although its call fails, but that charge pays for no other. */
function unpaidOrdersIn({ run, setup }: TextRun): string | undefined {
  const { trace } = run!;
  const calls = callOutcomes(trace, setup!.sources!);
  const failed = new Set(calls.filter(({ result }) => result === 'failed').map(({ id }) => id));
  // Over HTTP, two calls may be for one order.
  const orders = (trace.header.ownCode!.onDemand ? 1 : setup!.sources!.length) - failed.size;
  const { length: charges } = chargesOf(trace).filter(({ order }) => !failed.has(order));
  if (charges >= orders || (failed.size > 0 && hasSilentCall(trace, calls))) return undefined;
  if (chargesOf(trace).length === 0) return 'The call succeeds, but nothing is charged.';
  const succeed = orders === 1 ? '1 order succeeds' : `${orders} orders succeed`;
  const paid = charges === 0 ? 'no charge' : `only ${counted(charges, 'charges')}`;
  return `${succeed} with ${paid}. Does each have its own key?`;
}

/** A text permits a second charge by naming more charges than orders. */
export function permitsRepeat({ expects }: Script, orders: number): boolean {
  const limits = expects
    .filter(countsCharges)
    .flatMap(({ claim }) => ('least' in claim ? [claim.least, claim.most] : []));
  return limits.some((limit) => limit > orders && limit < Infinity);
}

/** A second charge and a missing one give the right total. */
function hiddenRepeatIn({ script, run, setup, cut }: TextRun): string | undefined {
  const charges = chargesOf(run!.trace);
  const repeat = charges.find(({ isRepeat }) => isRepeat);
  const calls = callOutcomes(run!.trace, setup!.sources!);
  if (!repeat || cut || charges.length > calls.length || hasSilentCall(run!.trace, calls)) return undefined;
  if (permitsRepeat(script, calls.length)) return undefined;
  return `The same order is charged again at ${run!.instant(repeat.step.atMs)}, and another order is never charged.`;
}

/** If a call has no request of its own, a queue may have sent it as another's, so the charges can't be matched to orders. */
export function hasSilentCall(trace: Trace, calls: readonly CallOutcome[]): boolean {
  const senders = new Set([...ownRequestsOf(trace).keys()].map(callOfTry));
  return calls.some(({ id }) => !senders.has(id));
}

/** A text may permit failed calls, but never one that hangs. */
function hangIn({ run, setup }: TextRun): string | undefined {
  const hung = callOutcomes(run!.trace, setup!.sources!).find(({ toMs }) => toMs === Infinity);
  if (!hung) return undefined;
  const requests = [...ownRequestsOf(run!.trace).values()];
  const cause = requests.some(({ ended }) => !ended)
    ? 'a message is lost, and no timeout set during the run ends the wait'
    : 'a request has failed, but your code neither returns nor throws';
  return `The call that begins at ${run!.instant(hung.fromMs)} never ends: ${cause}.`;
}

function lostBodyIn({ run }: TextRun): string | undefined {
  const retry = [...ownRequestsOf(run!.trace).values()].find(({ sent }) => sent.event['hasLostBody']);
  return (
    retry &&
    `The retry of ${retry.target} at ${run!.instant(retry.sent.atMs)} has lost its body. A stream can be read only once, so create the body for each attempt.`
  );
}
