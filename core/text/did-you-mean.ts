/** @returns the known name that `word` is a typo or a part of, unless several are equally close. */
export function didYouMean(word: string, known: readonly string[]): string | undefined {
  const typed = normalized(word);
  const allowed = Math.min(3, Math.floor(typed.length / 3));
  const distances = known
    .map(normalized)
    .map((name) => (Math.abs(name.length - typed.length) > allowed ? Infinity : editDistance(typed, name)));
  const least = Math.min(allowed, ...distances);
  const closest = known.filter((_, at) => distances[at] === least);
  const candidates =
    closest.length > 0 || typed.length < 4 ? closest : known.filter((name) => normalized(name).includes(typed));
  return candidates.length === 1 ? candidates[0] : undefined;
}

/** The end of a message about an unknown name: the one that was probably meant, or else `lead` and all of them. */
export function suggestOrList(word: string, known: readonly string[], lead: string): string {
  const meant = didYouMean(word, known);
  return meant === undefined ? `${lead} ${known.join(', ')}` : `did you mean "${meant}"?`;
}

const normalized = (name: string): string => name.toLowerCase().replace(/[-_ ]/g, '');

/** Counts insertions, deletions, substitutions and swaps of adjacent letters (optimal string alignment). */
export function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const [above, row] = [rows[i - 1]!, [i]];
    for (let j = 1; j <= b.length; j++) {
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const replaced = above[j - 1]! + Number(a[i - 1] !== b[j - 1]);
      row.push(Math.min(above[j]! + 1, row[j - 1]! + 1, replaced, isSwap ? rows[i - 2]![j - 2]! + 1 : Infinity));
    }
    rows.push(row);
  }
  return rows[a.length]![b.length]!;
}
