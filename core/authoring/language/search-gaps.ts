import { counted } from '../../text/count.ts';
import { formatList } from '../../text/sentence.ts';
import { kindNames, type SearchKind, searchKinds } from '../../analysis/search/candidates.ts';

/**
 * @param tried the kinds of fault that were run.
 * @param unjudged how many runs proved nothing.
 * @returns sentences on what a search that found no fault has left open.
 */
export function searchGaps(tried: readonly SearchKind[], unjudged: number): string[] {
  const untried = searchKinds.filter((kind) => !tried.includes(kind)).map((kind) => kindNames[kind]);
  return [
    ...(untried.length > 0 ? [`Not tried: ${formatList(untried)}.`] : []),
    ...(unjudged > 0 ? [`It couldn’t judge ${counted(unjudged, 'runs')}.`] : []),
  ];
}
