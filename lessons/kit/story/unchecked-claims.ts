import type { Lesson } from '../lesson.ts';

/**
 * Claims that nothing would check, because they apply to no variant or to an unknown one. The goal is always checked.
 *
 * @param code the source of the lesson's `lesson.ts`, for line numbers.
 */
export function uncheckedClaims({ id, variants, story }: Lesson, code: string): string[] {
  const known = variants.map((variant) => variant.id);
  return Object.entries(story.claims).flatMap(([claim, made]) => {
    const stranger = made.find((variant) => !known.includes(variant));
    if (stranger === undefined && (made.length > 0 || claim === story.goalClaim.id)) return [];
    const line = code.slice(0, code.search(new RegExp(`['"]?\\b${claim}\\b['"]?: \\{`))).split('\n').length;
    const why = stranger === undefined ? 'no variant' : `"${stranger}"; the variants are: ${known.join(', ')}`;
    return [`lessons/${id}/lesson.ts:${line}: nothing checks the claim "${claim}": it applies to ${why}`];
  });
}
