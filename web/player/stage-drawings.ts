/** The part of the drawing code that `BeatStage` needs. */
export { default as RunStage } from './RunStage.svelte';
export { default as StageDrag } from './StageDrag.svelte';
