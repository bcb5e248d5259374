import { markOf } from '../../../core/text/verdict.ts';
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
  /** The text, if its run isn't broken yet. The reader can then ask what would break it. */
  breakable?: string;
  /** A link to the map of all starts and durations of the text's fault. */
  map?: { label: string; text: string };
}

const looks = { '✓': 'true', '!': 'warning', '✗': 'untrue', '?': 'untested' } as const;

/** @returns undefined for a valid text that hasn’t run yet. */
export function statusLineOf(answer: Omit<TextAnswer, 'judged' | 'untested'>): StatusLine | undefined {
  const { text, diagnostics, corrected, headline, isBreakable, fix, mapLink } = answer;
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
  if (first && !headline) {
    const where = text.trim().includes('\n') ? `Line ${first.line}: ` : '';
    if (accept) return { is: 'mistaken', message: 'Did you mean this?', notes, ...accept };
    return { is: 'mistaken', message: `${where}${first.headline ?? first.message}.`, notes: first.notes };
  }
  if (!headline) return undefined;
  const { verdict, lead, offer, detail: message = headline.says } = headline;
  // An `expect` line has a diagnostic, shown at that line. This says what happens, without a true or false.
  if (first) return { is: 'open', message, ...accept };
  const action = offer === undefined ? fix : { label: `Add “${offer}”`, text: `${text.trimEnd()}\n${offer}` };
  return {
    // An illustration has a lead only if its fault missed.
    is: verdict ? looks[markOf(verdict)] : lead === undefined ? 'open' : 'untested',
    message,
    ...(verdict?.status === 'unknown' && { notes: [verdict.gaps[0].advice.replace(/\.$/, '')] }),
    ...(lead !== undefined && { lead }),
    ...(action && { action }),
    ...(isBreakable && { breakable: text }),
    ...(mapLink !== undefined && { map: { label: mapLink, text } }),
  };
}
