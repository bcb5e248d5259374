/** The simulator and the drawing code, which load after a figure's first picture. */
export { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
export { exploreLinkOf, hashOf, openPlay } from './link.ts';
export { statusOf } from '../../lessons/kit/source/open/status.ts';
export { default as PlayChart } from './PlayChart.svelte';
export { default as PlayStage } from './PlayStage.svelte';
export { default as PlayStrip } from './PlayStrip.svelte';
export { newsOf } from './news.ts';
