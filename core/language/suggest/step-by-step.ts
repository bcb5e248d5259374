import { formatList } from '../../text/sentence.ts';
import { faultInOurWords } from './rewrite/faults.ts';
import { time, type ScriptContext } from './rewrite/context.ts';
import { faultKinds } from '../../scenario/faults.ts';
import { parseFaultSentence, type FaultSentence } from '../parse/faults.ts';
import type { Diagnostic } from '../parse/script.ts';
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

interface Fault {
  line: number;
  atMs: number;
  strike: FaultSentence;
}

/** False if `stepByStep` can find nothing. Needs no scene. */
export function mayHaveSteps(lines: readonly string[]): boolean {
  return lines.some((text) => waits.test(text) || ends.test(text.replace(isBack, 'start $1')) || returns.test(text));
}

/**
 * Somebody has written what to do one after the other: `kill ana`, `wait 10 s`, `start ana again`.
 *
 * @returns the text with faults that say when they begin and how long they last.
 */
export function stepByStep(lines: readonly string[], scene: ScriptContext): Diagnostic | undefined {
  const now = [...lines];
  const [faults, also, waited]: [Fault[], string[], string[]] = [[], [], []];
  let atMs = 0;
  let first: number | undefined;
  for (const [line, text] of lines.entries()) {
    const [, pause] = waits.exec(text) ?? [];
    const [, before, who = '', after = before] = ends.exec(text.replace(isBack, 'start $1')) ?? [];
    const [, lasts] = returns.exec(text) ?? [];
    const open = faults.findLast(
      ({ strike }) => strike.forMs === undefined && (lasts !== undefined || strike.targets.includes(who.toLowerCase())),
    );
    // Without a time, it would strike before anybody has begun.
    const fault = open ? undefined : faultIn(text, atMs || 2000, scene);
    if (fault) {
      if (waited.length > 1 && fault.atMs === atMs) also.push(`After ${formatList(waited)} it is ${formatTime(atMs)}`);
      faults.push({ line, ...fault });
      atMs = fault.atMs;
    }
    if (pause === undefined && !open) continue;
    first ??= line;
    now[line] = '';
    if (pause !== undefined) {
      atMs += msOf(pause);
      waited.push(pause);
    }
    if (!open) continue;
    if (lasts !== undefined) atMs = open.atMs + msOf(lasts);
    else if (after !== undefined) {
      atMs = msOf(after);
      also.push(`From ${formatTime(open.atMs)} to ${formatTime(atMs)} is ${formatTime(atMs - open.atMs)}`);
    }
    if (atMs <= open.atMs) return undefined;
    open.strike = { ...open.strike, forMs: atMs - open.atMs };
  }
  if (first === undefined || faults.length === 0) return undefined;
  for (const { line, atMs: fromMs, strike } of faults) {
    const lasts = strike.forMs === undefined ? '' : ` for ${formatTime(strike.forMs)}`;
    now[line] = `${formatTime(fromMs)}: ${faultKinds[strike.type].name} ${formatList(strike.targets)}${lasts}`;
  }
  return {
    line: first + 1,
    message: 'A fault says when it begins and how long it lasts',
    suggestion: now.filter((text) => text !== '').join('\n'),
    replacesText: true,
    also,
  };
}

const msOf = (text: string) => tokenize(text)[0]!.value;

/** @returns what a line breaks, and when: unless it says so, after all that was waited for. */
function faultIn(text: string, nowMs: number, scene: ScriptContext): Omit<Fault, 'line'> | undefined {
  const said = faultInOurWords(text, scene)?.text ?? text;
  const tokens = tokenize(said);
  const colon = tokens.findIndex((token) => token.text === ':');
  const strike = parseFaultSentence(tokens.slice(colon + 1));
  if (!strike || !['pause', 'kill', 'partition', 'disconnect'].includes(strike.type)) return undefined;
  const times = tokenize(text).filter(({ kind }) => kind === 'time');
  const isExample = strike.forMs !== undefined && !times.some(({ value }) => value === strike.forMs);
  const { forMs, ...open } = strike;
  const start = tokens[0]!;
  const isTimed = colon === 1 && times.some(({ value }) => value === start.value);
  return { atMs: isTimed ? start.value : nowMs, strike: isExample || forMs === undefined ? open : strike };
}
