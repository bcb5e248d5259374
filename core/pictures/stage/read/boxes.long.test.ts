import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import clocks from '../../../../lessons/clocks/lesson.ts';
import deadHolder from '../../../../lessons/dead-holder/lesson.ts';
import didItHappen from '../../../../lessons/did-it-happen/lesson.ts';
import kazooRetry from '../../../../lessons/kazoo-retry/lesson.ts';
import { runOf } from '../../../../lessons/kit/fixtures/means.ts';
import type { Model } from '../../../../lessons/kit/model.ts';
import { variantOf } from '../../../../lessons/kit/model.ts';
import { choicesOf, play } from '../../../../lessons/kit/run.ts';
import { stageFor } from '../../../../lessons/kit/stage.ts';
import lockRecipe from '../../../../lessons/lock-recipe/lesson.ts';
import lostWatch from '../../../../lessons/lost-watch/lesson.ts';
import registration from '../../../../lessons/registration/lesson.ts';
import session from '../../../../lessons/session/lesson.ts';
import staleRead from '../../../../lessons/stale-read/lesson.ts';
import thunderingHerd from '../../../../lessons/thundering-herd/lesson.ts';
import timingNotLoad from '../../../../lessons/timing-not-load/lesson.ts';
import twoHolders from '../../../../lessons/two-holders/lesson.ts';
import whichLock from '../../../../lessons/which-lock/lesson.ts';
import { storyStage } from '../../../../lessons/kit/story-stage.ts';
import type { Stage, StageBox, StagePart, Status } from '../stage.ts';
import { instantAt, type Track, valueAt } from '../track.ts';
import { run } from '../../../authoring/language/index.ts';
import { stageOfText } from '../../../authoring/language/stage.ts';
import type { Trace, TraceHeader, TraceRecord } from '../../../trace/record.ts';
import { thinBoxes } from './hindsight/thin.ts';

function stageOf(lesson: Model, variant = 'as-written'): Stage {
  return stageFor(lesson, play(lesson, choicesOf(lesson, variantOf(lesson, variant))));
}

function boxIn<K extends StageBox['kind']>({ boxes }: Stage, kind: K, id: string = kind) {
  return boxes.find((box) => box.kind === kind && box.id === id) as Extract<StageBox, { kind: K }>;
}

function partIn<K extends StagePart['is']>(stage: Stage, id: string, is: K) {
  return boxIn(stage, 'panel', id).parts.find((part) => part.is === is) as Extract<StagePart, { is: K }>;
}

const at = <T>(track: Track<T>, atMs: number) => valueAt(track, instantAt(atMs));
const last = <T>(track: Track<T>) => track.at(-1)?.[2];
const isEverFalse = (status: Track<Status>) => status.some(([, , { isFalse }]) => isFalse);

