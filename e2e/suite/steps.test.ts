import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import config from '../../vitest.config.ts';
import { schedule } from './schedule.ts';
import { stepsNamed, stepsOf, suites } from './steps.ts';

test.each(suites)('the suite %s includes every step that its steps need', (suite) => {
  const steps = stepsOf(suite);
  expect(stepsNamed(steps.map(({ name }) => name))).toEqual(steps);
});

test('`npm run test:all` runs every Vitest project once', () => {
  const projects = (config.test!.projects as { test: { name: string } }[]).map(({ test }) => test.name);
  const run = stepsOf('all')
    .filter(({ report }) => report === 'vitest')
    .flatMap(({ command }) => command.match(/(?<=--project )\S+/g) ?? []);
  expect(run.toSorted()).toEqual(projects.toSorted());
});

test('on two processors, the unit tests run while the site is being built', async () => {
  const ended: string[] = [];
  await schedule(stepsOf('quick'), {
    processors: 2,
    signal: new AbortController().signal,
    async run({ name }) {
      if (name === 'site') await setImmediate();
      ended.push(name);
      return 'passed';
    },
  });
  expect(ended.slice(ended.indexOf('site'))).toEqual(['site', 'unit-site', 'journeys']);
});

test.each([1, 2, 8])(
  'on %i processors, format, types and lint start before other steps that are ready',
  async (processors) => {
    const started: string[] = [];
    await schedule(stepsOf('ci'), {
      processors,
      signal: new AbortController().signal,
      async run(step) {
        if (step.processors !== 'none') started.push(step.name);
        await setImmediate();
        return 'passed';
      },
    });
    expect(started.slice(0, 4)).toEqual(['core', 'format', 'types', 'lint']);
  },
);

test.each([1, 2, 8])(
  'on %i processors, the only tests that compute beside live-long are simulations',
  async (processors) => {
    const running = new Set<string>();
    const beside = new Set<string>();
    await schedule(stepsOf('ci'), {
      processors,
      signal: new AbortController().signal,
      async run({ name, report, processors }) {
        if (name === 'live-long' || (report && processors !== 'none')) running.add(name);
        if (running.has('live-long')) for (const other of running) beside.add(other);
        const turns = { unit: 20, 'live-long': 40 }[name] ?? 1;
        for (let turn = 0; turn < turns; turn++) await setImmediate();
        running.delete(name);
        return 'passed';
      },
    });
    expect([...beside].toSorted()).toEqual(['live-long', 'simulations']);
  },
);

test('the unit tests need no server, browser or site', () => {
  expect(stepsNamed(['unit']).map(({ name }) => name)).toEqual(['unit-packages', 'core', 'unit']);
});

test('an unknown step is refused with the names of the known ones', () => {
  expect(() => stepsNamed(['unti'])).toThrow(/^Unknown step "unti"\. The steps are: .*\bunit\b/);
});
