/** Turns the sentences of the fault catalogue into forms for the parser. */
import {
  allFaultKinds,
  expandFault,
  faultKinds,
  serverNames,
  type Fault,
  type FaultKind,
  type SentenceForm,
} from '../../../simulator/scenario/faults.ts';
import { form, matchAny, type Form } from './form.ts';
import type { Token } from './tokens.ts';

/** Targets that only a run can resolve: the client that caused a fault's event, and the one that waits for its lock. */
export const roles = { actor: 'them', next: 'the next in line' } as const;

/** Joins the words of `the next in line` into one name. */
export function withRoleTokens(tokens: readonly Token[]): readonly Token[] {
  const at = tokens.findIndex((_, from) => textsOf(tokens.slice(from, from + 4)) === roles.next);
  return at < 0 ? tokens : tokens.toSpliced(at, 4, { ...tokens[at]!, text: roles.next, to: tokens[at + 3]!.to });
}

const textsOf = (tokens: readonly Token[]): string => tokens.map(({ text }) => text).join(' ');

/** A parsed fault, without its trigger. */
export interface FaultSentence {
  type: FaultKind;
  /** `server` if the sentence names none. For a message, its sender and its receiver. */
  targets: readonly string[];
  forMs?: number;
  /** How far a clock jumps, for example. */
  byMs?: number;
  /** Which message, if not the next. */
  nth?: number;
}

function faultForm(type: FaultKind, sentence: SentenceForm): Form<FaultSentence> {
  const { pattern, example, sign = 1 } = sentence;
  const slots = pattern.match(/(?:for |by )?\{\w+\}/g) ?? [];
  return form(pattern, example, (values) => {
    const fault: FaultSentence = { type, targets: ['server'] };
    for (const [index, { text, value, names }] of values.entries()) {
      if (slots[index]!.endsWith(' {time}')) fault.forMs = value;
      else if (slots[index] === '{time}') fault.byMs = sign * value;
      else if (slots[index] === '{count}') fault.nth = value;
      else if (slots[index - 1] === '{thing}') fault.targets = [...fault.targets, text];
      else fault.targets = slots[index] === '{who}' ? names : [text];
    }
    return fault;
  });
}

export const faultForms: readonly Form<FaultSentence>[] = allFaultKinds.flatMap((type) =>
  (faultKinds[type].sentences ?? []).map((sentence) => faultForm(type, sentence)),
);

/** @returns undefined if the tokens are not a fault. */
export function parseFaultSentence(tokens: readonly Token[]): FaultSentence | undefined {
  return matchAny(faultForms, tokens);
}

/** @returns the `Fault`s that a sentence of a text becomes on ZooKeeper, where the last server wins the first election. */
export function faultsOf(sentence: FaultSentence, atMs: number, servers: number): Fault[] {
  // A fault begins just after its trigger, except that a message which is sent at that instant can be lost.
  const fromMs = sentence.type === 'loseReply' || sentence.type === 'loseRequest' ? atMs : atMs + 0.001;
  return expandFault(sentence, fromMs, serverNames(servers));
}
