export { isComplete } from '../facts/steps.ts';
