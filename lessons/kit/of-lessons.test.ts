import { expect, test } from 'vitest';
import type { Figure, Lane } from '../../core/frame/figure/figure.ts';
import { simulate } from '../../core/sim/simulate.ts';
import { choose, findLesson } from './choose.ts';
import { runOf } from './fixtures/means.ts';
import { lessons } from '../index.ts';
import { defaultKnobs } from './knobs.ts';
import { headerOf, scenarioOf, draw } from './run.ts';
import { sentencesOf } from './of-lessons.ts';
import { run } from '../../core/language/index.ts';

/** Of a lesson's lanes, those that its sentences draw as well; `theirs=ours` where those have another name, and another tone. */
const lanes: Record<string, string[]> = {
  'two-holders': ['lock', 'ana', 'bo', 'resource'],
  'dead-holder': ['lock', 'bo'],
  'orphan-lock': ['ana', 'cleo', 'dan'],
  'leader-election': ['ana', 'bo'],
  registration: ['entry', 'ana'],
  'did-it-happen': ['shop', 'bank'],
  session: ['session=entry'],
  'circuit-breaker': ['service', 'breaker'],
  'retry-storm': ['ana', 'app', 'framework', 'library', 'the-model=service'],
};

/** A text has fewer calls than the lesson. */
const knobs: Record<string, Record<string, string>> = { 'circuit-breaker': { perSecond: '10', failing: '10' } };

function barsOf({ spans }: Lane, endMs: number) {
  return spans
    .filter(({ look, fromMs }) => look !== 'none' && fromMs < endMs)
    .map(({ look, tone, wrong = false, fromMs, toMs }) => [look, tone, wrong, fromMs, Math.min(toMs, endMs)] as const);
}

/** A lesson may pick out a part of a bar, such as the time that is left of a session. It's still one bar. */
function joined(lane: Lane): Lane {
  const spans: Lane['spans'] = [];
  for (const span of lane.spans) {
    const last = spans.at(-1);
    if (last?.toMs === span.fromMs && last.look === span.look && last.says === span.says) last.toMs = span.toMs;
    else spans.push({ ...span });
  }
  return { ...lane, spans };
}

test.each(Object.entries(lanes))('%s says in sentences what it shows', (id, compared) => {
  const lesson = findLesson(lessons, id);
  const choices = choose(lesson, { knobs: Object.entries(knobs[id] ?? {}) });
  const header = headerOf(lesson, choices, { world: 'sim' });
  const theirs = draw(lesson, simulate({ header, scenario: scenarioOf(lesson, choices, header) }));
  const { figure: ours, judged = [], diagnostics } = run(sentencesOf(id, choices.knobs)!);
  expect([diagnostics, judged.map(({ holds }) => holds)]).toEqual([[], [true]]);
  const endMs = Math.min(theirs.endMs, ours!.endMs);
  for (const lane of compared) {
    const [id, other = id] = lane.split('=');
    const drawn = theirs.lanes.find((lane) => lane.id === id)!;
    const their = barsOf(id === 'session' ? joined(drawn) : drawn, endMs);
    const our = barsOf(
      ours!.lanes.find((lane) => lane.id === other)!,
      endMs,
    );
    const looks = (bars: typeof our) => bars.map((bar) => bar.slice(0, id === other ? 3 : 1));
    expect(looks(our), lane).toEqual(looks(their));
    for (const [at, [, , , fromMs, toMs]] of their.entries()) {
      // Messages take a little longer or less: another network, and another seed.
      expect(Math.abs(fromMs - our[at]![3]), lane).toBeLessThanOrEqual(50);
      expect(Math.abs(toMs - our[at]![4]), lane).toBeLessThanOrEqual(50);
    }
  }
});

test('orphan-lock draws Bo’s empty place in ZooKeeper’s lane, and its sentences draw it in his own', () => {
  const lesson = findLesson(lessons, 'orphan-lock');
  const theirs = draw(lesson, runOf(lesson, 'as-written'));
  const ours = run(sentencesOf(lesson.id, defaultKnobs(lesson))!).figure!;
  const ghostsIn = ({ lanes }: Figure, id: string) =>
    barsOf(
      lanes.find((lane) => lane.id === id)!,
      theirs.endMs,
    ).flatMap(([look, , , ...times]) => (look === 'ghost' ? times.map((ms) => Math.round(ms / 1000)) : []));
  expect([ghostsIn(theirs, 'place'), ghostsIn(ours, 'bo')]).toEqual([
    [6, 30],
    [6, 30],
  ]);
});

test('a lesson that no text can say has none', () => {
  const lesson = findLesson(lessons, 'clocks');
  expect(sentencesOf('clocks', defaultKnobs(lesson))).toBeUndefined();
});
