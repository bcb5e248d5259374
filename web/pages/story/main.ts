import { flushSync, mount } from 'svelte';
import '../../player/legend.css';
import type { PageStory } from './beat-players.ts';
import StoryPage from './StoryPage.svelte';

const story = JSON.parse(document.getElementById('story')!.textContent) as PageStory;
const first = document.getElementById('first') as HTMLElement & { pressed: Element[] };
const poster = first.hidden ? undefined : first.querySelector('.poster')?.innerHTML;
const buttonsIn = (root: ParentNode): HTMLElement[] => [...root.querySelectorAll<HTMLElement>('main button')];
const early = first.pressed.map((target) => buttonsIn(first).findIndex((button) => button.contains(target)));
// Replaces the prerendered HTML within one task, so nothing flickers.
first.remove();
mount(StoryPage, { target: document.body, props: { story, poster, hash: location.hash } });
flushSync();
const buttons = buttonsIn(document);
for (const at of early) buttons[at]?.click();
