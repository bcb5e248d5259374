import type { EndingInput } from '../../../core/pictures/views/ending.ts';

/**
 * Draws the fallback picture for a lesson's closing pictures, or for a primer. It is part of the snippet, so it needs nothing from
 * this site later.
 * @param beat a primer's first beat. @param link the lesson's address.
 */
export async function embedPicture(lesson: string, beat: string | undefined, link: string): Promise<string> {
  if (beat) return (await import('../../embed/primer-snippet.ts')).primerPoster(lesson, beat);
  const [{ posterMarkup }, { default: ending }] = await Promise.all([
    import('../../embed/poster.ts'),
    import(/* @vite-ignore */ new URL(`embed/${lesson}-ending.js`, link).href) as Promise<{ default: EndingInput }>,
  ]);
  return posterMarkup(ending.drawings.wide, ending.title);
}
