import type { Moment } from '../../../core/frame/narration/moments.ts';

const most = 5;

/** @returns at most five moments that summarize a run: harmful ones first, then its beginning and its end. */
export function chiefOf(moments: readonly Moment[], isHarm: (moment: Moment) => boolean): readonly Moment[] {
  if (moments.length <= most) return moments;
  const marked = moments.filter((moment) => moment.decisive || isHarm(moment));
  const all = marked.length > 0 ? marked : moments;
  // If two moments are within 50 ms, the later one describes the result of both.
  const apart = all.filter((moment, i) => (all[i + 1]?.atMs ?? Infinity) - moment.atMs > 50);
  const ends = [moments.at(-1)!, moments[0]!];
  const byRank = new Set([...all.filter(isHarm), ...apart.slice(0, 3), ...apart.toReversed(), ...all, ...ends]);
  return [...byRank].slice(0, most).sort((a, b) => a.atMs - b.atMs);
}
