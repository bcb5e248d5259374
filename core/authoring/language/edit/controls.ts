import { isNumber } from '../parse/tokens.ts';
import { actionForms, objectOf, type Action } from '../parse/actions.ts';
import { matchAny } from '../parse/form.ts';
import { outlineOf, subjectsOf, withRole, type Phrase } from './outline.ts';
import type { Control } from './types.ts';

export const groupNames = ['somebody', 'nobody', 'everybody'];

/** @returns what can be pressed. Nothing is validated, so this is cheap enough for every keystroke. */
export function controlsIn(text: string): Control[] {
  const sentences = outlineOf(text);
  const objects = sentences.flatMap((sentence) => withRole(sentence, 'action').map(actionIn).map(objectOf));
  const names = new Set([...sentences.flatMap(subjectsOf), ...objects, ...groupNames]);
  return sentences.flatMap(({ phrases }) => phrases.flatMap((phrase) => controlsOf(phrase, names)));
}

export const actionIn = ({ tokens }: Pick<Phrase, 'tokens'>): Action | undefined => matchAny(actionForms, tokens);

/** Each number and name is a control, and so is each run of words between them. */
function controlsOf({ role, tokens }: Phrase, names: ReadonlySet<string | undefined>): Control[] {
  const ownKind = role === 'subject' ? 'name' : role === 'bound' ? 'trigger' : role;
  const isName = (word = '') => role !== 'service' && (names.has(word) || /^server(-\d)?$/.test(word));
  const controls: Control[] = [];
  for (const [at, token] of tokens.entries()) {
    const { from, to, text } = token;
    if (from === to) continue;
    const kind = isNumber(token) ? 'number' : isName(text === 'the' ? tokens[at + 1]?.text : text) ? 'name' : ownKind;
    const last = controls.at(-1);
    if (last?.kind === kind && kind !== 'number' && from - last.to <= 2) last.to = to;
    else controls.push({ from, to, kind });
  }
  return controls;
}
