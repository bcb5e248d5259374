/** A test's project follows from its file's name. e2e/README.md says when each project runs. */
import { availableParallelism } from 'node:os';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { nativeSources } from './e2e/native/native-sources.ts';
import { engineFlags } from './web/build/engine-flags.ts';

declare module 'vitest' {
  interface ProvidedContext {
    extraCaCerts: string | undefined;
  }
}

type Settings = NonNullable<TestProjectInlineConfiguration['test']>;

const shared: Settings = {
  // Only a hang takes this long, however busy the machine is.
  testTimeout: 420_000,
  hookTimeout: 420_000,
  expect: { poll: { timeout: 60_000 } },
  // Most tests are of functions without a state: a worker loads their modules once, not for each file.
  isolate: false,
  setupFiles: ['e2e/suite/property-seed.ts'],
  // Behind a proxy, reading these certificates can triple Node's start-up time, and tests start it thousands of times.
  // A test that downloads gets the setting from `inject`.
  env: { NODE_EXTRA_CA_CERTS: '' },
  provide: { extraCaCerts: process.env['NODE_EXTRA_CA_CERTS'] },
};

/** Tests that mostly keep a processor busy. */
const computing: Settings = {
  ...nativeSources,
  // Simulating allocates many short-lived objects.
  execArgv: [...(nativeSources.execArgv ?? []), ...engineFlags, '--max-semi-space-size=64'],
  sequence: { groupOrder: 2 },
};

/** Tests on real servers and the wall clock. They mostly wait, so there are more workers than processors, each with its own ZooKeeper. */
const live: Settings = {
  globalSetup: ['e2e/servers/zookeeper.setup.ts'],
  maxWorkers: process.env['ZK_CONNECT'] ? 1 : 4,
  // A concurrent test may start several JVMs. Too many at once make the sessions of other files expire.
  maxConcurrency: 4,
  // They have to go first. After another group, Vitest can give two workers the same pool ID, and so the same ZooKeeper.
  sequence: { groupOrder: 1 },
};

/** The ending of each project's files, and its settings. A file belongs to the first project whose ending it has. */
const projects: [name: string, ending: string, settings: Settings][] = [
  ['live-nightly', '.live.nightly.test.ts', withTools(live)],
  ['live-long', '.live.long.test.ts', withTools(live)],
  ['live', '.live.test.ts', live],
  ['nightly', '.nightly.test.ts', withTools(computing)],
  ['long', '.long.test.ts', withTools(computing)],
  ['unit', '.test.ts', computing],
];

function withTools(settings: Settings): Settings {
  return { ...settings, globalSetup: ['e2e/install.js', settings.globalSetup ?? []].flat() };
}

export default defineConfig(({ mode }) => {
  // `npm test` can't set the variable itself, since Windows has another syntax for that.
  if (mode === 'quick') process.env['ZOOTROPE_SWEEPS'] ??= 'sample';
  return {
    test: {
      reporters: ['default', './e2e/suite/skip-reporter.ts'],
      // One more than there are processors, since some tests wait for a socket or a child process. Those of `npm test` don't.
      maxWorkers: availableParallelism() + (mode === 'quick' ? 0 : 1),
      slowTestThreshold: 10_000,
      tags: [{ name: 'nightly', description: 'A slow test in a long file. CI leaves it out.' }],
      projects: projects.map(([name, ending, settings], at) => ({
        extends: true,
        test: {
          ...shared,
          ...settings,
          name,
          include: [`*${ending}`, `{core,lessons,web,e2e}/**/*${ending}`],
          exclude: ['**/node_modules/**', ...projects.slice(0, at).map(([, longer]) => `**/*${longer}`)],
        },
      })),
    },
  };
});
