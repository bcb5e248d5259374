const wordsOf = (name: string): string[] =>
  name.match(/\p{Lu}?\p{Ll}+(?:[-_ ]?\d+(?![\d\p{Ll}]))?|\p{Lu}+(?!\p{Ll})|\d+\p{Ll}*/gu) ?? [];

/** The first word that tells a name from the others: `…eu-1` for `settlement-worker-eu-1`. */
export function shortName(name: string, names: readonly string[]): string {
  const word = wordsOf(name).find((own) => names.every((other) => other === name || !wordsOf(other).includes(own)));
  return word ? `${name.startsWith(word) ? '' : '…'}${word}${name.endsWith(word) ? '' : '…'}` : name;
}
