/**
 * Keeps a project's own fixtures working beside ours. Playwright sets up all that an automatic fixture depends on, for
 * every test. Ours depend on `zooServer` and `zooOptions`, which a project may have defined for purposes of its own.
 *
 * Limitation: this sees only `extend` and `use` on our `test` and on its extensions, and not on a result of `mergeTests`.
 * Playwright takes this file for the place where their fixtures are defined.
 */

type Fixtures = Record<string, unknown>;

export interface Extensible {
  extend: (fixtures: Fixtures) => Extensible;
  use: (fixtures: Fixtures) => void;
}

type Use = (value: unknown) => Promise<void>;
type FixtureFunction = (fixtures: object, use: Use, testInfo: unknown) => unknown;

/**
 * @param create makes our `test`, with or without the option `zooServer`.
 * @param extensions the project's so far.
 */
export function withOwnFixtures(
  create: (hasZooServer: boolean) => Extensible,
  test: Extensible = create(true),
  extensions: readonly Fixtures[] = [],
): Extensible {
  const { extend, use } = test;
  test.use = (fixtures) => use(withSharedOptions(fixtures));
  test.extend = (given) => {
    const all = [...extensions, withSharedOptions(given)];
    // Playwright refuses to change a fixture's scope, so such a project gets a `test` that never had ours.
    const extended = isForWorker(given['zooServer'])
      ? all.reduce((base, fixtures) => base.extend(fixtures), create(false))
      : extend(all.at(-1)!);
    return withOwnFixtures(create, extended, all);
  };
  return test;
}

const partsOf = (fixture: unknown): [value: unknown, options?: { scope?: string }] =>
  Array.isArray(fixture) && typeof fixture[1] === 'object' ? (fixture as [unknown, object]) : [fixture];

const isForWorker = (fixture: unknown): boolean => partsOf(fixture)[1]?.scope === 'worker';

/** Gives `zooOptions` to the automatic check of a shared ensemble. */
export const readZooOptions = ({ zooOptions }: { zooOptions: unknown }, use: Use): Promise<void> => use(zooOptions);

/** A function that computes `zooOptions` may skip or fail a test, so it must not run for a test that has no ensemble. */
function withSharedOptions(fixtures: Fixtures): Fixtures {
  if (!('zooOptions' in Object(fixtures))) return fixtures;
  const [compute] = partsOf(fixtures['zooOptions']);
  if (typeof compute !== 'function') return { ...fixtures, _zooSharedOptions: readZooOptions };
  // Only Playwright can supply other fixtures, and only to a test that asks for `zoo`.
  const standsAlone = /^[^(]*\(\s*\{\s*\}/.test(String(compute));
  const computeIfShared = ({ _zooTurn }: { _zooTurn: unknown }, use: Use, testInfo: unknown): unknown =>
    _zooTurn && standsAlone ? (compute as FixtureFunction)({}, use, testInfo) : use(undefined);
  return { ...fixtures, _zooSharedOptions: computeIfShared };
}
