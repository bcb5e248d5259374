/** What the page loads while its worker starts. The prerendered picture stands in until then. */
export { default as Figure } from '../../figure/Figure.svelte';
export { default as Stage } from '../../stage/Stage.svelte';
export { default as StoryStrip } from '../../stage/StoryStrip.svelte';
export { default as ClosingBeat } from './ClosingBeat.svelte';
export { default as Score } from './Score.svelte';
