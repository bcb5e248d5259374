/** Reads what a project's fixtures depend on, as Playwright does: from the source of their first parameter. */

export type Fixtures = Record<string, unknown>;

interface FixtureOptions {
  scope?: string;
  auto?: unknown;
  option?: boolean;
}

export function partsOf(fixture: unknown): [value: unknown, options?: FixtureOptions | null] {
  return Array.isArray(fixture) && typeof fixture[1] === 'object' ? (fixture as [unknown, object]) : [fixture];
}

export function dependenciesOf(fixture: unknown): string[] {
  const [value] = partsOf(fixture);
  if (typeof value !== 'function') return [];
  const source = String(value).replace(/\/\/.*|\/\*[^]*?\*\//g, '');
  const pattern = /^[^(]*\(\s*\{([^)]*)/.exec(source)?.[1] ?? '';
  let depth = 0;
  let outermost = '';
  for (const character of pattern) {
    if ('}]'.includes(character) && --depth < 0) break;
    if (depth === 0) outermost += character;
    if ('{['.includes(character)) depth++;
  }
  return outermost.split(',').flatMap((property) => /[^\s:]+/.exec(property) ?? []);
}

/** The fixtures that wait for a test's turn on a shared ensemble, and those of Playwright's that ask for them. */
const waitingFixtures = ['zoo', 'zooService', 'context'];
const builtInDependencies = new Map([
  ['page', ['context']],
  ['mount', ['page']],
]);

/** Whether a fixture can be set up only within a turn. @param extensions a project's fixtures, of which later ones override. */
export function needsTurn(fixtureName: string, extensions: readonly Fixtures[]): boolean {
  const visited = new Set<string>();
  function visit(name: string, visible: readonly Fixtures[]): boolean {
    const at = visible.findLastIndex((fixtures) => Object.hasOwn(fixtures, name));
    if (at < 0 && waitingFixtures.includes(name)) return true;
    if (visited.has(`${at} ${name}`)) return false;
    visited.add(`${at} ${name}`);
    const dependencies = at < 0 ? (builtInDependencies.get(name) ?? []) : dependenciesOf(visible[at]![name]);
    // A fixture that names itself gets the one that it overrides.
    return dependencies.some((next) => visit(next, next === name ? extensions.slice(0, at) : extensions));
  }
  return visit(fixtureName, extensions);
}