describe('a lock', () => {
  test('a client that goes in out of turn has a false belief, while the holder stays first', () => {
    const stage = stageOf(lockRecipe);
    const { znodes, sessions } = boxIn(stage, 'zookeeper');
    expect(znodes.map(({ status }) => at(status, 2000)?.text)).toEqual(['Ana’s, and first', 'Bo’s', 'Cleo’s']);
    expect(at(boxIn(stage, 'card', 'cleo').status, 4100)).toMatchObject({ tone: 'waits', isFalse: true });
    expect(isEverFalse(boxIn(stage, 'card', 'ana').status)).toBe(false);
    expect(last(partIn(stage, 'resource', 'page').value)).toMatchObject({ text: '9, not 8', tone: 'harm' });
    expect(sessions).toEqual([]);
  });

  test('a frozen holder keeps its belief, which becomes false at the expiry and harm at the late write', () => {
    const stage = stageOf(twoHolders);
    const { status, condition } = boxIn(stage, 'card', 'ana');
    const beliefs = [3000, 13_000, 22_015].map((atMs) => at(status, atMs)!);
    expect(at(condition, 3000)).toBe('frozen');
    expect(new Set(beliefs.map(({ text }) => text)).size).toBe(1);
    expect(beliefs.map(({ tone }) => tone)).toEqual(['holds', 'waits', 'harm']);
    const session = boxIn(stage, 'zookeeper').sessions.find(({ isExpired }) => isExpired)!;
    expect([session.owner, at(session.isLow, 3000), at(session.isLow, 8000)]).toEqual(['ana', false, true]);
  });

  test('the padlock follows the truth, and each write names its writer', () => {
    const stage = stageOf(twoHolders);
    expect([3000, 13_000, 22_015].map((atMs) => at(stage.lock!.holder, atMs))).toEqual(['ana', 'bo', null]);
    expect(partIn(stage, 'resource', 'page').value.map(([, , { by }]) => by)).toEqual([undefined, 'bo', 'ana']);
  });

  test('a run with several locks has no padlock', () => expect(stageOf(whichLock).lock).toBeUndefined());

  test('a fencing token keeps a false belief from doing harm', () => {
    const stage = stageOf(twoHolders, 'corrected');
    expect(boxIn(stage, 'card', 'ana').status.map(([, , { tone }]) => tone)).not.toContain('harm');
    const { fence, refusal, value } = partIn(stage, 'resource', 'page');
    expect(fence!.map(([, , highest]) => highest)).toEqual([0, 2]);
    expect(last(refusal)).toEqual({ by: 'ana', token: 1 });
    expect(last(value)).toMatchObject({ by: 'bo', note: 'as of 12 s' });
    expect(stage.lock!.tokens!.map(last)).toEqual([1, 2]);
  });

  test('in a recording, a znode goes only when a client is told, and a session has no countdown', () => {
    const lines = readFileSync('lessons/two-holders/recorded/as-written.ndjson', 'utf8').trim().split('\n');
    const records = lines.slice(1).map((line) => JSON.parse(line) as TraceRecord);
    const trace: Trace = { header: JSON.parse(lines[0]!) as TraceHeader, records };
    const { znodes, sessions } = boxIn(stageFor(twoHolders, trace), 'zookeeper');
    expect(records[znodes[0]!.to!.seq]).toMatchObject({ actor: 'bo/session', message: { event: 'NodeDeleted' } });
    expect(sessions.length).toBeGreaterThan(0);
    expect(sessions.flatMap(({ expiresMs }) => expiresMs)).toEqual([]);
  });

  test('a killed holder of a text believes nothing, and its znode is left behind', () => {
    const stage = stageOfText(run('ana and bo take /lock, work 5 s\n2 s: kill ana'))!;
    const holder = boxIn(stage, 'zookeeper').znodes.find(({ owner }) => owner === 'ana')!;
    expect(at(boxIn(stage, 'card', 'ana').status, 3000)?.text).toBe('was killed');
    expect(at(holder.status, 3000)?.text).toBe('Ana’s, left behind');
  });
});

describe('a znode with data', () => {
  test('a watch goes with its session, and the old copy then clashes with the znode', () => {
    const stage = stageOf(lostWatch);
    const { znodes, watches, sessions } = boxIn(stage, 'zookeeper');
    expect(watches.map(({ end }) => end)).toEqual(['fired', 'lost']);
    expect(watches[1]!.to).toEqual(sessions.find(({ isExpired }) => isExpired)!.to);
    expect(last(znodes[0]!.status)).toEqual({ text: '$20', tone: 'harm' });
    expect(last(boxIn(stage, 'card', 'ana').status)).toMatchObject({ short: '$10', tone: 'harm', isFalse: true });
    expect(at(stage.wires.find(({ between }) => between.join() === 'ana,zookeeper')!.state, 10_000)).toBe('cut');
  });

  test('each server of an ensemble says what its own copy has', () => {
    const { servers } = boxIn(stageOf(staleRead), 'zookeeper');
    const shown = servers.map(({ status, copy, link = [], clients }) => [
      at(status, 3000)?.text,
      at(copy!, 3000)?.data,
      at(link, 3000)?.text,
      ...clients,
    ]);
    expect(shown).toEqual([
      ['is behind', 'Elm St', 'cut: version 1 is stuck', 'bo'],
      ['follows', 'Oak Ave', 'version 1 copied'],
      ['leads', 'Oak Ave', undefined, 'ana'],
    ]);
  });

  test('a write with an old version is refused by the leader', () => {
    const stage = stageOf(staleRead, 'corrected');
    const refusal = stage.steps.find(({ text }) => text.includes('wrong version'))!;
    expect(valueAt(boxIn(stage, 'zookeeper').servers[0]!.link!, refusal)?.text).toBe('the leader refuses');
  });

  test('a sync waits on the cut link between its server and the leader', () => {
    const link = boxIn(stageOf(staleRead, 'sync'), 'zookeeper').servers[0]!.link!;
    expect([1600, 4000, 6000].map((atMs) => at(link, atMs)?.text)).toEqual([
      'cut',
      'cut: sync is stuck',
      'version 1 copied',
    ]);
  });
});

