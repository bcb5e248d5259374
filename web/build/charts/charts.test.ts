import { describe, expect, test } from 'vitest';
import { eventName, shownMoves, useOf } from '../../../core/frame/chart/chart.ts';
import { remarkOf } from '../../../core/frame/chart/code.ts';
import { describeScene, machinesOf, newsOf, sceneOf } from '../../../core/frame/chart/scene.ts';
import { drawChart, drawWhole, segmentsOf } from '../../../core/frame/chart/shapes.ts';
import { commonTriggers, machineWords } from '../../../core/frame/chart/word-table.ts';
import { triggerKeys, triggerWords } from '../../../core/frame/chart/words.ts';
import { touch } from '../../../core/frame/figure/shape.ts';
import { planStage } from '../../../core/frame/stage/plan.ts';
import { lessons } from '../../../lessons/index.ts';
import { findLesson } from '../../../lessons/kit/choose.ts';
import { variantOf } from '../../../lessons/kit/model.ts';
import { stageFor } from '../../../lessons/kit/stage.ts';
import { movesIn, runOf } from '../runs.ts';
import { chartOf } from './chart-of.ts';
import { allMachines } from './charts.ts';
import { elkIn } from './elk.ts';
import { descendantsOf, graphOf, pathOf, transitionsOf, triggerOf } from './graph.ts';

const machines = allMachines();
const machineOf = (id: string) => machines.get(id)!.machine;

describe('plain words', () => {
  const used = [...machines].filter(([, { users }]) => users.length > 0);

  test.each(used.map(([id]) => id))('every arrow of %s has them', (id) => {
    const unlisted = graphOf(machineOf(id)).arrows.flatMap(({ to, triggers }) =>
      triggers.filter((trigger) => trigger.event !== '' && !triggerWords(id, trigger, to).isListed),
    );
    expect(unlisted).toEqual([]);
  });

  function keysOf(id: string): string[] {
    const { root } = machineOf(id);
    const triggers = [root, ...descendantsOf(root)].flatMap(transitionsOf).map(triggerOf);
    const onArrows = graphOf(machineOf(id)).arrows.flatMap((arrow) =>
      arrow.triggers.flatMap((trigger) => triggerKeys(trigger, arrow.to)),
    );
    return [...onArrows, ...triggers.flatMap((trigger) => triggerKeys(trigger, undefined))];
  }

  test('the tables name only states, events and guards that exist', () => {
    const unknown = Object.entries(machineWords).flatMap(([id, { states = {}, triggers = {}, successes = [] }]) => {
      const known = [...descendantsOf(machineOf(id).root).map(pathOf), ...keysOf(id)];
      return [...Object.keys({ ...states, ...triggers }), ...successes].flatMap((key) =>
        known.includes(key) ? [] : `${id}: ${key}`,
      );
    });
    const anywhere = [...machines.keys()].flatMap(keysOf);
    expect([...unknown, ...Object.keys(commonTriggers).filter((key) => !anywhere.includes(key))]).toEqual([]);
  });

  test('a trigger that no table has is spelled from its name', () => {
    const spelled = ['soldOut', eventName('xstate.after.restOfTerm.m.held')].map((event) =>
      triggerWords('m', { event }),
    );
    expect(spelled.map(({ text }) => text)).toEqual(['“sold out” arrives', 'the rest of term timer fires']);
  });

  test('a guard and an outcome are told only if the trace says which of two held', () => {
    const move = { from: 'trying', to: 'idle', event: 'settled' };
    const moves = [{ ...move, guard: 'hasSucceeded' }, { ...move, guard: 'hasFailed, isHopeless' }, move];
    expect(shownMoves(graphOf(machineOf('retry')), moves).map(({ words, to }) => [words, to?.words])).toEqual([
      ['the try succeeds', 'has the answer'],
      ['the last try fails', 'has given up'],
      ['the call ends', 'is idle'],
    ]);
  });
});

test('a run that only fails still shows the way to success', () => {
  const graph = graphOf(machineOf('retry'));
  const failure = { from: 'trying', to: 'idle', event: 'settled', guard: 'hasFailed' };
  const arrowsOf = (move: typeof failure) => useOf(graph, shownMoves(graph, [move])).arrows.toSorted();
  expect(arrowsOf(failure)).toEqual(['trying>idle:failed', 'trying>idle:succeeded>success']);
  expect(arrowsOf({ ...failure, guard: 'hasSucceeded' })).toEqual(['trying>idle:succeeded>success']);
});

test.each([
  ['runs-twice', 'bo', ['scheduledJob', 'lock', 'session']],
  ['idempotency', 'shop-1', []],
])('in %s, %s offers the machines %j', (id, box, expected) => {
  const lesson = findLesson(lessons, id);
  const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, 'as-written')));
  expect(machinesOf(stage, box).map((machine) => machine.id)).toEqual(expected);
});

