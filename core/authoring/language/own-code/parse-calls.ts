/** Reads a text for a run of somebody's own code, and refuses what only that code can decide. */
import type { OwnCode } from '../../../trace/record.ts';
import { calleeOf, findInAny, isBreaker, participantsOf, topicOf } from '../build/participants.ts';
import type { Setup } from '../build/setup.ts';
import { validate } from '../build/validate.ts';
import { needsBreaker } from '../judge/untested.ts';
import { objectOf, type Action } from '../parse/actions.ts';
import type { Diagnostic } from '../parse/diagnostic.ts';
import { parseText } from '../parse/parse-text.ts';
import type { Script } from '../parse/script.ts';
import { typedName } from '../parse/spellings.ts';
import { diagnose } from '../suggest/diagnose.ts';
import { relaySetup } from './relay-setup.ts';

type Problem = Pick<Diagnostic, 'line' | 'message'> & Partial<Pick<Diagnostic, 'code'>>;

export class CallsTextError extends Error {
  readonly line: number;
  readonly reason: string;
  readonly code: Problem['code'];

  constructor({ line, message, code }: Problem) {
    super(`line ${line} of the scenario: ${message}`);
    this.line = line;
    this.reason = message;
    this.code = code;
  }
}

/** @param offsetMs see `Settings`. It replaces the text's time of day. @throws {CallsTextError} */
export function parseCalls(text: string, ownCode: OwnCode, offsetMs?: number): { script: Script; setup: Setup } {
  const { script, diagnostics: unparsed } = parseText(text);
  const [problem] =
    unparsed.length > 0 ? diagnose(text).map((found) => withAdvice(found, unparsed, text)) : refusals(script, ownCode);
  if (problem) throw new CallsTextError(problem);
  if (offsetMs !== undefined) script.settings = { ...script.settings, clockMs: undefined, offsetMs };
  const { setup, diagnostics } = validate({ ...script, isOwnCode: true }, (all) => relaySetup(all, ownCode));
  if (diagnostics[0]) throw new CallsTextError(diagnostics[0]);
  return { script, setup: setup! };
}

const observable =
  'Only requests and results can be seen, so write something like “expect at most 10 calls”, “expect no failed call” or “expect 1 charge”';

const errorSentences =
  'For errors, write “fails the next 2 calls with 500”, “fails the next call with 429 and Retry-After 2 s”, “fails 100 % of calls for 5 s” (503) or “allows 1 call a second” (429)';

/** @param unparsed the parser's own diagnostics, whose codes tell an expectation from other lines. */
function withAdvice(
  { line, message, headline = message, suggestion }: Diagnostic,
  unparsed: readonly Diagnostic[],
  text: string,
): Problem {
  if (/^(?!.*expect).*\b(?:fails|[45]\d\d(?! (?:m?s|sec\w*|call\w*|times)\b))\b/.test(text.split('\n')[line - 1] ?? ''))
    return { line, message: `${headline}. ${errorSentences}` };
  if (suggestion && !suggestion.includes('\n')) return { line, message: `${headline}. Try “${suggestion.trim()}”` };
  const code = unparsed.find((found) => found.line === line)?.code;
  return { line, message: code === 'uncheckable' || code === 'unknown-name' ? `${headline}. ${observable}` : message };
}

const decisions = Object.entries<Action['does'][]>({
  'how often to try': ['try', 'budget'],
  'when to give up': ['giveUp'],
  'how long to wait': ['wait', 'backOff', 'jitter', 'retryAfter'],
  'how to limit its calls': ['cap', 'pace', 'take'],
  'whether to send an Idempotency-Key header': ['useKey'],
});

function* refusals(script: Script, { onDemand }: OwnCode): Generator<Problem> {
  const { clients, resources, names } = participantsOf(script);
  const first = clients[0]?.actions.find(({ does }) => does === 'call' || does === 'pay');
  if (!first) {
    const message = 'Say whom your code calls, as in “app calls the model” or “shop pays the bank”';
    yield { line: clients[0]?.line ?? 1, message };
    return;
  }
  const [caller, service] = [typedName(names[0]!, script), typedName(objectOf(first)!, script)];
  const plain = `${caller} ${topicOf(clients[0]!)}s ${service}`;
  for (const { line, actions } of script.declarations) {
    const [decision] = decisions.find(([, verbs]) => actions.some(({ does }) => verbs.includes(does))) ?? [];
    if (first.does === 'pay' && actions.some(({ does }) => does === 'serve'))
      yield { line, message: `A bank has no capacity here. ${errorSentences}` };
    if (actions.some((action) => action.does === 'pay' && action.target !== objectOf(first)))
      yield { line, message: `Your code calls one service, here ${service}` };
    if (decision) yield { line, message: `Your code decides ${decision}, so leave that out, as in “${plain}”` };
  }
  for (const { line } of resources.filter(isBreaker))
    yield { line, message: 'The breaker belongs in your code, so leave this line out' };
  for (const { line } of clients.filter(({ name }) => clients.some((other) => calleeOf(other) === name)))
    yield { line, message: `Your code calls one service, not a chain: keep only “${plain}”` };
  for (const { line, when, fault } of script.faults) {
    if (['kill', 'pause', 'hang'].includes(fault.type) && fault.targets.some((who) => names.includes(who)))
      yield { line, message: `Your code can’t be paused or killed, but its service can: “pause ${service} for 5 s”` };
    if (fault.type === 'kill' && first.does === 'pay' && findInAny(resources, 'failNext'))
      yield {
        line,
        message: 'A bank that restarts loses count of its failures, so write “fails 100 % of calls for 5 s” instead',
      };
    if (onDemand && 'after' in when)
      yield { line, message: `Here a fault can’t wait for an event; give it a time: “2 s: pause ${service} for 5 s”` };
  }
  for (const { line } of script.expects.filter(({ claim }) => needsBreaker(claim)))
    yield { line, message: `The breaker is inside your code. ${observable}` };
}
