import { mount } from 'svelte';
import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import FiveMaps from './FiveMaps.svelte';
import { followPicks } from './pick.ts';

const [data, target] = ['atlas', 'maps'].map((id) => document.getElementById(id));
if (!data || !target) throw new Error('locks.html has no #atlas or no #maps');

mount(FiveMaps, { target, props: { atlas: JSON.parse(data.textContent) as Atlas } });
followPicks();