test('a watch is no way on from the end of its session until it is set again', async () => {
  const lesson = findLesson(lessons, 'lost-watch');
  const chart = await chartOf(machineOf('follower'), { told: [], all: [] }, elkIn(process.cwd()));
  function nextAt(variant: string, times: number[]): string[] {
    const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, variant)));
    const machine = machinesOf(stage, 'ana')[0]!;
    const instants = times.map((atMs) => ({ atMs, seq: Infinity }));
    return instants.map((now) => sceneOf(chart, { stage, machine, box: 'ana', now, since: now }).next);
  }
  const [set, gone] = ['the watch fires', 'Ana waits for a watch to fire, but no watch is set.'];
  const isSet: unknown = expect.stringContaining(set);
  expect(nextAt('as-written', [17_000, 19_000, 26_000])).toEqual([isSet, gone, gone]);
  // Here the watch has fired during the outage, and its notification never arrives.
  expect(nextAt('only-watches', [17_000, 26_000])).toEqual([isSet, isSet]);
  expect(nextAt('only-watches', [19_000])).toEqual(['Ana can move on when a new session starts.']);
});

test.each([
  ['lock-recipe', 'as-written', 'if prev := before(me):', 'znode ahead deleted'],
  ['two-holders', 'as-written', 'save(report)', ''],
  ['lost-watch', 'as-written', 'watch=refresh', '~watch ~fires'],
  ['lost-watch', 'only-watches', 'on_new_session(set_watch)', 'request ends'],
  ['orphan-lock', 'as-written', 'except ConnectionLoss: pass', 'delete works or fails'],
  ['registration', 'as-written', 'except NodeExists: pass', 'gets NodeExists'],
  ['did-it-happen', 'as-written', 'try: return charge(order)', 'time to retry'],
  ['timing-not-load', 'as-written', 'limiter.acquire()', 'turn comes'],
])('the chart of %s/%s blames “%s” and its arrow, but not in advance', async (id, variant, code, label) => {
  const lesson = findLesson(lessons, id);
  const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, variant)));
  const machine = stage.machines![0]!;
  const chart = await chartOf(machineOf(machine.id), { told: [], all: [] }, elkIn(process.cwd()));
  const [first, last] = [stage.steps[0]!, stage.steps.at(-1)!].map((now) =>
    sceneOf(chart, { stage, machine, box: machine.actors[0]!.box, now, since: now }),
  );
  const red = drawChart(chart, last!, 750).shapes.flatMap((shape) =>
    shape.is === 'text' && shape.look.includes('harm')
      ? `${shape.look.includes('struck') ? '~' : ''}${shape.text}`
      : [],
  );
  expect([first!.remark?.kind === 'bug', last!.remark?.code, red.join(' ')]).toEqual([false, code, label]);
});

test.each([
  ['lock-recipe', 'corrected', 'fix'],
  ['two-holders', 'corrected', 'fix'],
  ['lost-watch', 'also-reads', 'fix'],
  ['did-it-happen', 'corrected', 'fix'],
  ['timing-not-load', 'semaphore', 'fix'],
  ['timing-not-load', 'jitter', 'change'],
])(
  'the chart of %s/%s calls its changed line a %s, and names only an arrow that the run takes',
  (id, variant, kind) => {
    const lesson = findLesson(lessons, id);
    const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, variant)));
    const machine = stage.machines![0]!;
    const graph = graphOf(machineOf(machine.id));
    const remark = remarkOf(stage, machine, stage.steps[0]!);
    expect(remark?.kind).toBe(kind);
    expect([undefined, ...useOf(graph, shownMoves(graph, machine.moves)).arrows]).toContain(remark!.arrow);
  },
);

test.each([
  { width: 752, height: 519 },
  { width: 328, height: 339 },
])('at $width px, a chart leaves the tiers above and below it in view', (size) => {
  const lesson = findLesson(lessons, 'two-holders');
  const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, 'as-written')));
  const { frames, chart, height } = planStage(stage, size, { chart: true });
  const others = stage.boxes.filter(({ tier }) => tier !== 'code').map(({ id }) => frames.get(id)!);
  expect(others.map((frame) => touch(frame, chart!))).toEqual([false, false]);
  expect(height).toBeCloseTo(size.height);
  expect(chart!.height).toBeGreaterThanOrEqual(176);
});