test('ZooKeeper counts a pool’s tasks and claims, and its queue fills once workers are idle', () => {
  const stage = stageOf(thunderingHerd);
  const { tasks, claims, queue } = boxIn(stage, 'zookeeper').pool!;
  const countsAt = (atMs: number) => [at(tasks, atMs), at(claims, atMs), at(queue!, atMs)?.length];
  expect(countsAt(7000).slice(0, 2)).toEqual([24, 24]);
  expect(countsAt(7000)[2]).toBeLessThan(3);
  expect(countsAt(23_000).slice(0, 2)).toEqual([8, 8]);
  expect(countsAt(23_000)[2]).toBeGreaterThan(8);
  expect(last(partIn(stage, 'shop', 'count').count)).toBe(18);
});

describe('calls', () => {
  test('each attempt has a wire and a charge, and the customer is told what isn’t true', () => {
    const stage = stageOf(didItHappen);
    const charges = partIn(stage, 'bank', 'entries').entries.map(({ attempt, status }) => [
      attempt,
      last(status)?.text,
    ]);
    expect(charges).toEqual([
      [1, 'paid'],
      [2, 'paid again'],
      [3, 'paid again'],
    ]);
    expect(stage.wires.find(({ between }) => between.join() === 'shop,bank')!.attempts).toHaveLength(3);
    expect(last(partIn(stage, 'ana', 'value').value)).toMatchObject({ tone: 'harm', note: 'Bank: charged' });
  });

  test('a crowd fills the slots and is refused, far below the rate limit', () => {
    const stage = stageOf(timingNotLoad);
    const { count, jobs } = partIn(stage, 'model', 'slots');
    const { used, limit } = partIn(stage, 'limiter', 'gauge');
    expect(boxIn(stage, 'crowd', 'callers').members).toHaveLength(50);
    expect([count, new Set(jobs.map(({ slot }) => slot)).size]).toEqual([5, 5]);
    expect([at(used, 500), limit, at(partIn(stage, 'model', 'count').count, 500)]).toEqual([50, 300, 45]);
  });

  test('a count that changes at every call is thinned, but stays exact at each step and at the end', () => {
    const count: Track<number> = Array.from({ length: 5000 }, (_, seq) => [seq, seq, seq]);
    const parts: StagePart[] = [{ is: 'count', label: 'answered', tone: 'done', count }];
    const box: StageBox = {
      kind: 'panel',
      id: 'a',
      name: 'A',
      tier: 'service',
      members: [],
      condition: [],
      status: [],
      parts,
    };
    thinBoxes([box], [instantAt(1237)]);
    expect(count.length).toBeLessThan(200);
    expect([at(count, 1237), last(count)]).toEqual([1237, 4999]);
  });
});

