/** What there is to tell about a process's calls and breakers. Every try is told. */
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import type { RecordedCall, RecordedTry } from '../../analysis/facts/recording/calls.ts';
import { covers, finishOf, startOf } from '../../analysis/facts/recording/periods.ts';
import type { RecordedProcess } from '../../analysis/facts/recording/process.ts';
import type { Step } from '../../analysis/facts/steps.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { failureLabel, failureOf, isUnclassified, refuserOf } from './call-failure.ts';
import type { Happening } from './happening.ts';
import { breakerName, breakerStatuses, lockWordsOf, partyIds } from './wording.ts';

export function tellCalls(facts: RecordingFacts, process: RecordedProcess): Happening[] {
  const told = process.calls.flatMap((call) => tellCall(facts, process, call));
  return [...told, ...tellBreakers(process, told)];
}

function tellCall(facts: RecordingFacts, process: RecordedProcess, call: RecordedCall): Happening[] {
  const told: Happening[] = [];
  for (const made of call.tries) {
    if (!made.isTornFrom && made.outcome !== 'refused' && !made.isAfterCalls)
      told.push({ ...tellStart(facts, process.name, made), cause: told.at(-1) });
    if (made.outcome) told.push({ ...tellEnd(facts, process.name, made, call), cause: told.at(-1) });
  }
  const last = call.tries.at(-1);
  if (call.outcome && call.outcome !== 'ok' && last?.outcome && last.nextMs !== undefined) {
    const label = call.outcome === 'cancelled' ? 'cancels the call' : 'gives up on the call';
    const text = `${process.name} ${label} before its next try.`;
    told.push({ ...finishOf(call), who: process.name, text, label, tally: 'waits', cause: told.at(-1) });
  }
  return told;
}

function tellStart(facts: RecordingFacts, who: string, made: RecordedTry): Happening {
  const { attempt = 1, limit } = made;
  const label = made.attempt === undefined ? 'call' : `try ${attempt}`;
  const ofLimit = limit === undefined || limit > 1e6 ? '' : ` of ${limit}`;
  const deed =
    attempt === 1 ? `${who} calls the service` : `${who} calls the service again, with try ${attempt}${ofLimit}`;
  const base = { ...startOf(made), who, label, message: { party: partyIds.service, label, isReply: false } };
  if (facts.account.falseBeliefs.some((lapse) => lapse.who === who && covers(lapse, made.fromSeq)))
    return { ...base, text: `${deed}, although it no longer ${lockWordsOf(facts).holds}.`, weight: 'risk' };
  return { ...base, text: `${deed}.`, tally: 'tries' };
}

function tellEnd(facts: RecordingFacts, who: string, made: RecordedTry, call: RecordedCall): Happening {
  const { outcome, attempt = 1, nextMs } = made;
  const which = attempt === 1 && call.tries.length === 1 && nextMs === undefined ? 'call' : `try ${attempt}`;
  const after = (made.isTornFrom ?? made.isAfterCalls) ? '' : ` after ${formatDuration(made.toMs - made.fromMs)}`;
  const base = { ...finishOf(made), who };
  const words = lockWordsOf(facts);
  const reply = { party: partyIds.service, isReply: true };
  if (outcome === 'ok')
    return {
      ...base,
      text: `${who}’s ${which} succeeds${after}.`,
      label: 'OK',
      message: { ...reply, label: 'OK' },
      tally: 'ok',
    };
  if (outcome === 'cancelled') {
    const reason = made.isLockLost
      ? `, because it may no longer ${words.it === 'the lead' ? 'lead' : `hold ${words.it}`}`
      : '';
    const text = `${who} cancels its ${which}${after}${reason}. The service may still carry it out.`;
    return { ...base, text, label: `cancels its ${which}`, tally: 'cancelled', reason: failureOf(made, words)?.reason };
  }
  const sequel = sequelOf(who, made, call);
  if (outcome === 'timedOut')
    return {
      ...base,
      text: `${who}’s ${which} times out${after}.${sequel}`,
      label: 'times out',
      tally: 'failed',
      reason: 'timed out',
    };
  if (outcome === 'refused') {
    const by = refuserOf(made);
    if (by === 'lock') {
      const text = `${who}’s ${which} doesn’t get ${words.it}, and never reaches the service.${sequel}`;
      return { ...base, text, label: `doesn’t get ${words.it}`, tally: 'refused' };
    }
    const text = `${who}’s ${by} refuses ${which === 'call' ? 'a call' : which}, which never reaches the service.${sequel}`;
    return { ...base, text, label: `${by} refuses ${which === 'call' ? 'a call' : which}`, tally: 'refused' };
  }
  const reason = made.error === undefined || isUnclassified(made) ? undefined : failureLabel(failureOf(made, words)!);
  const text = `${who}’s ${which} fails${after}${reason === undefined ? '' : `: ${reason}`}.${sequel}`;
  const message = { ...reply, label: reason ?? 'failed', isError: true };
  return { ...base, text, label: reason ?? 'fails', ...(!made.isAfterCalls && { message }), tally: 'failed', reason };
}

function sequelOf(who: string, made: RecordedTry, call: RecordedCall): string {
  if (made.nextMs !== undefined) return ` The next try is due in ${formatDuration(made.nextMs - made.toMs)}.`;
  const givesUp = made === call.tries.at(-1) && call.outcome !== undefined && call.outcome !== 'ok';
  return givesUp && (made.attempt ?? 1) > 1 ? ` ${who} gives up after ${counted(made.attempt!, 'tries')}.` : '';
}

const breakerNews: Readonly<Record<string, string>> = {
  closed: 'closes, and lets calls through again',
  open: 'opens, and refuses calls from here on',
  'half-open': 'is half-open, and lets trial calls through',
};

/** A breaker can open without a failure just before, which looks like a mistake. @returns a sentence with a leading space. */
function whyOpened({ event, from }: Step, input: object): string {
  if (event.type === 'trip') return ' The program has asked for that.';
  if (event.type.startsWith('xstate.after')) return ' Its trial calls have not ended in time.';
  if (!['settled', 'cancel', 'call'].includes(event.type) || textOf(fieldOf(event, 'outcome'), 'type') === 'failed')
    return '';
  const slowMs = numberOf(fieldOf(input, 'rules'), 'slowMs');
  const calls = from?.startsWith('halfOpen') ? 'trial calls' : 'recent calls';
  return ` Too many of its ${calls} have failed${slowMs === undefined ? '' : ` or taken over ${formatDuration(slowMs)}`}.`;
}

function tellBreakers(process: RecordedProcess, calls: readonly Happening[]): Happening[] {
  const who = process.name;
  return process.breakers.flatMap(({ address, states }) => {
    const name = breakerName(process, address);
    const { input } = process.machines.find((machine) => machine.address === address)!;
    let before: Happening | undefined;
    return states.flatMap((period): Happening[] => {
      const { state, entry, isTornFrom } = period;
      if (!entry || isTornFrom) return [];
      const word = breakerStatuses[state]?.text ?? state;
      const isOutcome = entry.event.type === 'settled' || entry.event.type === 'cancel';
      const outcome = isOutcome ? calls.findLast(({ seq, tally }) => seq <= entry.seq && tally !== 'tries') : undefined;
      const text = `${who}’s ${name} ${breakerNews[state] ?? `is ${word}`}.${state === 'open' ? whyOpened(entry, input) : ''}`;
      const cause = isOutcome ? outcome : state === 'half-open' ? before : undefined;
      before = { ...startOf(period), who, text, label: `${name} is ${word}`, weight: 'change', cause };
      return [before];
    });
  });
}
