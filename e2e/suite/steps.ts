/** Everything that `npm test`, CI and `npm run test:all` run. */

/** Each suite includes the ones before it. */
export const suites = ['quick', 'ci', 'all'] as const;
export type Suite = (typeof suites)[number];

export interface Step {
  name: string;
  /** The smallest suite that includes it. */
  suite: Suite;
  /** A shell command, run in the repository's root. */
  command: string;
  /** How many processors it reserves. With none it belongs to the waiting lane, otherwise to the computing lane. */
  processors: 'none' | 'one' | 'all';
  /** Steps that must pass first. */
  needs?: readonly string[];
  /** Steps that must end first, if they run at all. */
  after?: readonly string[];
  /** The format of the file in which it lists its tests; `$REPORT` in the command is the file's path. */
  report?: 'vitest' | 'playwright' | 'kazoo';
  /** How long it may take in CI, on two slow cores. Going over gets a warning and never fails, because machines differ. */
  budgetSeconds?: number;
  /** How many files it runs at once on two cores. Present if the times of its files are recorded, and must fit its budget. */
  workers?: number;
}

function vitest(...projects: string[]): Pick<Step, 'command' | 'report'> {
  const chosen = projects.map((project) => `--project ${project}`).join(' ');
  return { command: `npx ${vitestRun(chosen)}`, report: 'vitest' };
}

function vitestRun(filters: string): string {
  return `vitest run ${filters} --reporter=verbose --reporter=./e2e/suite/json-reporter.ts --outputFile=$REPORT`;
}

/** The client, the wrappers and the stand-ins of `tryCalls`. They rely on details of Node's signals, sockets and `fetch`. */
const dependsOnNode = ['core/node/client/', 'core/node/machines/', 'core/node/calls/', 'e2e/calls/'];

function onNewestNode(...projects: string[]): Pick<Step, 'command' | 'report'> {
  const filters = [...projects.map((project) => `--project ${project}`), ...dependsOnNode].join(' ');
  return { command: `npm exec --yes --package=node@latest -- ${vitestRun(filters)}`, report: 'vitest' };
}

/** Playwright empties its output folder when it starts, so each step has its own. */
function playwright(name: string, options: string): Pick<Step, 'name' | 'command' | 'report'> {
  return {
    name,
    command: `npx playwright test ${options} --reporter=list,json,./e2e/suite/skip-without-browser.ts --output test-results/playwright-${name}`,
    report: 'playwright',
  };
}

/** Installs a row of system-packages.ts. */
function install(name: string): Pick<Step, 'name' | 'command' | 'processors'> {
  return { name, command: `node e2e/run.js suite/install.ts ${name}`, processors: 'none' };
}

/** The last steps that install system packages in the larger suites. */
const installs = ['more-packages', 'browsers'];

/** `live-long` can keep every processor busy for minutes. Beside it, checks would report late, and tests with sockets would time out. */
const beforeLiveLong = ['types', 'lint', 'live', 'unit', 'unit-site', 'dev-journeys', 'newest-node-long'];

/**
 * Ready steps start in this order. Format, types and lint come first, so that a slip is reported within minutes.
 * Browsers come last: by then the waiting lane, which they disturb most, is usually done.
 *
 * System packages are installed by one step at a time, and never beside a test that uses them: apt may replace a running JVM's files.
 */