describe('what a library does by itself', () => {
  test('it hangs up two thirds of the timeout after the last answer', () => {
    const stage = stageOf(session);
    const [part] = boxIn(stage, 'card', 'ana').parts;
    const hangUp = stage.steps.find(({ text }) => text.includes('drops the connection'))!;
    if (part?.is !== 'patience') throw new Error('no patience is shown');
    const [answeredMs, , dueMs] = part.state.findLast(([atMs]) => atMs < hangUp.atMs - 1)!;
    expect(dueMs).toBeCloseTo(hangUp.atMs, 0);
    expect(hangUp.atMs - answeredMs).toBeCloseTo((session.knobs['sessionTimeoutMs']!.value * 2) / 3, 0);
    expect(at(part.state, hangUp.atMs + 1)).toBe('suspended');
  });

  test('its retry runs past the deadline until the call ends', () => {
    const [part] = boxIn(stageOf(kazooRetry), 'card', 'ana').parts;
    if (part?.is !== 'stopwatch') throw new Error('no deadline is shown');
    expect(part).toMatchObject({ deadlineMs: 500, tone: 'harm' });
    expect(at(part.call, 4010)).toEqual({ fromMs: 1010, hangUpMs: expect.closeTo(7677, 0) });
    expect(at(part.call, 20_000)?.toMs).toBeCloseTo(7677, 0);
  });

  test('its heartbeats go on while the work stays on its line, until the process dies', () => {
    const { parts, line, listing } = boxIn(stageOf(deadHolder), 'card', 'ana');
    const [part] = parts;
    if (part?.is !== 'heartbeats') throw new Error('no heartbeats are shown');
    expect([5000, 17_000].map((ms) => at(part.beats, ms))).toEqual([1, 5]);
    expect(last(part.beats)).toBe(at(part.beats, 65_000));
    expect([60_000, 66_000].map((ms) => at(part.work, ms)?.hungMs)).toEqual([5000, undefined]);
    expect(valueAt(line, instantAt(60_000))).toBe(listing.blame?.line);
  });

  test('a holder that is done says which timeout ended it, and keeps its stuck work', () => {
    const timedOut = stageOf(deadHolder, 'work-timeout');
    expect(last(boxIn(timedOut, 'card', 'ana').status)?.text).toMatch(/timed out at 20\ss/);
    const { work } = boxIn(timedOut, 'card', 'ana').parts.find((part) => part.is === 'heartbeats')!;
    expect(last(work)?.hungMs).toBe(5000);
    expect(last(boxIn(timedOut, 'card', 'bo').status)?.text).toBe('is done');
    const impatient = storyStage(deadHolder, runOf(deadHolder, 'impatient'));
    expect(last(boxIn(impatient, 'card', 'bo').status)?.text).toBe('gave up waiting');
  });
});

test('a store shows which stamps it compared, and is blamed only if the last write loses', () => {
  const stages = ['counter-busy', 'counter-busy-phone'].map((variant) => stageOf(clocks, variant));
  expect(stages.map((stage) => last(partIn(stage, 'store', 'rivals').ruling)?.text)).toEqual(['22 > 20', '1 < 20']);
  expect(stages.map((stage) => boxIn(stage, 'panel', 'store').listing?.blame?.line)).toEqual([undefined, 1]);
});

test('while its holder hangs, only a lock that nothing renews runs down', () => {
  const stage = stageOf(whichLock, 'hung');
  const parts = ['redis', 'etcd', 'kubernetes', 'postgres'].map((id) => partIn(stage, id, 'countdown'));
  expect(parts.map(({ holder }) => at(holder!, 12_000))).toEqual(['bo', 'ana', 'ana', 'ana']);
  expect(parts.map(({ endsMs }) => at(endsMs, 9000) !== at(endsMs, 1000))).toEqual([false, true, true, false]);
});

test('a registration is blamed for the line that loses its znode, and its fix for none', () => {
  const blamed = (stage: Stage) => {
    const { lines, blame } = boxIn(stage, 'card', 'ana').listing;
    return blame && lines[blame.line]!.text.trim();
  };
  expect(blamed(stageOf(registration))).toBe("console.log('Already registered');");
  expect(blamed(stageOf(registration, 'frozen'))).toBe('await register();');
  expect(blamed(stageOf(registration, 'corrected'))).toBeUndefined();
});
