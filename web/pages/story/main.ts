import { mount } from 'svelte';
import type { Story } from '../../../lessons/kit/story/story.ts';
import '../../player/legend.css';
import StoryPage from './StoryPage.svelte';

const [data, first] = ['story', 'first'].map((id) => document.getElementById(id));
if (!data || !first) throw new Error('story.html has no #story or no #first');
const story = JSON.parse(data.textContent) as Story;
const poster = first.hidden ? undefined : first.querySelector('.poster')?.innerHTML;
// Replaces the prerendered HTML within one task, so nothing flickers.
first.remove();
mount(StoryPage, { target: document.body, props: { story, poster, hash: location.hash } });
