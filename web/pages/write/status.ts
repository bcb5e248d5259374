import type { TextAnswer } from './first-answer.ts';
import type { Fix } from './fix.ts';

/** The sentence under the text, and its button. */
export interface StatusLine {
  is: 'true' | 'warning' | 'untrue' | 'untested' | 'open' | 'mistaken' | 'empty';
  /** `True.`, `Not quite.` and the like, before the rest. */
  lead?: string;
  message: string;
  /** Listed under the message. */
  notes?: readonly string[];
  action?: Fix;
  /** The sentences suggested in place of a pasted configuration. */
  sentences?: string;
  /** The text, if nothing goes wrong in its run. The reader can then ask what would break it. */
  breakable?: string;
  /** A link to the map of all starts and durations of the text's fault. */
  map?: { label: string; text: string };
}

/** @returns undefined for a valid text that hasn’t run yet. */
export function statusLineOf(answer: Omit<TextAnswer, 'judged' | 'untested'>): StatusLine | undefined {
  const { text, diagnostics, corrected, verdict, fix, mapLink } = answer;
  if (text.trim() === '') return { is: 'empty', message: 'Write who does what, or start with an example.' };
  const [first, ...others] = diagnostics;
  const notes = [...new Set(diagnostics.flatMap(({ notes = [] }) => notes))].filter(
    (note) => !corrected?.includes(note),
  );
  if (first?.replacesText && corrected !== undefined) {
    const action = { label: 'Use these sentences', text: corrected };
    return { is: 'mistaken', message: 'Was it like this?', notes, action, sentences: corrected };
  }
  const label = others.length > 0 ? 'Accept all corrections' : 'Accept the correction';
  const accept = corrected !== undefined && { action: { label, text: corrected } };
  if (first && !verdict) {
    const where = text.trim().includes('\n') ? `Line ${first.line}: ` : '';
    if (accept) return { is: 'mistaken', message: 'Did you mean this?', notes, ...accept };
    return { is: 'mistaken', message: `${where}${first.headline ?? first.message}.`, notes: first.notes };
  }
  if (!verdict) return undefined;
  const { lead, detail: message = verdict.says } = verdict;
  // An `expect` line has a diagnostic, shown at that line. This says what happens, without a true or false.
  if (first) return { is: 'open', message, ...accept };
  const action =
    verdict.offer === undefined
      ? fix
      : { label: `Add “${verdict.offer}”`, text: `${text.trimEnd()}\n${verdict.offer}` };
  return {
    is: verdict.hasWarning ? 'warning' : verdict.is,
    message,
    ...(lead !== undefined && { lead }),
    ...(action && { action }),
    ...(verdict.isWell && { breakable: text }),
    ...(mapLink !== undefined && { map: { label: mapLink, text } }),
  };
}
