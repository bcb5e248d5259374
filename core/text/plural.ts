const irregular: Readonly<Record<string, string>> = {
  is: 'are',
  'isn’t': 'aren’t',
  has: 'have',
  'hasn’t': 'haven’t',
  was: 'were',
  'doesn’t': 'don’t',
};

/** `waits for its turn` → `wait for their turn`. */
export function plural(phrase: string): string {
  const verb = (word: string) =>
    irregular[word] ??
    word
      .replace(/ies$/, 'y')
      .replace(/(ch|sh|ss|x|o)es$/, '$1 ')
      .replace(/s$/, '')
      .trim();
  return phrase
    .replace(/^(still )?(\S+)/, (_, still: string = '', word: string) => still + verb(word))
    .replace(/(?<=(?:^\S+|,) and )\S+/, verb)
    .replace(/^(are|aren’t) an? (\w+)$/, '$1 $2s')
    .replace(/\bit (asks|has|holds|leads|reads?)\b/, (_, word: string) => `they ${verb(word)}`)
    .replace(/\bitself\b/, 'themselves')
    .replace(/\bits\b/, 'their');
}
