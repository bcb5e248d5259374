import { describe, expect, test } from 'vitest';
import { arrowKey, eventName, shownMoves, wordsBeneathName } from '../../../core/pictures/statechart/chart.ts';
import { remarkOf } from '../../../core/pictures/statechart/running/code.ts';
import { statesIn } from '../../../core/pictures/statechart/diagram.ts';
import { drawChart, layoutOf } from '../../../core/pictures/statechart/running/draw-chart.ts';
import { drawDiagram } from '../../../core/pictures/statechart/static/draw-diagram.ts';
import { passesThrough, placeLabels } from '../../../core/pictures/statechart/running/labels.ts';
import { layOut } from '../../../core/pictures/statechart/running/layout.ts';
import { outlineOf } from '../../../core/pictures/statechart/running/outline.ts';
import { describeScene, machinesOf, newsOf, sceneOf } from '../../../core/pictures/statechart/running/scene.ts';
import { commonTriggers, machineWords } from '../../../core/pictures/statechart/word-table.ts';
import { triggerKeys, triggerWords, headlineOf } from '../../../core/pictures/statechart/words.ts';
import { touch, isInside } from '../../../core/pictures/shapes/shape.ts';
import { planStage } from '../../../core/pictures/stage/paint/plan.ts';
import { lessons } from '../../../lessons/index.ts';
import { findLesson } from '../../../lessons/kit/choose.ts';
import { variantOf } from '../../../lessons/kit/model.ts';
import { stageFor } from '../../../lessons/kit/stage.ts';
import { storyStage } from '../../../lessons/kit/story-stage.ts';
import { runOf } from '../runs.ts';
import { chartOf } from './chart-of.ts';
import { allMachines } from './charts.ts';
import { elkIn } from './elk.ts';
import { descendantsOf, graphOf, pathOf, transitionsOf, triggerOf } from './graph.ts';

const room = { x: 0, y: 0, width: 750, height: 270 };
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

test('the words beneath a name don’t repeat it', () => {
  const beneath = (id: string) =>
    graphOf(machineOf(id))
      .states.slice(0, 3)
      .map(({ short, words }) => wordsBeneathName(short, words));
  expect(beneath('breaker')).toEqual([['calls pass'], ['refuses calls'], ['on trial']]);
  expect(beneath('session').flat()).not.toContain('connects');
  expect(beneath('retry').slice(0, 2)).toEqual([[], []]);
});

test('a run that only fails still shows the way to success', () => {
  const graph = graphOf(machineOf('retry'));
  const failure = { from: 'trying', to: 'idle', event: 'settled', guard: 'hasFailed' };
  const arrowsOf = (move: typeof failure) =>
    outlineOf(graph, shownMoves(graph, [move]))
      .arrows.map(arrowKey)
      .toSorted();
  expect(arrowsOf(failure)).toEqual(['trying>idle:failed', 'trying>idle:succeeded>success']);
  expect(arrowsOf({ ...failure, guard: 'hasSucceeded' })).toEqual(['trying>idle:succeeded>success']);
});

test('a run without faults shows the way that a fault would take', () => {
  const graph = graphOf(machineOf('lock'));
  const { arrows } = outlineOf(graph, shownMoves(graph, [{ from: 'held', to: 'releasing', event: 'release' }]));
  expect(arrows.map(arrowKey)).toEqual(expect.arrayContaining(['held>doubtful', 'held>lost']));
});

test.each([
  { from: 'suspended', to: 'expired', event: 'received' },
  { from: 'connecting', to: 'connected', event: 'received' },
])('a session that only goes from $from to $to still shows how it would reconnect', (move) => {
  const graph = graphOf(machineOf('session'));
  const { arrows } = outlineOf(graph, shownMoves(graph, [move]));
  expect(arrows).toContainEqual(expect.objectContaining({ from: 'suspended', to: 'connected' }));
});

test('a chart that is too large for its room grows downwards, and leads its arrows around the states', () => {
  const graph = graphOf(machineOf('lock'));
  const arrows = graph.arrows.map(({ from, to }) => ({ from, to, words: 'it moves on' }));
  const outline = { states: graph.states, arrows, isCounted: false };
  const layout = layOut({ outline, room: { ...room, width: 328, height: 80 } });
  const states = Object.values(layout.states);
  expect([layout.room.width <= 328, layout.room.height > 80]).toEqual([true, true]);
  expect(Object.values(layout.routes).filter((route) => states.some((box) => passesThrough(route, box)))).toEqual([]);
});

test.each([
  ['runs-twice', 'bo', ['scheduledJob', 'lock', 'session']],
  ['idempotency', 'shop-1', []],
])('in %s, %s offers the machines %j', (id, box, expected) => {
  const lesson = findLesson(lessons, id);
  const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, 'as-written')));
  expect(machinesOf(stage, box).map((machine) => machine.id)).toEqual(expected);
});

test('a finished run keeps the timers that drain its states', () => {
  const lesson = findLesson(lessons, 'did-it-happen');
  const [retry] = stageFor(lesson, runOf(lesson, variantOf(lesson, 'as-written'))).machines!;
  expect(retry!.actors[0]!.timers).toHaveProperty(['backoff@waiting']);
});

test('the end of an older session doesn’t end the new one’s watch', () => {
  const lesson = findLesson(lessons, 'registration');
  const stage = storyStage(lesson, runOf(lesson, variantOf(lesson, 'corrected')));
  const machine = machinesOf(stage, 'ana')[0]!;
  const now = stage.steps.at(-1)!;
  const { arrows } = sceneOf(graphOf(machineOf(machine.id)), { stage, machine, box: 'ana', now, since: now });
  expect(arrows['registering.waiting>registering']).not.toHaveProperty('isBlocked');
});

