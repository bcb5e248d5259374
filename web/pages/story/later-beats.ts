/** What no first beat needs. The page loads it once it has started. */
export { default as Figure } from '../../figure/Figure.svelte';
export { default as ClosingBeat } from './ClosingBeat.svelte';
export { default as Score } from './Score.svelte';
