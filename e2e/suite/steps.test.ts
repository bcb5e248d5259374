import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { projects } from '../../vitest.config.ts';
import { schedule } from './schedule.ts';
import { smallestSuiteOf, stepsNamed, stepsOf, suites, type Step } from './steps.ts';

test.each(suites)('the suite %s includes every step that its steps need', (suite) => {
  const steps = stepsOf(suite);
  expect(stepsNamed(steps.map(({ name }) => name))).toEqual(steps);
});

test('`npm run test:all` runs every Vitest project once', () => {
  const names = projects.map(({ test }) => test!.name as string);
  const run = stepsOf('all')
    .filter(({ name, report }) => report === 'vitest' && !name.startsWith('newest-node'))
    .flatMap(({ command }) => command.match(/(?<=--project )\S+/g) ?? []);
  expect(run.toSorted()).toEqual(names.toSorted());
});

test('`npm test` doesn’t build the site, and CI runs all of its steps', () => {
  const quick = stepsOf('quick');
  expect(quick.map(({ name }) => name)).toEqual(['unit-packages', 'packages', 'core', 'live', 'unit', 'dev-journeys']);
  expect(stepsOf('ci')).toEqual(expect.arrayContaining(quick));
});

test('CI leaves only the other browsers, kazoo’s suite and the newest Node’s slow tests to `npm run test:all`', () => {
  const left = stepsOf('all').filter((step) => !stepsOf('ci').includes(step));
  expect(left.map(({ name }) => name)).toEqual(['browsers', 'newest-node-long', 'kazoo', 'firefox', 'webkit']);
});

test.each([
  ['unit', 'quick'],
  ['long', 'ci'],
  ['firefox', 'all'],
])('the step %s, named alone, runs as in the suite %s', (name, suite) => {
  expect(smallestSuiteOf(stepsNamed([name]))).toBe(suite);
});

test.each(suites)('in the suite %s, no test runs while system packages are installed', async (suite) => {
  const running = new Set<Step>();
  const isInstall = ({ command }: Step) => command.includes('suite/install.ts');
  const beside: string[] = [];
  await schedule(stepsOf(suite), {
    processors: 8,
    signal: new AbortController().signal,
    async run(step) {
      running.add(step);
      if ([...running].some(isInstall)) for (const { name, report } of running) if (report) beside.push(name);
      for (let turn = 0; turn < (isInstall(step) ? 20 : 1); turn++) await setImmediate();
      running.delete(step);
      return 'passed';
    },
  });
  // In `npm test`, the unit tests use nothing that is installed after them.
  expect(new Set(beside)).toEqual(new Set(suite === 'quick' ? ['unit'] : []));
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
