import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import { aftermathMs, limits } from '../parse/limits.ts';
import { callPlanOf, costOfCall } from './call-plan.ts';
import {
  callGapMs,
  findAction,
  findInAny,
  firstCallers,
  isOverload,
  triesInRun,
  type Participants,
} from './participants.ts';

/** Refuses calls that would use up their limit before the text's last change. Suggests the highest rate that lasts for a whole run. */
export function checkCallRate(participants: Participants): Diagnostic[] {
  const callers = participants.clients.filter(({ actions }) => findAction(actions, 'call'));
  if (callers.length === 0) return [];
  const cost = costOfCall({ ...participants, clients: callers });
  const firsts = firstCallers(callers).length;
  const { line, text = '' } = callers.find(({ actions }) => findAction(actions, 'call')?.everyMs) ?? callers[0]!;
  // Several callers of a plain service need no actors for their tries, so only those that happen cost anything.
  const isPlain = firsts > 1 && !isOverload(participants) && cost.tries <= limits.tries;
  const tries = firsts * (isPlain ? Math.max(...callers.map(({ actions }) => triesInRun(actions))) : cost.tries);
  if (tries > limits.tries)
    return [diagnosticAt(line, 'limit', `That’s up to ${tries} calls with retries; the limit is ${limits.tries}`)];
  const plan = callPlanOf({ ...participants, clients: callers });
  if (!plan || plan.longestMs >= Math.min(plan.lastMs + aftermathMs, limits.runMs - aftermathMs)) return [];
  const forMs = Math.min(plan.wantedMs, limits.runMs);
  const started =
    (firstCallers(callers).filter((caller) => callGapMs(caller, participants.resources)).length * forMs) / plan.gapMs;
  const [calls, withRetries] = [started * cost.calls, started * cost.tries];
  const total =
    calls > limits.calls
      ? `${Math.round(calls)} calls in ${forMs / 1000} s; the limit is ${limits.calls}`
      : `up to ${Math.round(withRetries)} calls in ${forMs / 1000} s with retries; the limit is ${limits.tries}`;
  const [rate] = /\b(?:\d+(?:\.\d+)? times (?:a|per) (?:second|minute)|every \d\S* ?m?s)\b/i.exec(text) ?? [];
  const perSecond = Math.floor(1000 / plan.gapMs / Math.max(calls / limits.calls, withRetries / limits.tries));
  if (rate === undefined || perSecond < 1) return [diagnosticAt(line, 'limit', `That’s ${total}`)];
  const slower = `${perSecond} times a second`;
  const isLimited = findInAny(participants.resources, 'serve') ?? findInAny(participants.resources, 'allow');
  const message = `Calling ${rate} makes ${total}. It runs with ${slower}${isLimited ? '; divide the service’s limit by the same factor' : ''}`;
  return [diagnosticAt(line, 'limit', message)];
}