describe('the chart of a lock that takes any deletion for its turn', async () => {
  const lesson = findLesson(lessons, 'lock-recipe');
  const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, 'as-written')));
  const machine = machinesOf(stage, 'cleo')[0]!;
  const told = [machine.moves, movesIn(lesson, variantOf(lesson, 'corrected'))[machine.id]!];
  const chart = await chartOf(machineOf(machine.id), { told, all: told.flat() }, elkIn(process.cwd()));
  const cleo = machine.actors.find(({ box }) => box === 'cleo')!;
  const [atMs, seq] = cleo.moves.find(([, , move]) => machine.moves[move]!.to === 'held')!;
  const place = { stage, machine, box: 'cleo', now: { atMs, seq: Infinity }, since: { atMs, seq: seq - 1 } };
  const scene = sceneOf(chart, place);

  test('lights the transition, spells it out, and blames only the second holder', () => {
    expect(scene.lit?.arrow).toBe('queued.waiting>held');
    expect(scene.lit).toMatchObject({ isNew: true, isWrong: true });
    expect(scene.lit?.sentence).toBe('Cleo holds the lock, because the znode ahead is deleted.');
    expect(scene.next).toBe('Cleo can move on when release() is called.');
    expect(describeScene(scene).join('\n')).toContain('“holds the lock”: Ana, Cleo. Something is wrong for Cleo.');
    const looks = drawChart(chart, scene, 750).shapes.flatMap((shape) => (shape.is === 'rect' ? [shape.look] : []));
    expect(looks.filter((look) => /^solid (holds|harm)$/.test(look)).slice(0, 2)).toEqual([
      'solid holds',
      'solid harm',
    ]);
  });

  test('tags the arrow at fault, so that it doesn’t depend on colour', () => {
    expect(drawChart(chart, scene, 750).shapes).toContainEqual(expect.objectContaining({ text: 'bug' }));
  });

  test('has news only for the box that moves, in the step in which it moves', () => {
    const places = [place, { ...place, box: 'ana' }, { ...place, since: place.now }];
    expect(places.map((one) => newsOf(chart, one))).toEqual([scene.lit!.sentence, undefined, undefined]);
  });

  test('tells the way on for the pressed box if the last to move has none', () => {
    const [endMs, endSeq] = machine.actors.find(({ box }) => box === 'bo')!.moves.at(-1)!;
    const { lit, next } = sceneOf(chart, { ...place, box: 'ana', now: { atMs: endMs, seq: endSeq } });
    expect([lit?.state, next]).toEqual(['failed', 'Ana can move on when release() is called.']);
  });

  test('doesn’t pass off a move of seconds ago as this step’s, and says who is still mistaken', () => {
    const later = { ...place, now: { atMs: atMs + 2000, seq: Infinity } };
    const { lit, still, wrongArrows } = sceneOf(chart, later);
    expect(wrongArrows).toEqual(['queued.waiting>held']);
    expect([lit?.isNew, still]).toEqual([false, 'Cleo is still in “holds the lock”, and got there by mistake.']);
    expect(sceneOf(chart, { ...later, box: 'ana' }).still).toBe(still);
  });

  test('is not wrong a moment earlier', () => {
    const before = sceneOf(chart, { ...place, now: place.since });
    expect(before.states.find(({ path }) => path === 'held')).toMatchObject({ names: ['Ana'], wrongNames: [] });
  });

  test('fits a desktop’s card, and a phone’s width', () => {
    const [wide, narrow] = [750, 336].map((width) => drawChart(chart, scene, width).view);
    expect(wide!.width).toBeLessThanOrEqual(748);
    expect(wide!.height).toBeLessThanOrEqual(272);
    expect(narrow!.width).toBeLessThanOrEqual(326);
  });

  test('has each label on its own line, and on nothing else', () => {
    for (const { states, arrows } of chart.parts.flatMap(({ wide, narrow }) => [wide, narrow ?? wide])) {
      const routes = Object.values(arrows);
      for (const route of routes) {
        const others = routes
          .filter((other) => other !== route)
          .flatMap((other) => [other.label, ...segmentsOf(other)]);
        expect([...others, ...Object.values(states)].filter((box) => touch(route.label, box))).toEqual([]);
        expect(segmentsOf(route).some((segment) => touch(route.label, segment))).toBe(true);
      }
    }
  });

  test('can be drawn for a run that no layout was made for', () => {
    const moves = [...machine.moves, { from: 'queued.waiting', to: 'failed', event: 'expired' }];
    const { shapes } = drawChart(chart, sceneOf(chart, { ...place, machine: { ...machine, moves } }), 336);
    expect(shapes).toContainEqual(expect.objectContaining({ text: 'session' }));
  });

  test('has its nested states in the whole machine', () => {
    const { focus } = drawWhole(chart.whole, ['queued.watching']);
    expect(focus).toBe(chart.whole.layout.states['queued.watching']);
    expect(touch(focus!, chart.whole.layout.states['queued']!)).toBe(true);
  });
});
