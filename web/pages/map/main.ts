import { mount } from 'svelte';
import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import { textIn } from '../../address/written.ts';
import MapPage from './MapPage.svelte';
import NoMap from './NoMap.svelte';
import { startTextWorkers } from './text-workers.ts';

const [data, target] = ['atlas', 'app'].map((id) => document.getElementById(id));
if (!data || !target) throw new Error('map.html has no #atlas or no #app');

const built = JSON.parse(data.textContent) as Atlas;
const example = built.sheets[0]!.text;
if (example === undefined) mount(MapPage, { target, props: { atlas: built } });
else showText(textIn(location.hash) ?? example, target);

/** The page comes with the maps of an example. */
function showText(text: string, target: HTMLElement): void {
  const workers = startTextWorkers();
  if (text === example) return void mount(MapPage, { target, props: { atlas: built, workers } });
  // Each works out the atlas for itself, so that none has to wait for another.
  let isShown = false;
  for (const [index, worker] of workers.entries()) {
    worker.hear((answer) => {
      if (isShown || !('atlas' in answer)) return;
      isShown = true;
      if (answer.atlas) mount(MapPage, { target, props: { atlas: answer.atlas, workers } });
      else mount(NoMap, { target, props: { text } });
    });
    worker.ask({ task: 'survey', text, index, workers: workers.length });
  }
}
