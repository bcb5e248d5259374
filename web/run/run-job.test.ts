import { expect, test } from 'vitest';
import { parseDecision } from '../../core/simulator/scenario/decision.ts';
import { readTrace } from '../../core/trace/ndjson.ts';
import { lessons } from '../../lessons/index.ts';
import { defaultKnobs } from '../../lessons/kit/knobs.ts';
import { runJob } from './run-job.ts';
import type { RunJob } from './job.ts';

const lesson = lessons.find(({ id }) => id === 'timing-not-load')!;
const job = { lesson: lesson.id, variant: 'burst', knobs: { ...defaultKnobs(lesson), callers: 8 }, decisions: [] };
const repliesTo = (asked: RunJob) => runJob(asked, lessons);

test('a run comes with its index and its verdicts', () => {
  const [answer, ...more] = repliesTo({ ...job, task: { kind: 'run', seed: 7 } });
  expect(more).toEqual([]);
  if (answer?.kind !== 'run') throw new Error(JSON.stringify(answer));
  expect(answer.run.index.cast.callers).toHaveLength(8);
  expect(answer.run.findings.map(({ verdict }) => verdict)).toContain('holds');
  expect(answer.run.index.moments.some(({ decisive }) => decisive)).toBe(true);
});

test('replies can be cloned', () => {
  for (const answer of repliesTo({ ...job, variant: 'lock', task: { kind: 'run', seed: 7 } }))
    expect(structuredClone(answer)).toEqual(answer);
});

test('a check replies once per seed', () => {
  const answers = [...repliesTo({ ...job, task: { kind: 'check', seeds: [1, 2, 3] } })];
  expect(answers.map((answer) => answer.kind === 'checked' && answer.seed)).toEqual([1, 2, 3]);
});

test('a saved run is the file that the command line would write', () => {
  const [answer] = repliesTo({ ...job, task: { kind: 'save', seed: 7 } });
  if (answer?.kind !== 'saved') throw new Error(JSON.stringify(answer));
  const trace = readTrace(answer.ndjson);
  expect(trace.truncated).toBe(false);
  expect(trace.header).toMatchObject({ lesson: 'timing-not-load', variant: 'burst', seed: 7 });
});

test('killing a process that isn’t in the run changes nothing', () => {
  const task = { kind: 'save', seed: 7 } as const;
  const kill = (process: string) => [...repliesTo({ ...job, decisions: [parseDecision(`kill:${process}@5`)], task })];
  expect(kill('caller-9')).toEqual([...repliesTo({ ...job, task })]);
  expect(kill('caller-8')).not.toEqual([...repliesTo({ ...job, task })]);
});

test('an unknown lesson is an error', () => {
  const job: RunJob = { lesson: 'no-such', variant: 'x', knobs: {}, decisions: [], task: { kind: 'run', seed: 1 } };
  expect(() => [...repliesTo(job)]).toThrow('there is no lesson no-such/x');
});

test('the run of a lesson comes with its figure, past the end of the run, and its events are decisive', () => {
  const knobs = { sessionTimeoutMs: 10_000, silentFromMs: 2000, silenceMs: 60_000, workMs: 4500, latencyMs: 10 };
  const task = { kind: 'run', seed: 7 } as const;
  const [answer] = repliesTo({ lesson: 'two-holders', variant: 'as-written', knobs, decisions: [], task });
  if (answer?.kind !== 'run') throw new Error(JSON.stringify(answer));
  const { figure, index } = answer.run;
  expect(figure.lanes.map(({ name }) => name)).toEqual(['Lock', 'Ana', 'Bo', 'Report']);
  expect(figure.endMs).toBe(Math.round(index.endMs));
  // The late write is the last event: there has to be room to see what it wrote.
  expect(figure.endMs - figure.lanes.at(-1)!.spans.at(-1)!.fromMs).toBeGreaterThan(5000);
  expect(index.moments.find(({ caption }) => caption.startsWith('Ana: late write.'))?.decisive).toBe(true);
});

test('a recording gives the recorded run, and any other file is an error', () => {
  const [run] = repliesTo({ ...job, task: { kind: 'run', seed: 7 } });
  const [saved] = repliesTo({ ...job, task: { kind: 'save', seed: 7 } });
  if (run?.kind !== 'run' || saved?.kind !== 'saved') throw new Error('neither run nor file');
  const [read] = repliesTo({ ...job, task: { kind: 'read', ndjson: saved.ndjson } });
  if (read?.kind !== 'run') throw new Error(JSON.stringify(read));
  expect(read.run.index.moments).toEqual(run.run.index.moments);
  expect(read.run.findings).toEqual(run.run.findings);
  const html = { kind: 'read', ndjson: '<!doctype html>' } as const;
  expect(() => [...repliesTo({ ...job, task: html })]).toThrow(/^line 1: this is not a trace/);
});

test('a run’s figure can be drawn again', () => {
  const task = { kind: 'draw', seed: 7 } as const;
  expect([...repliesTo({ ...job, task })]).toMatchObject([{ kind: 'drawn', figure: { lanes: expect.any(Array) } }]);
});
