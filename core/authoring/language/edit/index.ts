/**
 * Edits a text by presses. Every function is pure and returns plain data.
 *
 * outline.ts finds the phrases of a text, and phrases.ts and claims.ts fill the grammar's forms with its names. The other files propose
 * edits from these, and draft.ts keeps those that parse and validate.
 */
export { additions } from './additions.ts';
export { choicesAt } from './choices.ts';
export { completionsAt } from './completions.ts';
export { controlsIn } from './controls.ts';
export { stepNumber } from './numbers.ts';
export type { AdditionKind, Control, TextChoice } from './types.ts';