test('a watch is no way on from the end of its session until it is set again', () => {
  const lesson = findLesson(lessons, 'lost-watch');
  const chart = graphOf(machineOf('follower'));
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
  ['lock-recipe', 'as-written', 'if ((prev = await ahead(me))) {', 'znode ahead deleted'],
  ['two-holders', 'as-written', 'await report.write(text);', ''],
  ['lost-watch', 'as-written', 'await refresh();', '~watch fires'],
  ['lost-watch', 'only-watches', "zk.on('expired', () => zk.exists('/price', refresh));", 'request ends'],
  ['orphan-lock', 'as-written', 'console.warn(error);', 'delete works or fails'],
  ['registration', 'as-written', "console.log('Already registered');", 'gets NodeExists'],
  ['did-it-happen', 'as-written', 'await bank.charge(order);', 'time to retry'],
  ['timing-not-load', 'as-written', "await rateLimit('300 a minute');", 'turn comes'],
])('the chart of %s/%s blames “%s” and its arrow, but not in advance', (id, variant, code, label) => {
  const lesson = findLesson(lessons, id);
  const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, variant)));
  const machine = stage.machines![0]!;
  const chart = graphOf(machineOf(machine.id));
  const [first, last] = [stage.steps[0]!, stage.steps.at(-1)!].map((now) =>
    sceneOf(chart, { stage, machine, box: machine.actors[0]!.box, now, since: now }),
  );
  const red = drawChart(last!, room).shapes.flatMap((shape) =>
    shape.is === 'text' && shape.look.includes('harm')
      ? `${shape.look.includes('struck') ? '~' : ''}${shape.text}`
      : [],
  );
  expect([first!.remark?.kind === 'bug', last!.remark?.code, headlineOf(red.join(' '))]).toEqual([false, code, label]);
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
    expect([undefined, ...shownMoves(graph, machine.moves).map(({ arrow }) => arrow && arrowKey(arrow))]).toContain(
      remark!.arrow,
    );
  },
);

test.each([
  { width: 752, height: 519 },
  { width: 328, height: 339 },
])('at $width px, a chart leaves the tiers above and below it in view', (size) => {
  const lesson = findLesson(lessons, 'two-holders');
  const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, 'as-written')));
  const { frames, chart, height } = planStage(stage, size, { chart: true });
  const others = stage.boxes.filter(({ tier }) => tier !== 'client').map(({ id }) => frames.get(id)!);
  expect(others.map((frame) => touch(frame, chart!))).toEqual([false, false]);
  expect(height).toBeCloseTo(size.height);
  expect(chart!.height).toBeGreaterThanOrEqual(176);
});

describe('the chart of a lock that takes any deletion for its turn', async () => {
  const lesson = findLesson(lessons, 'lock-recipe');
  const stage = stageFor(lesson, runOf(lesson, variantOf(lesson, 'as-written')));
  const machine = machinesOf(stage, 'cleo')[0]!;
  const chart = await chartOf(machineOf(machine.id), elkIn(process.cwd()));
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
    const { shapes } = drawChart(scene, room, stage);
    const markLook = (letter: string) =>
      shapes[shapes.findIndex((shape) => shape.is === 'text' && shape.text === letter) - 1];
    expect(['A', 'C'].map(markLook)).toMatchObject([{ look: 'solid ink' }, { look: 'solid waits' }]);
  });

  test('has the states’ short names in bold, where there is room', () => {
    const namesIn = (given: typeof room) =>
      drawChart(scene, given, stage).shapes.filter(
        (shape) => shape.is === 'text' && shape.text === 'waiting' && shape.look === 'ink strong',
      );
    expect(namesIn({ ...room, height: 400 })).toMatchObject([{ look: 'ink strong' }]);
    expect(namesIn({ ...room, width: 328, height: 120 })).toEqual([]);
  });

  test('tags the arrow at fault, so that it doesn’t depend on colour', () => {
    expect(drawChart(scene, room, stage).shapes).toContainEqual(expect.objectContaining({ text: 'bug' }));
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

  test.each([
    [752, 110],
    [370, 150],
    [328, 120],
  ])('fits %i × %i px, with no arrow through a state and no label on anything else', (width, height) => {
    const given = { x: 0, y: 0, width, height };
    const layout = layoutOf(scene, given);
    const labels = placeLabels(
      layout,
      Object.entries(scene.arrows).map(([key, { words }]) => [key, words]),
    );
    const boxes = [...Object.values(layout.states), ...labels.values()];
    expect(labels.size).toBeGreaterThan(0);
    expect(
      boxes.filter((box) => !isInside(box, given) || boxes.some((other) => other !== box && touch(box, other))),
    ).toEqual([]);
    for (const [key, route] of Object.entries(layout.routes))
      expect(
        boxes.filter((box) => box !== labels.get(key) && passesThrough(route, box)),
        key,
      ).toEqual([]);
  });

  test('has its nested states in the whole machine', () => {
    const { focus } = drawDiagram(chart.whole, ['queued.watching']);
    const boxOf = (path: string) =>
      chart.whole.layout.states[statesIn(chart.whole.diagram.root).find((state) => state.path === path)!.id]!;
    expect(focus).toBe(boxOf('queued.watching'));
    expect(isInside(focus!, boxOf('queued'))).toBe(true);
  });
});
