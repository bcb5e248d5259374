import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { lessons } from '../../index.ts';
import { checkProofs } from '../fixtures/proofs.ts';

test.each(lessons)('$id proves its causes, its rules and its blamed line', (lesson) => {
  checkProofs(lesson, readFileSync(new URL(`../../${lesson.id}/story.md`, import.meta.url), 'utf8'));
});
