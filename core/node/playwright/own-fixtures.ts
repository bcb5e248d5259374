/**
 * Keeps a project's own fixtures working beside ours. Playwright sets up all that an automatic fixture depends on, for
 * every test. Ours depend on `zooServer` and `zooOptions`, which a project may have defined for purposes of its own.
 *
 * Limitation: this sees only `extend` and `use` on our `test` and on its extensions, and not on a result of `mergeTests`.
 * Playwright takes this file for the place where their fixtures are defined.
 */
import { dependenciesOf, needsTurn, partsOf, type Fixtures } from './fixture-dependencies.ts';

export interface Extensible {
  extend: (fixtures: Fixtures) => Extensible;
  use: (fixtures: Fixtures) => void;
}

type Use = (value: unknown) => Promise<void>;
type FixtureFunction = (fixtures: object, use: Use, testInfo: unknown) => unknown;

/** Keeps a fixture out of reports. Before 1.46, Playwright takes a pair whose options have only `box` for the fixture's value. */
export const internal = { scope: 'test', box: true } as const;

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
  const adapted = (given: Fixtures, isDefinition: boolean): Fixtures => {
    // Playwright also takes `false`, as in `use(isSlow && { … })`.
    const own = { ...given };
    const definitions = isDefinition ? [...extensions, own] : extensions;
    const added = { ...sharedOptionsFor(own), ...controlFor(own, extensions, definitions) };
    return Object.keys(added).length > 0 ? { ...own, ...added } : given;
  };
  test.use = (given) => use(adapted(given, false));
  test.extend = (given) => {
    const all = [...extensions, adapted(given, true)];
    const extended = conflictsWithOption(given)
      ? all.reduce((base, fixtures) => base.extend(fixtures), create(false)).extend(withoutControl)
      : extend(all.at(-1)!);
    return withOwnFixtures(create, extended, all);
  };
  return test;
}

/** Playwright refuses to change these settings of a fixture, so such a project gets a `test` that never had our `zooServer`. */
function conflictsWithOption({ zooServer }: Fixtures): boolean {
  const { scope, auto } = partsOf(zooServer)[1] ?? {};
  return scope === 'worker' || !!auto;
}

/** An object is a project's own value of that name. Anything else has to be the URL of a control port. */
export const readZooServer = ({ zooServer }: { zooServer: unknown }, use: Use): Promise<void> =>
  use(Object(zooServer) === zooServer ? undefined : zooServer);

/** A project that defines the fixture may mean anything by it, such as a connect string. */
const readOwnZooServer = ({ zooServer }: { zooServer: unknown }, use: Use): Promise<void> =>
  use(typeof zooServer === 'string' && /^\s*http:/i.test(zooServer) ? zooServer : undefined);

export const withoutControl: Fixtures = { _zooControl: [undefined, internal] };

/**
 * Decides where the address of a shared ensemble comes from, once `given` applies.
 * @param definitions the arguments of `extend`, as opposed to `use`.
 */
function controlFor(given: Fixtures, earlier: readonly Fixtures[], definitions: readonly Fixtures[]): Fixtures {
  if (definitions.some(conflictsWithOption)) return {};
  // A turn begins with that address, so a `zooServer` that needs a turn can't be it, and would form a cycle.
  const isCyclic = needsTurn('zooServer', [...earlier, given]);
  if (!('zooServer' in given) && isCyclic === needsTurn('zooServer', earlier)) return {};
  if (isCyclic) return withoutControl;
  const isOwn = definitions.some((fixtures) => Object.hasOwn(fixtures, 'zooServer'));
  return { _zooControl: [isOwn ? readOwnZooServer : readZooServer, internal] };
}

/** Gives `zooOptions` to the automatic check of a shared ensemble. */
export const readZooOptions = ({ zooOptions }: { zooOptions: unknown }, use: Use): Promise<void> => use(zooOptions);

/** A function that computes `zooOptions` may skip or fail a test, so it must not run for a test that has no ensemble. */
function sharedOptionsFor(given: Fixtures): Fixtures {
  if (!('zooOptions' in given)) return {};
  const [compute] = partsOf(given['zooOptions']);
  if (typeof compute !== 'function') return { _zooSharedOptions: [readZooOptions, internal] };
  // Only Playwright can supply other fixtures, and only to a test that asks for `zoo`.
  const standsAlone = dependenciesOf(compute).length === 0;
  const computeIfShared = ({ _zooTurn }: { _zooTurn: unknown }, use: Use, testInfo: unknown): unknown =>
    _zooTurn && standsAlone ? (compute as FixtureFunction)({}, use, testInfo) : use(undefined);
  return { _zooSharedOptions: [computeIfShared, internal] };
}
