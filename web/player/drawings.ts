/** The drawing code. A page loads it while its run starts, and shows a prerendered picture until then. */
export { default as BeatChart } from './BeatChart.svelte';
export { default as RunStage } from './RunStage.svelte';
export { default as Strip } from './Strip.svelte';
export { default as StageDrag } from './StageDrag.svelte';
