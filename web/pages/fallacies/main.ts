import { hydrate } from 'svelte';
import Fallacies from './Fallacies.svelte';

const lessonTitles = JSON.parse(document.getElementById('lesson-titles')!.textContent) as Record<string, string>;
const stills = [...document.querySelectorAll('.still')].map(({ innerHTML }) => innerHTML);
hydrate(Fallacies, { target: document.getElementById('app')!, props: { lessonTitles, stills } });
