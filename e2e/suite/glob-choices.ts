/** @returns a pattern for each choice of `{a,b}`, so that a choice that matches can't hide one that doesn't. */
export function choicesIn(pattern: string): string[] {
  const [braces, choices = ''] = /\{([^{}]*)\}/.exec(pattern) ?? [];
  if (braces === undefined) return [pattern];
  return choices.split(',').flatMap((choice) => choicesIn(pattern.replace(braces, choice)));
}
