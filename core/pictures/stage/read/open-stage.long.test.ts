import { expect, test } from 'vitest';
import deadHolder from '../../../../lessons/dead-holder/lesson.ts';
import didItHappen from '../../../../lessons/did-it-happen/lesson.ts';
import { type Model, variantOf } from '../../../../lessons/kit/model.ts';
import { choicesOf, play } from '../../../../lessons/kit/run.ts';
import { stagedRun } from '../../../../lessons/kit/stage.ts';
import lostWatch from '../../../../lessons/lost-watch/lesson.ts';
import twoHolders from '../../../../lessons/two-holders/lesson.ts';
import whichLock from '../../../../lessons/which-lock/lesson.ts';
import type { Harm } from '../../../analysis/check/harm.ts';
import type { Lifetime, Stage, StageBox } from '../stage.ts';
import { hasHappened, type Instant, instantAt, type Track, valueAt } from '../track.ts';
import { run } from '../../../authoring/language/index.ts';
import { assembleScenario, startCues } from '../../../simulator/scenario/scenario.ts';
import { simulate } from '../../../simulator/sim/simulate.ts';
import { plainNaming } from '../../../text/names.ts';
import { Feed } from '../../../trace/feed.ts';
import type { Cast } from './cast.ts';
import { stageCode } from './code-box.ts';
import { finishedStage } from './hindsight.ts';
import { boxCastOf } from './hindsight/finished-cast.ts';
import { openStage } from './open-stage.ts';
import type { Run } from './run.ts';

const runOf = (lesson: Model, variant = 'as-written') =>
  stagedRun(lesson, play(lesson, choicesOf(lesson, variantOf(lesson, variant))));

/** The stage gets no records in advance, and each harm only at its record. */
function open(
  { actors, words, trace, code: choose, harms: all }: Pick<Run, 'code' | 'actors' | 'words' | 'trace' | 'harms'>,
  more?: Partial<Cast>,
) {
  const feed = new Feed();
  const harms: Harm[] = [];
  feed.all.forEach(({ seq }) => harms.push(...all.filter((harm) => harm.seq === seq)));
  const code = stageCode({ code: choose, trace: { header: trace.header, records: [] } });
  return { feed, stage: openStage(feed, { ...plainNaming, actors, words, harms, ...more }, code) };
}

const isTrack = (data: object): data is Track<unknown> => typeof (data as unknown[][])[0]?.[0] === 'number';

/** @returns the data with the value of each track in its place, and without what doesn't exist at this instant. */
function at(data: unknown, now: Instant): unknown {
  if (typeof data !== 'object' || data === null) return data;
  if (!Array.isArray(data)) {
    const fields = Object.entries(data).filter(([key]) => !['to', 'end', 'isExpired'].includes(key));
    return Object.fromEntries(fields.map(([key, value]) => [key, at(value, now)]));
  }
  if (isTrack(data)) return valueAt(data, now) ?? [];
  const exists = ({ from, to }: Partial<Lifetime>) => !from || (hasHappened(from, now) && !hasHappened(to, now));
  return data.filter(exists).map((item) => at(item, now));
}

/** @returns how many values had been replaced, and how many things had ended, before this time. */
function countOver(data: unknown, beforeMs: number): number {
  if (typeof data !== 'object' || data === null) return 0;
  if (isTrack(data)) return data.slice(1).filter(([atMs]) => atMs < beforeMs).length;
  const hasEnded = ((data as Lifetime).to?.atMs ?? Infinity) < beforeMs;
  return Object.values(data).reduce((sum: number, value) => sum + countOver(value, beforeMs), Number(hasEnded));
}

/** What hindsight leaves alone in these runs. */
function contentOf({ boxes, wires }: Stage): unknown[] {
  const ofBox = (box: StageBox) => {
    if (box.kind === 'card')
      return [
        box.status,
        box.line,
        box.timer,
        box.values.filter(() => box.listing.lines.some(({ text }) => text.includes('token'))),
      ];
    return box.kind === 'zookeeper' ? [box.znodes, box.sessions, box.watches] : box;
  };
  return [
    boxes.map(ofBox),
    boxes.map(({ condition }) => condition),
    Object.fromEntries(wires.map(({ between, state }) => [between.join(), state])),
  ];
}

test.each([
  ['a late write', twoHolders, 'as-written'],
  ['a fenced write', twoHolders, 'corrected'],
  ['a lost watch', lostWatch, 'as-written'],
  ['a repeated charge', didItHappen, 'as-written'],
  ['a lock that times out', whichLock, 'redis'],
])('an open stage shows what the finished one does at each instant of %s', (_, lesson, variant) => {
  const staged = runOf(lesson, variant);
  // An open run has no timeline to take words from.
  const lanes = staged.figure.lanes.map((lane) => ({ ...lane, spans: [] }));
  const finished = finishedStage({ ...staged, baseline: undefined, figure: { ...staged.figure, lanes } });
  const { feed, stage } = open(staged, { boxes: boxCastOf(staged).boxes, whoIs: staged.whoIs });
  const { records } = staged.trace;
  for (const record of records) {
    feed.push(record);
    const nextMs = records[record.seq + 1]?.atMs ?? record.atMs;
    if (nextMs === record.atMs) continue;
    const now = instantAt(nextMs - 0.0005);
    expect(at(contentOf(stage), now), `at ${now.atMs} ms`).toEqual(at(contentOf(finished), now));
  }
});

test('a cast names, orders and leaves out boxes, which are wired before the first record', () => {
  const { stage } = open(runOf(twoHolders), { boxes: [{ id: 'bo', name: 'The other' }], hidden: ['resource'] });
  expect(stage.boxes.map(({ name }) => name)).toEqual(['ZooKeeper', 'Other', 'Ana']);
  expect(stage.wires.map(({ between }) => between.join())).toEqual(['ana,zookeeper', 'bo,zookeeper']);
});

test('only the card whose work hangs is hung', () => {
  const { boxes } = finishedStage(runOf(deadHolder));
  expect(boxes.filter(({ condition }) => valueAt(condition, instantAt(17_000)) === 'hung').map(({ id }) => id)).toEqual(
    ['ana'],
  );
});

test.each(['ana and bo', '5 workers'])(
  'forgetting bounds the stage of %s, and changes nothing that came later',
  (who) => {
    const played = run(`${who} take /lock, work 1 s, write the report`);
    const actors = Object.fromEntries(
      Object.entries(played.setup!.actors).map(([address, actor]) => [
        address,
        { ...actor, input: { ...actor.input, rounds: 50 } },
      ]),
    );
    const scenario = assembleScenario({ actors, script: startCues(actors), latencyMs: 10, endMs: 21_000 });
    const staged = {
      actors,
      words: played.run!.words,
      trace: simulate({ header: played.run!.trace.header, scenario }),
      harms: [],
    };
    const [whole, forgetful] = [open(staged), open(staged)];
    let dueMs = 5000;
    for (const record of staged.trace.records) {
      for (const { feed } of [whole, forgetful]) feed.push(record);
      if (record.atMs < dueMs) continue;
      dueMs += 5000;
      const edge = instantAt(record.atMs - 3000);
      forgetful.feed.forget(edge.atMs);
      expect(at(contentOf(forgetful.stage), edge)).toEqual(at(contentOf(whole.stage), edge));
      expect(countOver(forgetful.stage, edge.atMs)).toBe(0);
    }
    expect(countOver(whole.stage, 20_000)).toBeGreaterThan(200);
  },
);
