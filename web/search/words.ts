const stopWords = new Set(
  `a about after an and are as at be been but by can do does for from get gets got has have how i if in is it its me my of on or our so
  than that the their then there they this to was we were what when which while why will with you your`.split(/\s+/),
);

/** @returns a text's words, in lower case. A name such as `NodeExistsException` counts both whole and by its parts. */
export function wordsIn(text: string): string[] {
  const words = text.replace(/['’]/g, '').match(/[\p{L}\d]+/gu) ?? [];
  return words
    .flatMap((word) => {
      const parts = word.split(/(?<=\p{Ll})(?=\p{Lu})/u);
      return parts.length > 1 && word !== 'ZooKeeper' ? [word, ...parts] : [word];
    })
    .map((word) => word.toLowerCase());
}

export const isMeaningful = (word: string): boolean => word.length > 1 && !stopWords.has(word) && !/^\d\d$/.test(word);
