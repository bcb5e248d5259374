/**
 * Rewrites each lesson's code/printed.ts from the files beside it:
 *
 *   npm run listings
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { printListings } from '../../lessons/kit/fixtures/listings/print.ts';

const lessons = join(import.meta.dirname, '../../lessons');
for (const id of [...readdirSync(lessons), 'kit/fixtures/template']) printListings(join(lessons, id));
