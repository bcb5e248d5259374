/** The drawing code. A story's page loads it in parts instead: see `later-beats.ts`. */
export { default as BeatChart } from './BeatChart.svelte';
export { RunStage, StageDrag } from './stage-drawings.ts';
export { default as Strip } from './Strip.svelte';