export const steps: readonly Step[] = [
  { name: 'tools', suite: 'ci', budgetSeconds: 60, processors: 'none', command: 'node e2e/install.js' },
  { ...install('unit-packages'), suite: 'quick', budgetSeconds: 20 },
  { ...install('packages'), suite: 'quick', budgetSeconds: 45, needs: ['unit-packages'] },
  { ...install('more-packages'), suite: 'ci', budgetSeconds: 90, needs: ['tools', 'packages'] },
  { ...install('browsers'), suite: 'all', needs: ['more-packages'] },
  { name: 'core', suite: 'quick', budgetSeconds: 5, processors: 'one', command: 'npm run build:core' },
  { name: 'format', suite: 'ci', budgetSeconds: 30, processors: 'one', command: 'npm run format:check' },
  {
    name: 'types',
    suite: 'ci',
    budgetSeconds: 70,
    processors: 'one',
    command: 'npm run check',
    needs: ['core', 'tools'],
  },
  {
    name: 'lint',
    suite: 'ci',
    budgetSeconds: 160,
    processors: 'one',
    command: 'npm run lint',
    needs: ['core', 'tools'],
  },
  // It would use all processors, but reserves one so that the unit tests start beside it.
  { name: 'site', suite: 'ci', budgetSeconds: 225, processors: 'one', command: 'npm run build:site', needs: ['core'] },

  {
    name: 'live',
    suite: 'quick',
    budgetSeconds: 110,
    workers: 4,
    processors: 'none',
    ...vitest('live'),
    needs: ['core', 'packages'],
    after: installs,
  },
  {
    name: 'live-long',
    suite: 'ci',
    budgetSeconds: 310,
    workers: 4,
    processors: 'none',
    ...vitest('live-long'),
    // The last release's examples run against the whole package, which includes the site.
    needs: ['site', 'more-packages'],
    after: beforeLiveLong,
  },
  {
    name: 'newest-node-long',
    suite: 'all',
    processors: 'one',
    ...onNewestNode('live', 'live-long', 'long'),
    needs: ['core', 'more-packages'],
    after: ['live', 'unit'],
  },
  {
    name: 'kazoo',
    suite: 'all',
    processors: 'none',
    command: 'node e2e/run.js kazoo/run.ts --report $REPORT',
    report: 'kazoo',
    needs: ['core', 'more-packages'],
    after: installs,
  },

  // Some unit tests wait for sockets and child processes, so they leave room for another step.
  {
    name: 'unit',
    suite: 'quick',
    budgetSeconds: 440,
    workers: 3,
    processors: 'one',
    ...vitest('unit'),
    needs: ['core', 'unit-packages'],
    after: installs,
  },
  {
    ...playwright('dev-journeys', '--config e2e/journeys/dev-server'),
    suite: 'quick',
    budgetSeconds: 150,
    processors: 'one',
    needs: ['packages'],
    after: installs,
  },
  {
    name: 'unit-site',
    suite: 'ci',
    budgetSeconds: 45,
    workers: 3,
    processors: 'one',
    ...vitest('unit-site'),
    needs: ['site'],
    after: installs,
  },
  {
    name: 'publint',
    suite: 'ci',
    budgetSeconds: 35,
    processors: 'one',
    command: 'npx publint --strict',
    needs: ['site'],
  },
  // It uses the processors while `live-long` waits.
  {
    name: 'simulations',
    suite: 'ci',
    budgetSeconds: 310,
    workers: 3,
    processors: 'one',
    ...vitest('simulations'),
    needs: ['core'],
    after: beforeLiveLong,
  },
  {
    name: 'newest-node',
    suite: 'ci',
    budgetSeconds: 110,
    processors: 'one',
    ...onNewestNode('unit'),
    needs: ['core', 'more-packages'],
    after: ['live-long', 'simulations'],
  },
  {
    name: 'long',
    suite: 'ci',
    budgetSeconds: 240,
    workers: 3,
    processors: 'all',
    ...vitest('long', 'references'),
    needs: ['site', 'more-packages'],
    // Beside it, these tests can get so little processor time that they time out.
    after: ['live-long', 'simulations'],
  },
  {
    ...playwright('journeys', '--project chromium'),
    suite: 'ci',
    budgetSeconds: 280,
    workers: 3,
    processors: 'all',
    needs: ['site', 'more-packages'],
    after: ['live-long', 'simulations'],
  },
  // CI builds only the sites that a change can break, so it often leaves this step out. The budget is for all of them.
  {
    name: 'docs-tools',
    suite: 'ci',
    budgetSeconds: 240,
    processors: 'all',
    ...vitest('docs-tools'),
    needs: ['site', 'more-packages'],
    after: ['live-long', 'simulations'],
  },
  {
    ...playwright('firefox', '--project firefox'),
    suite: 'all',
    processors: 'all',
    needs: ['site', 'browsers'],
    after: ['live-long', 'simulations', 'journeys'],
  },
  {
    name: 'webkit',
    suite: 'all',
    processors: 'all',
    ...vitest('webkit'),
    needs: ['site', 'browsers'],
    after: ['live-long', 'simulations'],
  },
];

/** @returns the named steps and all that they need, in the table's order. @throws for an unknown name. */
export function stepsNamed(names: readonly string[]): Step[] {
  const chosen = new Set(names);
  for (const name of chosen) {
    const step = steps.find((known) => known.name === name);
    if (!step) throw new Error(`Unknown step "${name}". The steps are: ${steps.map((known) => known.name).join(', ')}`);
    for (const needed of step.needs ?? []) chosen.add(needed);
  }
  return steps.filter(({ name }) => chosen.has(name));
}

export function stepsOf(suite: Suite): Step[] {
  return steps.filter((step) => suites.indexOf(step.suite) <= suites.indexOf(suite));
}

/** @returns the smallest suite that includes all of these steps. */
export function smallestSuiteOf(chosen: readonly Step[]): Suite {
  return suites.findLast((suite) => chosen.some((step) => step.suite === suite)) ?? 'quick';
}
