/** Readers of what a lesson's or a primer's page has handed out or stored. See site-readers.ts. */
import { lessons } from '../../lessons/index.ts';
import { findLesson } from '../../lessons/kit/choose.ts';
import { findBeat } from '../../lessons/kit/story/beat-ids.ts';
import { beatsIn } from '../../lessons/kit/story/markdown.ts';
import { primers } from '../../lessons/primers.ts';
import { placeAt } from '../../web/pages/lesson/column-story.ts';
import { createCaseAnswer } from '../../web/pages/lesson/exhibits/case-answer.svelte.ts';
import { createAnswer } from '../../web/player/answer.svelte.ts';
import { openBeat } from '../../web/player/open-beat.ts';
import { seenIn } from '../../web/storage/storage.ts';
import { choiceWorded, earlierChoiceWorded } from './answers.ts';
import { stubPage } from './page-globals.ts';
import { pickedRunIn } from './picks.ts';
import { playedRunIn } from './plays.ts';
import type { Reader } from './site-readers.ts';
import { judgeProgress, placeWanted } from './stories.ts';
import { storyText, type BeatId } from './story-file.ts';
import { runLinksAt, storyOnSite } from './story-page.ts';
import type { Stored } from './tab.ts';

export const readBeatLinks: Reader = (lesson, release) => (project) => {
  const story = storyOnSite(lesson);
  const found = (release.json('beats.json') as Record<string, BeatId[]>)[lesson]!.map((id) => {
    const shown = placeAt(story, `#${id}`)?.id ?? 'top';
    return [
      `#${id}`,
      shown === placeWanted(project.product, lesson, id) ? 'opens its beat' : `opens ${shown}`,
    ] as const;
  });
  return Object.fromEntries(found);
};

export const readProgress: Reader = (reader, release) => (project) => {
  const stored = (release.json('progress.json') as Record<string, Stored>)[reader]!;
  stubPage(stored);
  return judgeProgress(project.product, stored, (lesson) => {
    const seen = seenIn(lesson, storyOnSite(lesson).counted);
    return `${seen.filter(Boolean).length} of ${seen.length} seen.`;
  });
};

export const readPlay: Reader = (link) => async () => {
  const [primer = '', hash = ''] = link.split('.html');
  const story = storyOnSite(primer);
  const { id, query } = placeAt(story, hash)!;
  const beat = findBeat(story.beats, id);
  if (beat?.kind !== 'live') return { opens: false, said: `#${id} can't be played` };
  const source = await openBeat(findLesson(primers, primer), beat, { query });
  if (source.linkProblem !== undefined) return { opens: false, said: source.linkProblem };
  const controls = source.status().controls.map(({ id: control, is, value }) => {
    const state = is === 'slider' ? String(value) : is === 'choice' && value > 0 ? 'selected' : 'offered';
    return [control, state] as const;
  });
  return { opens: true, run: playedRunIn(source.bookmark().explore), controls: Object.fromEntries(controls) };
};

export const readAnswer: Reader = (subject) => (project) => {
  const [, lesson = '', question = '', id = ''] = /^(.*?)\/(\w+): (.*)/.exec(subject)!;
  stubPage({ [`zootrope:said:${lesson}/${question}`]: id });
  const story = storyOnSite(lesson);
  const written = beatsIn(storyText(project.product, lesson));
  if (question === 'case') {
    const beat = story.beats.find((each) => each.kind === 'new-case')!;
    const { chosen } = createCaseAnswer(lesson, beat);
    if (chosen && beat.isByLine) return { line: beat.lines[beat.choices.indexOf(chosen)]!.trimStart() };
    return { choice: chosen && choiceWorded(findBeat(written, beat.id)!, chosen.text) };
  }
  const beat = story.beats.find((each) => each.kind === 'ask')!;
  const { chosen, earlier } = createAnswer({ choices: beat.choices }, story);
  if (earlier) return { choice: earlierChoiceWorded(project.product, lesson, earlier.question, earlier.chosen) };
  return { choice: chosen === null ? undefined : choiceWorded(findBeat(written, beat.id)!, chosen) };
};

/** An ending's link to Explore is that of its last run. */
export const readPick: Reader = (link) => () => {
  const [lesson = '', hash = ''] = link.split('.html');
  const explore = runLinksAt(findLesson(lessons, lesson), hash).at(-1);
  if (explore === undefined) return { said: 'the page refuses this pick' };
  const { run, settings } = pickedRunIn(explore);
  return { run, ...settings };
};
