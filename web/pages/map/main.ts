import { mount } from 'svelte';
import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import { textIn } from '../../address/text-link.ts';
import MapPage from './MapPage.svelte';
import NoMap from './NoMap.svelte';
import { surveyText } from './map-state.svelte.ts';

const [data, target] = ['atlas', 'app'].map((id) => document.getElementById(id));
if (!data || !target) throw new Error('map.html has no #atlas or no #app');

const built = JSON.parse(data.textContent) as Atlas;
// The page for a reader's text comes with the maps of an example.
const example = built.sheets[0]!.text;
const text = textIn(location.hash) ?? example;
if (example === undefined || text === example) mount(MapPage, { target, props: { atlas: built } });
else void showText(text!, target);

async function showText(text: string, target: HTMLElement): Promise<void> {
  const live = surveyText(text);
  const atlas = await live.atlas;
  if (atlas) mount(MapPage, { target, props: { atlas, live } });
  else mount(NoMap, { target, props: { text, failure: live.failure } });
}
