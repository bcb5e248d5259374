import { formatList } from '../../text/sentence.ts';
import { rewriteFault } from './rewrite/faults.ts';
import { time, type ScriptContext } from './rewrite/context.ts';
import { faultKinds } from '../../scenario/faults.ts';
import { parseFaultSentence, type FaultSentence } from '../parse/faults.ts';
import type { UncheckedDiagnostic } from './check-suggestion.ts';
import { formatTime, tokenize } from '../parse/tokens.ts';

const waits = new RegExp(`^(?:then |and )*(?:wait|sleep)s?(?: for)? (${time})$`, 'i');
const ends = new RegExp(
  `^(?:(?:at )?(${time}):? )?(?:then |and )*(?:(?:re)?start|resume|unpause|unfreeze|continue|wake|heal|reconnect|restore|bring)s?(?: up)? (?:the )?([\\w-]+)(?: up)?(?: again| back)?(?: at (${time}))?$`,
  'i',
);

/** `20 s: ana comes back` */
const isBack =
  /(?<=^|: |\ds | s )(?:the )?([\w-]+) (?:comes back|is back|recovers|restarts|returns|wakes up)(?=$| at )/i;

/** `kubernetes restarts it after 5 s` */
const returns = new RegExp(
  `^(?:then |and )*(?:(?:kubernetes|k8s|systemd|docker|the [\\w-]+|it|she|he) )?(?:is |comes? |gets? )?(?:(?:re)?start(?:s|ed)?|back|up|resumes?|wakes?|recovers?)(?: it| him| her)?(?: up)?(?: again)? (?:after|in|within) (${time})$`,
  'i',
);

interface FaultStep {
  line: number;
  atMs: number;
  fault: FaultSentence;
}

/** Turns a sequence of commands (`kill ana`, `wait 10 s`, `start ana again`) into faults with a start and a duration. */
export function mergeSteps(lines: readonly string[], context: ScriptContext): UncheckedDiagnostic | undefined {
  const merged = [...lines];
  const [faults, reasons, waited]: [FaultStep[], string[], string[]] = [[], [], []];
  let atMs = 0;
  let first: number | undefined;
  for (const [line, text] of lines.entries()) {
    const [, pause] = waits.exec(text) ?? [];
    const [, before, who = '', after = before] = ends.exec(text.replace(isBack, 'start $1')) ?? [];
    const [, lasts] = returns.exec(text) ?? [];
    const open = faults.findLast(
      ({ fault }) => fault.forMs === undefined && (lasts !== undefined || fault.targets.includes(who.toLowerCase())),
    );
    // Without a time, the fault would come before the participants have started.
    const step = open ? undefined : faultIn(text, atMs || 2000, context);
    if (step) {
      if (waited.length > 1 && step.atMs === atMs)
        reasons.push(`After ${formatList(waited)} it is ${formatTime(atMs)}`);
      faults.push({ line, ...step });
      atMs = step.atMs;
    }
    if (pause === undefined && !open) continue;
    first ??= line;
    merged[line] = '';
    if (pause !== undefined) {
      atMs += msOf(pause);
      waited.push(pause);
    }
    if (!open) continue;
    if (lasts !== undefined) atMs = open.atMs + msOf(lasts);
    else if (after !== undefined) {
      atMs = msOf(after);
      reasons.push(`From ${formatTime(open.atMs)} to ${formatTime(atMs)} is ${formatTime(atMs - open.atMs)}`);
    }
    if (atMs <= open.atMs) return undefined;
    open.fault = { ...open.fault, forMs: atMs - open.atMs };
  }
  if (first === undefined || faults.length === 0) return undefined;
  for (const { line, atMs: fromMs, fault } of faults) {
    const lasts = fault.forMs === undefined ? '' : ` for ${formatTime(fault.forMs)}`;
    merged[line] = `${formatTime(fromMs)}: ${faultKinds[fault.type].name} ${formatList(fault.targets)}${lasts}`;
  }
  return {
    line: first + 1,
    code: 'syntax',
    message: 'Write each fault with its start and its duration',
    suggestion: merged.filter((text) => text !== '').join('\n'),
    replacesText: true,
    reasons,
  };
}

const msOf = (text: string) => tokenize(text)[0]!.value;

/** A fault without a time of its own starts at `nowMs`. */
function faultIn(text: string, nowMs: number, context: ScriptContext): Omit<FaultStep, 'line'> | undefined {
  const rewritten = rewriteFault(text, context)?.text ?? text;
  const tokens = tokenize(rewritten);
  const colon = tokens.findIndex((token) => token.text === ':');
  const fault = parseFaultSentence(tokens.slice(colon + 1));
  if (!fault || !['pause', 'kill', 'partition', 'disconnect'].includes(fault.type)) return undefined;
  const times = tokenize(text).filter(({ kind }) => kind === 'time');
  const isExample = fault.forMs !== undefined && !times.some(({ value }) => value === fault.forMs);
  const { forMs, ...open } = fault;
  const start = tokens[0]!;
  const isTimed = colon === 1 && times.some(({ value }) => value === start.value);
  return { atMs: isTimed ? start.value : nowMs, fault: isExample || forMs === undefined ? open : fault };
}
