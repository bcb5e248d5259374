import { dayMs, formatTimeOfDay } from '../../../text/duration.ts';
import { counters } from '../parse/events.ts';
import { isNumber, formatTime, type Token } from '../parse/tokens.ts';
import { twinsOf, verbEdits } from './declarations.ts';
import { accept, draftOf, offer, replace, type TextDraft, type Splice } from './draft.ts';
import { spanAt, type Phrase, type SentenceOutline } from './outline.ts';

/** @param ranges each is a step, and the value up to which it is used. */
function scale(...ranges: (readonly [step: number, upTo: number])[]): number[] {
  const values = [0];
  for (const [step, upTo] of ranges) while (values.at(-1)! < upTo) values.push(values.at(-1)! + step);
  return values;
}

const scales: Partial<Record<Token['kind'], readonly number[]>> = {
  time: scale(
    [1, 10],
    [10, 100],
    [100, 1000],
    [500, 5000],
    [1000, 30_000],
    [5000, 60_000],
    [10_000, 120_000],
    [60_000, 600_000],
    [600_000, 3_600_000],
  ),
  number: scale([1, 30], [5, 100], [10, 200], [50, 1000], [500, 10_000], [10_000, 100_000]),
  share: scale([1, 10], [5, 100]),
};

/**
 * Moves the number at an offset along a scale of round values. It starts at the same offset afterwards, unless an earlier line has to
 * change with it.
 *
 * @returns the same text if there is no valid value in that direction.
 */
export function stepNumber(text: string, offset: number, steps: number): string {
  const draft = draftOf(text);
  const sentence = spanAt(draft.sentences, offset);
  const phrase = sentence && spanAt(sentence.phrases, offset);
  const token = phrase && spanAt(phrase.tokens.filter(isNumber), offset);
  const count = Math.abs(Math.round(steps));
  if (!token || !count) return text;
  const all = scales[token.kind] ?? secondsAround(token.value, count + 1);
  const ahead =
    steps > 0 ? all.filter((value) => value > token.value) : all.filter((value) => value < token.value).reverse();
  // One value further bridges a gap, as from 3 to 5 servers. A wrong number may be far from the valid ones.
  const further = ahead.slice(count, draft.wrongLines.length > 0 ? undefined : count + 1);
  for (const value of [...ahead.slice(0, count).reverse(), ...further]) {
    const next = withValue(draft, sentence, phrase, token, value);
    if (next !== undefined) return next;
  }
  return text;
}

/** The scale of a time of day. */
const secondsAround = (ms: number, reach: number): number[] =>
  Array.from({ length: 2 * reach + 1 }, (_, at) => 1000 * (Math.round(ms / 1000) + at - reach));

function withValue(
  draft: TextDraft,
  sentence: SentenceOutline,
  phrase: Phrase,
  token: Token,
  value: number,
): string | undefined {
  const nth = phrase.tokens.filter(isNumber).indexOf(token);
  if (phrase.role === 'setting' && phrase.tokens[0]!.text === 'session' && nth === 0)
    return withSessionTimeout(draft, phrase, value);
  const verbs = phrase.role === 'subject' ? verbEdits(draft.text, sentence, value) : [];
  const edits = [...numberEdits(phrase, nth, value), ...verbs];
  const alone = accept(draft, { label: '', edits });
  if (alone || phrase.role !== 'action') return alone?.text;
  const others = twinsOf(draft, phrase).flatMap(({ twin }) => numberEdits(twin, nth, value));
  return others.length > 0 ? accept(draft, { label: '', edits: [...edits, ...others] })?.text : undefined;
}

/** Beyond what the servers grant, their bound is written out and moves along. */
function withSessionTimeout(draft: TextDraft, phrase: Phrase, ms: number): string | undefined {
  const [timeout, bound] = phrase.tokens.filter(isNumber) as [Token, Token?];
  const [time, rest] = [formatTime(ms), { from: timeout.from, to: phrase.to }];
  const edits = [
    replace(bound?.value === timeout.value ? rest : timeout, time),
    ...['max', 'min'].map((end) => replace(rest, `${time} with ${end}SessionTimeout ${time}`)),
  ];
  return offer(
    draft,
    edits.map((edit) => ({ label: '', edits: [edit] })),
  )[0]?.text;
}

function numberEdits(phrase: Phrase, nth: number, value: number): Splice[] {
  const token = phrase.tokens.filter(isNumber)[nth];
  if (!token) return [];
  if (token.kind === 'clock') return [replace(token, formatTimeOfDay(dayMs + value))];
  if (token.kind !== 'number') return [replace(token, token.kind === 'time' ? formatTime(value) : `${value} %`)];
  return [replace(token, String(value)), ...agreement(phrase, token, value === 1)];
}

/** Makes the words after a count singular or plural. */
function agreement({ role, tokens }: Phrase, count: Token, isOne: boolean): Splice[] {
  const rest = tokens.slice(tokens.indexOf(count) + 1);
  const [next] = rest;
  if (!next || next.isQuoted || ['of', 'from'].includes(next.text)) return [];
  const words = rest.map(({ text }) => text).join(' ');
  const counter = role === 'claim' && counters.find(({ singular, plural }) => words === singular || words === plural);
  if (counter) return [replace({ from: next.from, to: rest.at(-1)!.to }, isOne ? counter.singular : counter.plural)];
  if (next.text === 'is' || next.text === 'are') return [replace(next, isOne ? 'is' : 'are')];
  const stem = (role === 'subject' ? (next.spelling ?? next.text) : next.text).replace(/(?<=sh)es$|s$/, '');
  if (role === 'claim' && stem !== 'time')
    return /^(never|always|has|have)$/.test(next.text)
      ? []
      : [replace(next, isOne ? stem.replace(/sh$/, 'she') + 's' : stem)];
  // From the end of the count, since `twice` is both the count and its noun.
  return [replace({ from: count.to, to: next.to }, ` ${stem}${isOne ? '' : 's'}`)];
}
