import { join } from 'node:path';
import { lessons } from '../../lessons/index.ts';
import { readSnippets, type SnippetFile } from '../../web/build/snippets.ts';

/** @returns the fixes that a lesson's page shows. */
export function snippetsOf(lesson: string): SnippetFile[] {
  return readSnippets(join(import.meta.dirname, '../..'), lesson).filter(({ isTest }) => !isTest);
}

export const lessonsWithSnippets = lessons.map(({ id }) => id).filter((id) => snippetsOf(id).length > 0);
