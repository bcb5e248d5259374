import { mount } from 'svelte';
import { files } from 'zootrope:lessons';
import { createLocation } from '../../address/location.svelte.ts';
import App from '../../App.svelte';
import type { LessonData } from '../../../lessons/kit/lesson-data.ts';

async function start(): Promise<void> {
  const target = document.getElementById('app');
  if (!target) throw new Error('explore.html has no #app');
  const here = createLocation(
    Object.keys(files).map((id) => ({ id })),
    loadLesson,
  );
  // The mounted page reports a failure to load.
  await here.arrive().catch(() => undefined);
  // `?embed`: one figure, for a frame on another page.
  if (new URLSearchParams(location.search).has('embed')) {
    const { default: Embed } = await import('../embed/Embed.svelte');
    mount(Embed, { target, props: { here } });
    return;
  }
  mount(App, { target, props: { here } });
}

// No top-level await: lazy chunks import from this one, and would deadlock waiting for it.
void start();

/** @throws when the lesson's file fails to load. */
async function loadLesson(id: string): Promise<LessonData> {
  const file = files[id];
  if (!file) throw new RangeError(`there is no lesson "${id}"`);
  return (await file()).lesson;
}
