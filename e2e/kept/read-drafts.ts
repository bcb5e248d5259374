/** Readers of the code in links and drafts. See site-readers.ts. */
import { isDeepStrictEqual } from 'node:util';
import { loadDesign } from '../../core/authoring/design/load-design.ts';
import { designJavaScript } from '../../core/authoring/sandbox/design-javascript.ts';
import { readDesign } from '../../core/embedding/fence/design-spec.ts';
import { openDesignSandbox } from '../../core/node/sandbox.ts';
import { exercises } from '../../lessons/exercises.ts';
import { findBeat } from '../../lessons/kit/story/beat-ids.ts';
import { createDraft, decodeSource } from '../../web/exercise/draft.svelte.ts';
import { titleOf } from '../../web/pages/design/examples.ts';
import { OpenDesign } from '../../web/pages/design/open-design.svelte.ts';
import { writtenReply } from '../../web/pages/design/replies.ts';
import { writtenVerdict } from '../../web/pages/design/verdict-of.ts';
import { placeAt } from '../../web/pages/lesson/column-story.ts';
import type { DesignPage } from './design-pages.ts';
import { stubPage } from './page-globals.ts';
import type { KeptPage } from './pages.ts';
import type { Reader } from './site-readers.ts';
import { storyOnSite } from './story-page.ts';

export const readDesignPage: Reader = (what, release) => async () => {
  const pages = release.json('design-pages.json') as DesignPage[];
  const { link, storage, choose } = pages.find((page) => page.what === what)!;
  stubPage(storage, link);
  const design = new OpenDesign();
  await design.followAddress();
  if (link.includes('example=')) return { wrong: design.linkProblem };
  if (choose !== undefined) {
    design.choose({ draft: design.drafts.list().find(({ text }) => titleOf(text).includes(choose))!.id });
    await design.followAddress();
  }
  const loaded = loadDesign(await openDesignSandbox(), await designJavaScript(readDesign(design.code).text));
  const fails = writtenVerdict(writtenReply(loaded)).mark === 'harm';
  return { code: [design.code], fails, wrong: design.linkProblem };
};

/** What the other entries of `pages.json` have to show is their pages' text and markup. */
export const readExerciseCode: Reader = (what, release) => {
  const pages = (release.json('pages.json') ?? []) as KeptPage[];
  const { link = '', storage, press, code } = pages.find((page) => page.what === what) ?? {};
  const [lesson = '', hash] = link.split('.html');
  if (!code || !hash) return undefined;
  return () => {
    stubPage(storage);
    const story = storyOnSite(lesson);
    const { id, query } = placeAt(story, hash)!;
    const beat = findBeat(story.beats, id);
    if (beat?.kind !== 'fix-it') return { said: `#${id} is not an exercise` };
    const task = exercises.find((exercise) => exercise.id === beat.exercise)!;
    const draft = createDraft(task);
    const linked = decodeSource(query, task.start);
    if (linked) draft.replace(linked);
    if (press === 'Restore') draft.restore();
    const editors = [draft.source.code, draft.source.store].filter((text) => text !== undefined);
    return { 'has its code': isDeepStrictEqual(editors, code) };
  };
};
