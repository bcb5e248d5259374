import type { TextAnswer } from './answer.ts';

/** The sentence under the text, and its button. */
export interface StatusLine {
  is: 'true' | 'untrue' | 'open' | 'mistaken' | 'empty';
  /** `True.`, `Not quite.` and the like, before the rest. */
  lead?: string;
  says: string;
  offer?: { label: string; text: string };
  /** For a pasted story: the sentences offered in its place. */
  sentences?: string;
  /** The text, if all goes well in its run: one may ask what would break it. */
  well?: string;
  /** Leads to every start and length of its fault. */
  map?: { label: string; text: string };
}

/** @returns undefined for a text without mistakes that hasn’t run yet. */
export function sayingOf({
  text,
  diagnostics,
  meant,
  verdict,
  cure,
  mapLink,
}: Omit<TextAnswer, 'judged' | 'vain'>): StatusLine | undefined {
  if (text.trim() === '') return { is: 'empty', says: 'Write who does what, or start with an example.' };
  const [first, ...others] = diagnostics;
  // What the corrections leave out, add or had to reckon.
  const notes = diagnostics.flatMap(({ notes = [] }) => notes.map((note) => ` ${note}.`)).join('');
  if (first?.replacesText && meant !== undefined) {
    const offer = { label: 'Use these sentences', text: meant };
    return { is: 'mistaken', says: `Was it like this?${notes}`, offer, sentences: meant };
  }
  const label = others.length > 0 ? 'Accept all corrections' : 'Accept the correction';
  if (first && !verdict) {
    const where = text.trim().includes('\n') ? `Line ${first.line}: ` : '';
    return {
      is: 'mistaken',
      says: meant === undefined ? `${where}${first.message}.` : `Did you mean this?${notes}`,
      ...(meant !== undefined && { offer: { label, text: meant } }),
    };
  }
  if (!verdict) return undefined;
  const [, lead, says = verdict.says] = (verdict.is !== 'open' && /^([\w ]+\.) (.*)$/s.exec(verdict.says)) || [];
  // Something expected isn’t understood, which its line says: the rest is what happens, and no answer.
  if (first) return { is: 'open', says, ...(meant !== undefined && { offer: { label, text: meant } }) };
  const offer =
    verdict.offer === undefined
      ? cure
      : { label: `Add “${verdict.offer}”`, text: `${text.trimEnd()}\n${verdict.offer}` };
  return {
    is: verdict.is,
    says,
    ...(lead !== undefined && { lead }),
    ...(offer && { offer }),
    ...(verdict.isWell && { well: text }),
    ...(mapLink !== undefined && { map: { label: mapLink, text } }),
  };
}
