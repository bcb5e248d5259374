/** Turns the sentences of the fault catalogue into forms for the parser, and back into text. */
import {
  allFaultKinds,
  expandFault,
  faultKinds,
  serverNames,
  type Fault,
  type FaultKind,
  type SentenceForm,
} from '../../scenario/faults.ts';
import { form, matchForm, type Form } from './form.ts';
import type { Token } from './tokens.ts';

/** A parsed fault, without its trigger. */
export interface FaultSentence {
  type: FaultKind;
  /** `server` if the sentence names none. */
  targets: readonly string[];
  forMs?: number;
  /** How far a clock jumps, for example. */
  byMs?: number;
}

function faultForm(type: FaultKind, sentence: SentenceForm): Form<FaultSentence> {
  const { pattern, example, synonyms = '', sign = 1 } = sentence;
  const slots = pattern.match(/(?:for )?\{\w+\}/g) ?? [];
  return form(pattern, example, synonyms, (values) => {
    const fault: FaultSentence = { type, targets: ['server'] };
    for (const [index, { text, value, names }] of values.entries()) {
      if (slots[index] === 'for {time}') fault.forMs = value;
      else if (slots[index] === '{time}') fault.byMs = sign * value;
      else fault.targets = slots[index] === '{who}' ? names : [text];
    }
    return fault;
  });
}

const formsWhere = (isWanted: (sentence: SentenceForm) => boolean) =>
  allFaultKinds.flatMap((type) =>
    (faultKinds[type].sentences ?? []).filter(isWanted).map((sentence) => faultForm(type, sentence)),
  );

export const strikeForms: readonly Form<FaultSentence>[] = formsWhere(() => true);

/** The forms that are suggested for a line that doesn't parse. */
export const commonStrikeForms: readonly Form<FaultSentence>[] = formsWhere(({ synonyms }) => synonyms !== undefined);

/** @returns undefined if the tokens are not a fault. */
export function parseFaultSentence(tokens: readonly Token[]): FaultSentence | undefined {
  return strikeForms.map((form) => matchForm(form, tokens)?.said).find(Boolean);
}

/** @returns `2 s: pause ana for 6 s`, which parses to the same fault. */
export function formatFaultSentence({ type, targets, forMs, byMs = 0 }: FaultSentence, atMs: number): string {
  const { pattern } = faultKinds[type].sentences!.find(
    ({ pattern, sign = 1 }) => pattern.includes('for {time}') === (forMs !== undefined) && sign * byMs >= 0,
  )!;
  const sentence = pattern
    .replace('for {time}', `for ${forMs! / 1000} s`)
    .replace('{time}', `${Math.abs(byMs) / 1000} s`)
    .replace(/\{\w+\}/, () => targets.join(' and '));
  return `${atMs / 1000} s: ${sentence}`;
}

/** @returns the `Fault`s that a sentence of a text becomes on ZooKeeper, where the last server wins the first election. */
export function faultsOf(sentence: FaultSentence, atMs: number, servers: number): Fault[] {
  // A fault begins just after its trigger, except that a message which is sent at that instant can be lost.
  const fromMs = sentence.type === 'loseReply' || sentence.type === 'loseRequest' ? atMs : atMs + 0.001;
  return expandFault(sentence, fromMs, serverNames(servers));
}
