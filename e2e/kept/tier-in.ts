/**
 * For a sweep that CI samples, and that has to run in full every night.
 *
 * @returns the options of a case's test.
 */
export function tierIn<Case>(sample: readonly Case[], tested: Case): { tags: string[] } {
  return { tags: sample.includes(tested) ? [] : ['nightly'] };
}
