import { availableParallelism } from 'node:os';
import { relative } from 'node:path';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { nativeSources } from './e2e/native/native-sources.ts';
import { readFileSeconds } from './e2e/suite/file-seconds.ts';
import { quickTests } from './e2e/suite/quick-tests.ts';
import { isQuickSuite, skippedAsLong } from './e2e/suite/sampled.ts';

declare module 'vitest' {
  interface ProvidedContext {
    extraCaCerts: string | undefined;
  }
}

/** Long tests that use no clock, socket or child process, so that a busy machine can't change their results. */
const simulations = [
  'core/{machines/*,authoring/language,incidents}/*.long.test.ts',
  'lessons/{kit,extras}/*/**/*.long.test.ts',
  'lessons/*/{lesson,morals,primer,choose,lesson-data}.long.test.ts',
  'web/{branches,player,build/searches}/*.long.test.ts',
];
const liveLong = '**/*.live.long.test.ts';
const webkit = 'e2e/journeys/webkit/*.long.test.ts';

const shared = {
  exclude: ['**/node_modules/**', 'dist/**'],
  // Only a hang takes this long, however busy the machine is.
  testTimeout: 180_000,
  hookTimeout: 180_000,
  expect: { poll: { timeout: 60_000 } },
  // Most tests are of functions without a state: a worker loads their modules once, not for each file.
  isolate: false,
  // A failure prints its seed, so that nothing has to be run twice to be believed.
  retry: 0,
  setupFiles: ['e2e/suite/property-seed.ts'],
  // Behind a proxy, reading these certificates can triple Node's start-up time, and tests start it thousands of times.
  // A test that downloads gets the setting from `inject`.
  env: { NODE_EXTRA_CA_CERTS: '' },
  provide: { extraCaCerts: process.env['NODE_EXTRA_CA_CERTS'] },
};

/** If the slowest files came last, the other workers would be idle meanwhile. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const recorded = readFileSeconds();
    const secondsOf = ({ moduleId }: TestSpecification) =>
      recorded[relative(import.meta.dirname, moduleId).replaceAll('\\', '/')] ?? 0;
    return (await super.sort(files)).toSorted((a, b) => secondsOf(b) - secondsOf(a));
  }
}

export const projects = [
  computing('unit', {
    include: ['*.test.ts', '{core,lessons,web,e2e}/**/*.test.ts'],
    exclude: [...shared.exclude, '**/*.{live,long,site,docs}.test.ts', 'e2e/references/**'],
  }),
  // These read what the site's build writes, so only they wait for it.
  computing('unit-site', { include: ['{core,lessons,web,e2e}/**/*.site.test.ts'] }),
  // Compares our breakers and retries with other libraries. They are a large download, so `npm test` leaves them out.
  computing('references', { include: ['e2e/references/*.test.ts'], globalSetup: ['e2e/install.js'] }),
  // The long projects take too long for `npm test`. CI runs the files of ci-tests.ts, and `npm run test:all` runs them all.
  computing('long', {
    include: ['{core,lessons,web,e2e}/**/*.long.test.ts'],
    exclude: [...shared.exclude, liveLong, ...simulations, webkit],
    globalSetup: ['e2e/install.js'],
  }),
  // They get only the processor time that the live tests leave, which can be almost none for minutes.
  computing('simulations', {
    include: simulations,
    exclude: [...shared.exclude, liveLong],
    testTimeout: 1_200_000,
    hookTimeout: 1_200_000,
  }),
  // Each builds a small site with a real documentation tool, many times.
  computing('docs-tools', {
    include: ['e2e/docs-tools/*/*.docs.test.ts'],
    testTimeout: 600_000,
    hookTimeout: 900_000,
  }),
  computing('webkit', { include: [webkit] }),
  waiting('live', 1),
  waiting('live-long', 2, 'e2e/install.js'),
];

export default defineConfig({
  test: {
    tags: [
      {
        name: 'long',
        description: 'A slow test among quick ones. `npm test` skips it.',
        ...(isQuickSuite && skippedAsLong),
      },
    ],
    sequence: { sequencer: LongestFirst },
    // One more than there are processors, since some tests wait for a socket or a child process. In the quick suite, other
    // steps fill those gaps, and an extra worker would only load and compile everything again.
    maxWorkers: availableParallelism() + (isQuickSuite ? 0 : 1),
    projects: isQuickSuite ? projects.map(withQuickFiles) : projects,
  },
});

function withQuickFiles(project: TestProjectInlineConfiguration): TestProjectInlineConfiguration {
  return { ...project, test: { ...project.test, include: quickTests[project.test!.name as string] ?? [] } };
}

/** Tests that mostly keep a processor busy. */
function computing(name: string, files: TestProjectInlineConfiguration['test']): TestProjectInlineConfiguration {
  return { extends: true, test: { ...shared, ...nativeSources, name, ...files, sequence: { groupOrder: 0 } } };
}

/** Tests on real servers and the wall clock. They mostly wait, so there are more workers than processors, each with its own ZooKeeper. */
function waiting(name: string, groupOrder: number, ...setups: string[]): TestProjectInlineConfiguration {
  return {
    extends: true,
    test: {
      ...shared,
      name,
      include: [`{core,lessons,web,e2e}/**/*.${name.replace('-', '.')}.test.ts`],
      // Finds or obtains Apache ZooKeeper, and tells the tests where it is.
      globalSetup: [...setups, 'e2e/servers/zookeeper.setup.ts'],
      maxWorkers: process.env['ZK_CONNECT'] ? 1 : 4,
      // A concurrent test may start several JVMs. Too many at once make the sessions of other files expire.
      maxConcurrency: 4,
      // Long enough for `inTime` to repeat a late run.
      testTimeout: 420_000,
      sequence: { groupOrder },
    },
  };
}
