import { hydrate } from 'svelte';
import Fallacies from './Fallacies.svelte';

const lessonTitles = JSON.parse(document.getElementById('lesson-titles')!.textContent) as Record<string, string>;
const stills = [...document.querySelectorAll('.still')].map(({ innerHTML }) => innerHTML);
const earlyPositions = [...document.querySelectorAll<HTMLInputElement>('input[id$="-level"]')].map((control) =>
  control.type === 'range' ? control.valueAsNumber : Number(control.checked),
);
hydrate(Fallacies, { target: document.getElementById('app')!, props: { lessonTitles, stills, earlyPositions } });
