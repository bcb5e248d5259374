export { wrapLines } from './shape.ts';
