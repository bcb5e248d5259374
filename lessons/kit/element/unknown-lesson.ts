import { didYouMean } from '../../../core/text/did-you-mean.ts';

/** The message for an element with no text and no known lesson. The export of `embed/unknown.js`. */
export function unknownLesson(id: string, known: readonly string[]): string {
  if (id === '') return 'nothing to draw: name a lesson, such as lesson="two-holders", or put sentences inside';
  const meant = didYouMean(id, known);
  return `there is no lesson "${id}"; ${meant === undefined ? '"npx --offline zootrope lessons" lists them' : `did you mean "${meant}"?`}`;
}
