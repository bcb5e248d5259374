import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import retries from '../../lessons/how-retries-work/primer.ts';
import { findLesson } from '../../lessons/kit/choose.ts';
import { beatsOf, openBeat } from '../../lessons/kit/fixtures/play-beat.ts';
import { variantOf } from '../../lessons/kit/model.ts';
import { findBeat } from '../../lessons/kit/story/beat-ids.ts';
import type { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import { editionNumber } from '../../lessons/kit/source/open/editions.ts';
import { modelOf } from '../../lessons/kit/source/open/model.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { playGoals } from '../../lessons/kit/source/open/show-me.ts';
import { play as simulate } from '../../lessons/kit/run.ts';
import { primers } from '../../lessons/primers.ts';
import { hashOf, openPlay } from './link.ts';

function follow(primer: Primer, hash: string): { play: BeatPlay; atMs: number } {
  const [id, query = ''] = hash.slice(1).split('?');
  return openPlay(primer, findBeat(beatsOf(primer), id)!, query);
}

/** @returns a digest of everything that happens in a linked play. */
function runAt(primer: Primer, hash: string): string {
  const { play, atMs } = follow(primer, hash);
  const { beat, seed, knobs, startMs } = play;
  const model = modelOf(play.primer, [], []);
  const decisions = [...play.decisions, { type: 'end', atMs } as const];
  const { records } = simulate(model, { variant: variantOf(model, beat.id), seed, knobs, decisions });
  return createHash('sha256').update(JSON.stringify({ startMs, records })).digest('hex').slice(0, 16);
}

/** @returns a link to “Show me”, followed by a press of every control. A slider goes to both of its ends. */
function linkUsingAllControls(primer: Primer, beat: string): string {
  const play = openBeat(primer, beat, { isDrawn: false });
  playGoals(play);
  for (const id of play.setup.controls) {
    const control = primer.controls[id];
    for (const value of control.is === 'slider' ? [control.min, control.max] : [1, 0]) {
      play.press({ control: id, value: control.is === 'choice' ? 1 : value });
      play.seek(play.nowMs + 3000);
    }
  }
  return hashOf(play);
}

describe('a primer that has been retuned twice', () => {
  const first: Primer = { ...retries, earlier: [] };
  const { call, retry } = first.beats;
  const slow = { ...retry, knobs: { service: 1 } };
  const second: Primer = {
    ...first,
    seed: 99,
    beats: { ...first.beats, retry: slow },
    earlier: [{ seed: first.seed, beats: { retry: { knobs: retry.knobs } } }],
  };
  const third: Primer = {
    ...second,
    beats: { ...first.beats, retry: { ...slow, scenario: call.scenario } },
    earlier: [...second.earlier!, { beats: { retry: { scenario: retry.scenario } } }],
  };
  const link = '#retry?at=9000&do=send=1@1';

  test('replays each link in its own edition, and one that names none in the first', () => {
    const then = [first, second, third].map((primer, at) => runAt(primer, `${link}&edition=${at + 1}`));
    expect(new Set(then).size).toBe(3);
    expect([1, 2, 3].map((edition) => runAt(third, `${link}&edition=${edition}`))).toEqual(then);
    expect(runAt(third, link)).toBe(then[0]);
    expect(follow(third, link).play.seed).toBe(first.seed);
  });

  test('starts a new play in the latest edition, and continues an old play in its own', () => {
    expect(hashOf(follow(third, '#retry').play)).toMatch(/^#retry\?at=4000&edition=3&do=/);
    expect(hashOf(follow(third, link).play)).toBe('#retry?at=0&edition=1&do=send=1@1');
  });

  test.each([
    ['4', 'It needs edition 4 of this primer, and this site’s latest is 3.'],
    ['0', 'isn’t a number'],
    ['1.5', 'isn’t a number'],
    ['', 'isn’t a number'],
  ])('refuses the edition "%s" before it reads the presses', (edition, message) => {
    expect(() => follow(third, `#retry?edition=${edition}&do=unknown=1@1`)).toThrow(message);
  });
});

describe('stored plays', () => {
  const file = join(import.meta.dirname, 'fixtures/stored-plays.json');
  const stored = JSON.parse(readFileSync(file, 'utf8')) as Record<string, { link: string; run: string }>;

  test.each(Object.entries(stored))('%s replays unchanged', (name, { link, run }) => {
    const primer = findLesson(primers, name.split('/')[0]);
    expect(runAt(primer, link), 'a changed run needs a new edition; see lessons/FORMAT.md').toBe(run);
  });

  // Updating only adds plays, so it can't accept a changed run.
  test('every beat has one in the current edition (else: npx vitest run live/link --update)', async () => {
    const all = { ...stored };
    for (const primer of primers)
      for (const { id } of beatsOf(primer)) {
        const name = `${primer.id}/${id}, edition ${editionNumber(primer)}`;
        if (name in all) continue;
        const link = linkUsingAllControls(primer, id);
        all[name] = { link, run: runAt(primer, link) };
      }
    await expect(`${JSON.stringify(all, null, 1)}\n`).toMatchFileSnapshot(file);
  });
});
