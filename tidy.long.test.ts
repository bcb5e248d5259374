/**
 * Checks the structure of the repository: which folder may import which, that imports form no cycle, and that a type's name has one meaning.
 *
 * Tests and fixtures may import anything, except that nothing below web imports web. No source imports a test or a fixture.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { runInNewContext } from 'node:vm';
import { type ESTree, parseSync, Visitor } from 'rolldown/utils';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { choicesIn } from './e2e/suite/glob-choices.ts';

interface Row {
  may: readonly string[];
  /** Only by `import type`, which leaves nothing behind at run time. */
  types?: readonly string[];
}

/** The folders of core that have parts. The table names a part without its folder. */
const groups = {
  simulator: ['scenario', 'cast', 'sim', 'play'],
  analysis: ['facts', 'check', 'search'],
  pictures: [
    'shapes',
    'words',
    'timeline',
    'stage',
    'statechart',
    'sequence',
    'strip',
    'debugger',
    'drawings',
    'recording',
    'views',
  ],
  authoring: ['language', 'design', 'sandbox'],
  incidents: ['archive'],
  embedding: ['fence', 'stepper'],
};

function pathInCore(name: string): string {
  const [group] = Object.entries(groups).find(([, parts]) => parts.includes(name.split('/')[0]!)) ?? [];
  return posix.join('core', group ?? '', name);
}

/** Names for several rows of core/pictures: what draws a picture's data, and what reads a trace into it. */
const sets: Record<string, string> = {
  painters: 'shapes words timeline stage stage/paint statechart sequence debugger views/view.ts views/stops.ts',
  readers: 'stage/read sequence/rows strip/open-strip.ts debugger/debugged-run.ts',
  lanes: 'timeline/lanes',
};

const inCore = (names: string): string[] =>
  names
    .split(' ')
    .flatMap((name) => sets[name]?.split(' ') ?? name)
    .map(pathInCore);
const inNode = (names: string): string[] => ['node:*', ...inCore(names)];
const stages = (names: string): string[] => names.split(' ').map((name) => `core/authoring/language/${name}`);
const allLessons = [
  'lessons/kit',
  'lessons/index.ts',
  'lessons/exercises.ts',
  'lessons/primers.ts',
  'lessons/primer-models.ts',
  'lessons/extras',
];
const allDrawings = ['core/pictures/drawings/*', 'lessons/*/drawing'];
const kernel = ['core/kernel'];

/** A row imports only rows above it. The longest name that matches a file is its row. */
const table: Record<string, Row> = {
  'core/collections': { may: [] },
  'core/zk': { may: ['@exodus/bytes', '@noble/hashes', 'hysnappy'] },
  'core/trace': { may: ['valibot'] },
  'core/machines': { may: ['xstate', 'core/zk'] },
  'core/kernel': { may: ['xstate', 'core/trace'] },
  'core/text': { may: ['core/zk', '@exodus/bytes'], types: ['core/machines'] },
  'core/simulator/scenario': { may: inCore('trace text'), types: kernel },
  'core/simulator/sim': { may: inCore('collections text zk trace kernel scenario') },
  'core/simulator/play': { may: inCore('trace scenario sim') },
  'core/analysis/facts': { may: inCore('collections trace'), types: ['core/machines'] },
  'core/analysis/check': { may: inCore('trace facts text collections zk') },
  'core/authoring/sandbox': {
    may: [
      'acorn',
      'acorn-loose',
      'acorn-walk',
      'sucrase',
      'quickjs-emscripten-core',
      '@jitl/quickjs-wasmfile-release-sync',
      ...inCore('machines text'),
    ],
    types: ['core/trace'],
  },
  'core/analysis/search': { may: inCore('collections trace text scenario sim facts'), types: ['core/analysis/check'] },
  'core/pictures/shapes': { may: inCore('collections text') },
  'core/pictures/words': { may: inCore('text'), types: inCore('facts') },
  'core/pictures/timeline': {
    may: inCore('collections trace text scenario facts shapes words'),
    types: inCore('check'),
  },
  'core/pictures/timeline/gate-bands.ts': { may: inCore('facts check'), types: inCore('timeline') },
  'core/pictures/timeline/lanes': {
    may: inCore('collections trace machines text facts words timeline timeline/gate-bands.ts'),
    types: kernel,
  },
  'core/pictures/stage': { may: inCore('collections trace text facts'), types: inCore('timeline') },
  'core/pictures/stage/paint': { may: inCore('collections trace text facts shapes timeline stage') },
  'core/pictures/stage/read': {
    may: inCore('collections zk trace machines text scenario facts check words timeline stage stage/paint'),
    types: kernel,
  },
  'core/pictures/statechart': {
    may: inCore('collections trace text shapes words stage stage/paint'),
    types: ['xstate', 'elkjs', 'core/machines', 'core/pictures/timeline'],
  },
  'core/pictures/sequence': { may: inCore('collections text shapes words stage/paint') },
  'core/pictures/sequence/rows': {
    may: inCore('collections zk trace machines text scenario facts check stage stage/paint stage/read sequence'),
  },
  // Only pages draw strips, so the package needs no d3.
  'core/pictures/strip': {
    may: [...inCore('text shapes timeline stage stage/paint'), 'd3-array', 'd3-scale', 'd3-shape'],
  },
  'core/pictures/strip/open-strip.ts': {
    may: inCore('trace facts stage stage/read'),
    types: inCore('machines kernel strip'),
  },
  'core/pictures/debugger': { may: inCore('collections trace text facts words'), types: inCore('timeline stage') },
  'core/pictures/debugger/debugged-run.ts': { may: inCore('stage/read debugger'), types: inCore('timeline stage') },
  'core/pictures/recording': {
    may: inCore('collections trace text facts check timeline timeline/gate-bands.ts stage sequence'),
    types: ['core/machines'],
  },
  'core/pictures/machine-names.ts': { may: [], types: ['core/machines'] },
  'core/pictures/views/view.ts': { may: [], types: inCore('shapes timeline') },
  'core/pictures/views/stops.ts': {
    may: inCore('text stage/paint'),
    types: inCore('shapes timeline stage views/view.ts'),
  },
  'core/pictures/views/*': { may: inCore('text painters') },
  'core/simulator/cast': { may: inCore('collections machines'), types: inCore('trace kernel scenario') },
  'core/authoring/design/diagram': {
    may: inCore('collections trace machines text facts check painters readers'),
    types: ['core/authoring/design'],
  },
  'core/pictures/drawings/*': { may: inCore('collections zk trace machines text facts painters readers') },
  'core/authoring/design': {
    may: inCore('collections zk trace machines text scenario sim facts sandbox search painters cast readers'),
    types: kernel,
  },
  'core/authoring/design/real': {
    may: inCore('collections trace machines kernel text scenario facts check sandbox design'),
  },
  'core/incidents': {
    may: [...inCore('collections zk trace text facts check painters timeline/gate-bands.ts'), '@noble/hashes'],
  },
  'core/incidents/archive': { may: [...inCore('zk incidents'), 'fflate', '@zip.js/zip.js'] },

  'core/authoring/language/parse': { may: inCore('text scenario'), types: ['core/machines'] },
  'core/authoring/language/build': {
    may: inCore(
      'collections trace machines text scenario facts painters cast lanes timeline/gate-bands.ts language/parse',
    ),
    types: kernel,
  },
  'core/authoring/language/judge': {
    may: [...inCore('trace machines text scenario facts check painters'), ...stages('parse build')],
  },
  'core/authoring/language/play.ts': {
    may: [...inCore('trace text scenario facts painters lanes'), ...stages('parse build judge')],
  },
  'core/authoring/language/unjudged-run.ts': {
    may: [...inCore('collections trace text scenario sim painters'), ...stages('parse build play.ts')],
    types: stages('judge'),
  },
  'core/authoring/language/run.ts': {
    may: stages('parse build judge unjudged-run.ts'),
    types: inCore('painters'),
  },
  'core/authoring/language/suggest': { may: ['yaml', ...inCore('text scenario'), ...stages('parse build')] },
  'core/authoring/language/edit': { may: [...inCore('text scenario'), ...stages('parse build')] },
  'core/authoring/language/index.ts': { may: stages('parse build play.ts unjudged-run.ts run.ts suggest') },
  'core/authoring/language': {
    may: [
      ...inCore('collections trace machines text scenario sim facts check search painters lanes readers'),
      ...stages('parse build judge play.ts unjudged-run.ts run.ts suggest index.ts'),
    ],
    types: kernel,
  },

  'lessons/*/drawing': { may: inCore('collections zk trace machines text facts painters readers') },
  'lessons/drawing-builders.ts': { may: allDrawings, types: ['core/pictures/stage/read'] },
  'lessons/drawing-painters.ts': { may: allDrawings, types: [...inCore('painters'), 'lessons/drawing-builders.ts'] },
  'lessons/kit': {
    may: [
      ...inCore(
        'collections zk trace machines text scenario sim play facts check sandbox search painters cast lanes readers',
      ),
      'lessons/drawing-builders.ts',
      ...stages('parse judge index.ts'),
    ],
    types: inCore('kernel incidents language/build'),
  },
  'lessons/*': {
    may: [
      ...inCore('collections trace machines text scenario facts check search painters readers cast lanes incidents'),
      ...allDrawings,
      'lessons/kit',
    ],
    types: kernel,
  },
  'lessons/index.ts': { may: ['lessons/*'], types: ['lessons/kit'] },
  'lessons/exercises.ts': { may: ['lessons/*'], types: ['lessons/kit'] },
  'lessons/primers.ts': { may: ['lessons/*'], types: ['lessons/kit'] },
  'lessons/primer-models.ts': {
    may: [...inCore('facts lanes'), 'lessons/kit', 'lessons/primers.ts'],
    types: inCore('trace painters'),
  },
  'lessons/extras': {
    may: [
      ...inCore('collections trace machines text scenario play facts painters cast lanes'),
      ...stages('parse judge index.ts'),
      'lessons/kit',
      'lessons/*',
      'lessons/index.ts',
    ],
    types: kernel,
  },

  // Both Node and the element run it, and each passes in its own catalogue of lessons.
  'core/embedding/fence': {
    may: [
      ...inCore('trace kernel text scenario check painters recording language'),
      ...stages('parse judge unjudged-run.ts index.ts'),
      'lessons/kit',
      'lessons/extras',
    ],
    types: inCore('readers views/*'),
  },

  'core/node/wire': { may: [...inNode('zk trace text'), 'valibot', 'sirv'], types: kernel },
  'core/node/recorder': { may: inNode('zk trace node/wire') },
  'core/node/recording': { may: inNode('trace node/wire node/recorder') },
  'core/node/client': { may: [...inNode('zk trace text machines kernel cast node/wire node/recorder'), 'valibot'] },
  'core/node/client.ts': { may: inNode('zk machines node/wire node/recorder node/client') },
  'core/guest': { may: inCore('zk machines text sim node/client'), types: ['core/trace'] },
  'core/node/sandbox.ts': { may: inNode('sandbox node/wire') },
  'core/node/machines': {
    may: [...inNode('zk trace text machines kernel node/wire node/recorder node/client'), 'xstate', 'valibot'],
  },
  'core/node/incident': { may: inNode('zk text incidents node/wire'), types: inCore('archive node/client.ts') },
  'core/node/live': {
    may: inNode('collections zk trace text machines kernel scenario sim facts node/wire node/client node/client.ts'),
  },
  'core/node/live/play-text.ts': {
    may: [...inCore('facts language node/live'), ...stages('parse judge play.ts unjudged-run.ts')],
    types: [...inCore('trace scenario painters'), ...stages('build run.ts')],
  },
  'core/node/views': {
    may: [
      ...inNode('trace text scenario sim painters views/* language fence node/wire'),
      'lessons/drawing-builders.ts',
      'lessons/drawing-painters.ts',
      ...stages('parse judge index.ts'),
      ...allLessons,
    ],
  },
  'core/node/own-machine': {
    may: [...inNode('kernel text painters fence node/wire'), 'acorn', 'xstate', 'elkjs', 'jiti', 'typescript'],
  },
  'core/node/design': {
    may: inNode('machines scenario sandbox design design/diagram design/real node/wire node/live node/sandbox.ts'),
    types: inCore('trace painters check'),
  },
  'core/node/docs': {
    types: inCore('design stepper'),
    may: [
      'acorn',
      ...inNode(
        'machines sandbox trace text painters views/* language fence node/wire node/views node/own-machine node/design',
      ),
      ...stages('parse judge index.ts'),
      ...allLessons,
      'markdown-it',
      'fflate',
      'yaml',
    ],
  },
  // Runs in other people's pages, so it brings no other code along.
  'core/embedding/stepper': { may: [], types: inCore('painters') },
  'core/node/calls': {
    may: [
      ...inNode(
        'collections trace text machines sim facts search painters language language/run.ts language/stage.ts fence node/wire node/client node/views node/docs',
      ),
      ...stages('parse build'),
      '@sinonjs/fake-timers',
      'valibot',
    ],
    types: inCore('node/serve'),
  },
  'core/node/serve': {
    may: [
      ...inNode(
        'collections zk trace text scenario sim facts check painters views/* incidents language/parse node/wire node/client node/live node/docs',
      ),
      'valibot',
      'cross-spawn',
    ],
    types: ['core/analysis/check'],
  },
  'core/node/testing.ts': { may: inNode('node/calls node/serve') },
  'core/node/playwright': {
    may: [
      ...inNode(
        'trace text facts sequence language node/serve node/calls node/wire node/client node/recorder node/recording',
      ),
      'valibot',
      '@resvg/resvg-wasm',
    ],
    types: ['playwright', '@playwright/test'],
  },
  'core/node/playwright.ts': {
    may: [...inNode('text node/playwright node/serve node/calls node/wire node/testing.ts'), 'valibot'],
    types: ['playwright'],
  },
  'core/node/example': { may: inNode('text node/wire node/client.ts node/serve') },
  'core/node/watch': {
    may: [...inNode('zk trace node/wire node/recorder node/recording node/client.ts'), 'cross-spawn'],
  },
  'core/node/cli': {
    may: [
      ...inCore('views/* fence design/real node/own-machine node/design'),
      ...inNode('zk trace machines kernel text scenario sim facts sandbox search painters incidents archive language'),
      ...stages('parse judge index.ts'),
      ...allLessons,
      ...inCore('node/wire node/client.ts node/sandbox.ts node/incident node/live node/serve node/views node/docs'),
      ...inCore('check node/calls node/live/play-text.ts node/example node/watch'),
      'tinyglobby',
    ],
    types: ['core/authoring/design'],
  },
  'core/node': { may: inNode('text node/wire node/docs node/cli') },

  'docs/examples': { may: ['node:*', 'zootrope', '@playwright/test'] },
  web: {
    may: [
      ...inCore(
        'collections zk trace text scenario sim play facts search painters cast lanes readers incidents archive language sandbox',
      ),
      ...stages('parse judge edit run.ts index.ts'),
      ...allLessons,
      '@jitl/quickjs-wasmfile-release-sync',
      'xstate',
      'virtual:guest',
      'virtual:design-guest',
      ...inCore('design design/diagram design/real'),
      'docs/examples',
      'virtual:embedded-styles',
      'core/pictures/strip',
      'core/pictures/recording',
      ...allDrawings,
      ...inCore('views/* fence'),
      'core/embedding/stepper',
      'lessons/*',
      'svelte',
      '@codemirror/autocomplete',
      '@codemirror/commands',
      '@codemirror/lang-javascript',
      '@codemirror/language',
      '@codemirror/lint',
      '@codemirror/state',
      '@codemirror/view',
      '@lezer/highlight',
      'modern-tar',
      'minisearch',
      'stemmer',
      'zootrope:*',
      'd3-array',
      'd3-contour',
      'd3-scale',
    ],
    // The one import that points down: the types of the data that the build generates for the pages.
    types: [...inCore('kernel check'), 'lessons/drawing-builders.ts', 'web/build'],
  },
  'build-core.js': { may: [] },
  'web/build': {
    may: [
      ...inNode('trace machines kernel text sim painters strip cast readers node/sandbox.ts node/views node/docs'),
      'lessons/drawing-painters.ts',
      ...inCore('views/* fence node/machines node/own-machine node/design'),
      ...stages('judge index.ts'),
      ...allLessons,
      'web',
      'build-core.js',
      'xstate',
      'virtual:guest',
      'virtual:design-guest',
      ...inCore('sandbox design design/diagram design/real'),
      'vite',
      'rolldown',
      'svelte',
      '@sveltejs/vite-plugin-svelte',
      'marked',
      '@shikijs/core',
      '@shikijs/engine-javascript',
      '@shikijs/langs',
      '@resvg/resvg-wasm',
      'tinyglobby',
      'd3-hierarchy',
      'devalue',
      'elkjs',
      'xstate',
    ],
  },
  e2e: { may: [...inNode('zk trace'), 'playwright', 'vitest', 'axe-core'] },
};

interface Import {
  file: string;
  /** As written. */
  target: string;
  typeOnly: boolean;
  /** It is started in another thread, so it closes no cycle. */
  isWorker?: boolean;
}

const isTest = (file: string) =>
  /\.test\.ts$|(^|\/)fixtures\//.test(file) || (file.startsWith('e2e/') && !file.startsWith('e2e/servers/'));

const patterns = new Map(Object.keys(table).map((row) => [row, new RegExp(`^${row.replace('*', '[^/]+')}(/|$)`)]));
const matches = (row: string, path: string): boolean => patterns.get(row)!.test(path);

/** @returns the most specific row that covers a file. A folder without one gets a name that the table lacks. */
function rowOf(file: string): string {
  const rows = Object.keys(table).filter((row) => matches(row, file));
  return rows.toSorted((a, b) => b.length - a.length)[0] ?? posix.dirname(file);
}

const resolved = ({ file, target }: Import): string => posix.join(posix.dirname(file), target);

/** @returns what an import refers to, as the table names it: a row, a package, `node:*` or `zootrope:*`. */
function importedRow(found: Import): string {
  const { target } = found;
  if (target.startsWith('.')) return rowOf(resolved(found));
  if (/^(node|zootrope):/.test(target)) return target.replace(/:.*/, ':*');
  return target.split('/', target.startsWith('@') ? 2 : 1).join('/');
}

/** @returns the rule that an import breaks, or undefined. */
function brokenRule(found: Import): string | undefined {
  if (!found.file.includes('/')) return undefined;
  const [from, to] = [rowOf(found.file), importedRow(found)];
  const message = (rule: string) => `${found.file} imports "${found.target}": ${rule}`;
  if (isTest(found.file)) {
    const isBelowWeb = /^(core|lessons)\//.test(found.file);
    return isBelowWeb && to.startsWith('web') ? message(`${from} lies below web, and so do its tests`) : undefined;
  }
  const row = table[from];
  if (!row) return message(`${from} has no row in the table of tidy.long.test.ts`);
  // A glob over all lessons depends on none of them.
  if (to === 'lessons/*' && found.target.includes('lessons/*/') && row.may.includes('lessons/index.ts'))
    return undefined;
  const isOtherLesson =
    [from, to].every((row) => row.startsWith('lessons/*')) &&
    resolved(found).split('/')[1] !== found.file.split('/')[1];
  if (isOtherLesson) return message('a lesson may not import another; move what they share to lessons/kit');
  if (from === to) {
    if (from === 'core/pictures/views/*')
      return message('a view may not import another; move what they share to their picture’s folder');
    if (from === 'core/pictures/drawings/*' && resolved(found).split('/')[3] !== found.file.split('/')[3])
      return message('a drawing may not import another; move what they share to core/pictures/stage');
    return undefined;
  }
  if (row.may.includes(to)) return undefined;
  if (row.types?.includes(to))
    return found.typeOnly ? undefined : message(`${from} may import only types from ${to}; write "import type"`);
  return message(`${from} may import ${row.may.length === 0 ? 'nothing' : row.may.join(', ')}`);
}

/** @returns one cycle for each import that closes one, as `a → b → a`. */
function cyclesIn(edges: readonly Import[]): string[] {
  const targets = new Map<string, string[]>();
  for (const edge of edges) targets.set(edge.file, [...(targets.get(edge.file) ?? []), resolved(edge)]);
  const done = new Set<string>();
  const visit = (file: string, path: readonly string[]): string[] => {
    if (path.includes(file)) return [[...path.slice(path.indexOf(file)), file].join(' → ')];
    if (done.has(file)) return [];
    done.add(file);
    return (targets.get(file) ?? []).flatMap((target) => visit(target, [...path, file]));
  };
  return [...targets.keys()].flatMap((file) => visit(file, []));
}

/** @returns each type name that several files export, with those files. */
function sharedTypeNames(sources: Readonly<Record<string, string>>): string[] {
  const definitions = new Map<string, string[]>();
  for (const [file, text] of Object.entries(sources))
    for (const [, name = ''] of text.matchAll(/^ *export (?:declare |abstract )*(?:interface|type|class) (\w+)/gm))
      definitions.set(name, [...(definitions.get(name) ?? []), file]);
  return [...definitions].filter(([, all]) => all.length > 1).map(([name, all]) => `${name}: ${all.join(', ')}`);
}

/** @returns every way in which a file names another: import, export from, import(), import type, glob, new URL of a worker. */
function importsOf(file: string, text: string): Import[] {
  const code = file.endsWith('.svelte')
    ? [...text.matchAll(/<script[^>]*>(.*?)<\/script>/gs)].map((m) => m[1]).join('\n')
    : text;
  const parsed = parseSync(file, code, { lang: 'ts' });
  const { staticImports, staticExports } = parsed.module;
  const statements = [
    ...staticImports,
    ...staticExports.map(({ start, end, entries }) => ({ start, end, moduleRequest: entries[0]?.moduleRequest })),
  ];
  const found = statements.flatMap(({ start, end, moduleRequest }) =>
    moduleRequest ? [{ file, target: moduleRequest.value, typeOnly: /^\w+ type /.test(code.slice(start, end)) }] : [],
  );
  // Reading the syntax tree takes far longer than parsing, and few files need it.
  return /\bimport\s*[(.]/.test(code) ? [...found, ...inlineImportsOf(file, code, parsed.program)] : found;
}

function inlineImportsOf(file: string, code: string, program: ESTree.Program): Import[] {
  const found: Import[] = [];
  const textOf = ({ start, end }: ESTree.Span) => code.slice(start, end);
  function add(node: ESTree.Node | null | undefined, more?: Partial<Import>): void {
    if (node?.type === 'ArrayExpression') for (const element of node.elements) add(element);
    // A pattern that begins with ! says what a glob leaves out.
    const target = node && /^['"`](?!!)([^$'"`]*).$/.exec(textOf(node))?.[1];
    if (target) found.push({ file, target, typeOnly: false, ...more });
  }
  new Visitor({
    TSImportType: ({ source }) => add(source, { typeOnly: true }),
    ImportExpression: ({ source }) => add(source),
    CallExpression(node) {
      if (textOf(node.callee).startsWith('import.meta.glob')) add(node.arguments[0]);
    },
    NewExpression(node) {
      if (/^new URL\(.*\.(ts|svelte)',\s*import\.meta\.url/s.test(textOf(node)))
        add(node.arguments[0], { isWorker: true });
    },
  }).visit(program);
  return found;
}

function walk(folder: string): string[] {
  const skipped = ['node_modules', 'dist', '.git', '.cache', '.svelte-check', 'test-results', 'playwright-report'];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (skipped.includes(entry.name)) return [];
    const path = posix.join(folder, entry.name);
    return entry.isDirectory() ? walk(path) : [path];
  });
}

const read = (file: string) => readFileSync(join(import.meta.dirname, file), 'utf8');
process.chdir(import.meta.dirname);
const files = walk('.');
const code = files.filter((file) => /\.(ts|js|svelte)$/.test(file) && !/\.(d\.ts|min\.js)$/.test(file));
/** A listing is part of the reader's program, and not of ours. */
const isListing = (file: string) => /^lessons\/[^/]+\/code\/.*\.js$/.test(file);
const imports = code.filter((file) => !isListing(file)).flatMap((file) => importsOf(file, read(file)));

describe('the table of imports', () => {
  test('is kept by every import', () => {
    expect(imports.length).toBeGreaterThan(20);
    expect(imports.map(brokenRule).filter((broken) => broken !== undefined)).toEqual([]);
  });

  test('lists a row after those that it imports', () => {
    const rows = Object.keys(table);
    const late = rows.flatMap((row, index) => table[row]!.may.filter((to) => rows.indexOf(to) > index));
    expect(late).toEqual([]);
  });

  test('has a file for each row', () => {
    expect(Object.keys(table).filter((row) => !files.some((file) => matches(row, file)))).toEqual([]);
  });

  test.each([
    ['lessons/kit/a.ts', '../lease/checks.ts', true, /lessons\/kit may import/],
    ['lessons/clocks/a.ts', '../lease/checks.ts', false, /may not import another/],
    ['core/pictures/drawings/ledger/a.ts', '../tickets/data.ts', true, /may not import another/],
    ['core/pictures/stage/paint/a.ts', '../../drawings/ledger/data.ts', true, /stage\/paint may import/],
    ['core/pictures/stage/paint/a.ts', '../read/cast.ts', true, /stage\/paint may import/],
    ['core/pictures/stage/read/a.ts', '../../../../lessons/drawing-builders.ts', true, /stage\/read may import/],
    ['core/pictures/shapes/a.ts', '../timeline/timeline.ts', true, /pictures\/shapes may import/],
    ['lessons/lease/a.ts', '../clocks/drawing/data.ts', true, /may not import another/],
    ['web/player/a.ts', '../../lessons/drawing-painters.ts', false, /web may import/],
    ['core/node/client/a.ts', '../../../lessons/index.ts', false, /core\/node\/client may import/],
    ['core/authoring/language/parse/a.ts', '../suggest/typos.ts', false, /language\/parse may import/],
    ['core/analysis/check/a.ts', '../../machines/lock.ts', false, /analysis\/check may import core\/trace/],
    ['core/simulator/sim/a.ts', '../../node/wire/socket.ts', false, /simulator\/sim may import/],
    ['core/zk/a.ts', 'node:fs', false, /core\/zk may import @exodus/],
    ['core/simulator/scenario/a.ts', '../../kernel/kernel.ts', false, /write "import type"$/],
    ['core/pictures/views/stage.ts', './timeline.ts', false, /a view may not import another/],
    ['core/pictures/views/stage.ts', '../../../lessons/kit/run.ts', true, /pictures\/views\/\* may import/],
    ['web/embed/a.ts', '../../core/node/docs/check-figure.ts', true, /web may import/],
    ['core/new/a.ts', '../zk/paths.ts', false, /no row/],
    ['core/simulator/sim/a.test.ts', '../../../web/main.ts', false, /below web/],
    ['web/a.ts', '../core/node/socket.ts', true, /web may import/],
    ['core/simulator/scenario/a.ts', '../../kernel/kernel.ts', true, undefined],
    ['core/simulator/sim/a.test.ts', '../../../lessons/x/lesson.ts', false, undefined],
  ])('%s importing %s', (file, target, typeOnly, rule) => {
    const broken = brokenRule({ file, target, typeOnly });
    if (rule) expect(broken).toMatch(rule);
    else expect(broken).toBeUndefined();
  });

  test('is read from every form an import takes', () => {
    const text = `<script lang="ts">import './a.ts'; import type { B } from './b.ts'; export { c } from './c.ts';
      type D = import('./d.ts').D; await import('./e.ts'); import.meta.glob(['../f/*.ts']);
      new Worker(new URL('./g.ts', import.meta.url));</script>`;
    const found = importsOf('web/x.svelte', text).map(({ target, typeOnly }) => [target, typeOnly]);
    expect(found).toEqual([
      ['./a.ts', false],
      ['./b.ts', true],
      ['./c.ts', false],
      ['./d.ts', true],
      ['./e.ts', false],
      ['../f/*.ts', false],
      ['./g.ts', false],
    ]);
  });

  test('no source imports a test or a fixture', () => {
    const sources = imports.filter(({ file }) => !isTest(file) && !file.startsWith('e2e/'));
    const wrong = sources.filter(({ target }) => /\.test\.|\/fixtures\//.test(target));
    expect(wrong.map(({ file, target }) => `${file} imports "${target}"`)).toEqual([]);
  });
});

describe('the layers of core', () => {
  /** As in the tree that CONTRIBUTING.md opens with. */
  const layers = 'machines kernel simulator analysis pictures authoring incidents embedding node guest'.split(' ');
  const formats = ['trace', 'zk', 'text', 'collections'];
  const folderOf = (path: string) => /^core\/([^/]+)\//.exec(path)?.[1] ?? '';

  test('are all of its folders', () => {
    expect(new Set(files.map(folderOf))).toEqual(new Set(['', ...layers, ...formats]));
  });

  test('import only those before them', () => {
    const rankOf = (path: string) => layers.indexOf(folderOf(path));
    const inLayers = imports.filter(({ file }) => !isTest(file) && rankOf(file) >= 0);
    expect(inLayers.filter((found) => rankOf(resolved(found)) > rankOf(found.file))).toEqual([]);
  });
});

describe('the source', () => {
  const sources = code.filter((file) => !isTest(file) && !isListing(file) && !file.startsWith('e2e/'));

  test('has no import cycle, not even through types', () => {
    const local = imports.filter(({ file, target, isWorker }) => !isTest(file) && target.startsWith('.') && !isWorker);
    expect(cyclesIn(local)).toEqual([]);
  });

  test('would be caught with a cycle that only a type closes', () => {
    const edges = [
      ...importsOf('core/a.ts', "import { b } from './x/b.ts';"),
      ...importsOf('core/x/b.ts', "import type { A } from '../a.ts';"),
    ];
    expect(cyclesIn(edges)).toEqual(['core/a.ts → core/x/b.ts → core/a.ts']);
  });

  test('of core and the lessons raises only a literal to a literal power, since engines differ in the last bit', () => {
    const powers: string[] = [];
    for (const file of sources.filter((file) => /^(lessons|core(?!\/(node|guest|embedding\/stepper)))\//.test(file))) {
      const text = read(file);
      if (!text.includes(' ** ')) continue;
      new Visitor({
        BinaryExpression({ operator, left, right, start, end }) {
          if (operator === '**' && (left.type !== 'Literal' || right.type !== 'Literal'))
            powers.push(`${file}: ${text.slice(start, end)}`);
        },
      }).visit(parseSync(file, text).program);
    }
    expect(powers).toEqual([]);
  });

  test('uses XState’s private fields in one file', () => {
    const users = sources.filter((file) => /\._(nodes|transitions|clock|parent|send|relay)\b/.test(read(file)));
    expect(users).toEqual(['core/kernel/xstate-internals.ts']);
  });

  test('pairs the start of a fault with its end in one file', () => {
    const readsEnds = /change (=== 'ends'|!== 'begins'|=== 'begins' \?)/;
    expect(sources.filter((file) => readsEnds.test(read(file))).sort()).toEqual(
      [
        'core/trace/active-faults.ts',
        // These order or carry out a single change, and ask ActiveFaults whether it has an effect.
        'core/simulator/scenario/fault-changes.ts',
        'core/kernel/replay.ts',
        'core/node/live/run-live.ts',
        'core/node/serve/trial/fault-timers.ts',
        // These describe a single record, or look one up. To learn how long a fault lasts, use core/analysis/facts/faults.ts.
        'core/analysis/search/races/slack.ts',
        'core/authoring/design/real/fault-anchors.ts',
        'core/authoring/design/search/case-subject.ts',
        'core/authoring/design/waiters.ts',
        'core/pictures/sequence/rows/narrated.ts',
        'core/pictures/stage/read/steps/tell-faults.ts',
        'core/pictures/timeline/world-events.ts',
      ].sort(),
    );
  });

  test('exports no two types under one name', () => {
    expect(sharedTypeNames(Object.fromEntries(sources.map((file) => [file, read(file)])))).toEqual([]);
  });

  test('would be caught with an interface and a class of one name', () => {
    const texts = { 'a.ts': 'export interface Run {}', 'b.ts': 'export class Run {}', 'c.ts': 'type Run = 1;' };
    expect(sharedTypeNames(texts)).toEqual(['Run: a.ts, b.ts']);
  });
});

describe('the folders of core/pictures', () => {
  const isPicture = (file: string) => file.startsWith('core/pictures/');

  test('each have a name of their own', () => {
    const folders = new Set(files.filter(isPicture).map((file) => posix.dirname(file)));
    const names = [...folders].map((folder) => posix.basename(folder));
    expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  });

  test('import their siblings one way', () => {
    const betweenSiblings = imports
      .filter((found) => isPicture(found.file) && !isTest(found.file) && found.target.startsWith('.'))
      .flatMap((found) => {
        const from = posix.dirname(found.file).split('/');
        const to = posix.dirname(resolved(found)).split('/');
        const fork = from.findIndex((name, depth) => name !== to[depth]);
        if (fork < 0 || fork >= to.length) return [];
        return [{ ...found, file: from.slice(0, fork + 1).join('/'), target: `./${to[fork]}` }];
      });
    expect(betweenSiblings.length).toBeGreaterThan(100);
    expect(cyclesIn(betweenSiblings)).toEqual([]);
  });
});

describe('a drawing', () => {
  const isInDrawing = (file: string) => allDrawings.includes(rowOf(file));
  const folders = new Set(code.filter((file) => !isTest(file) && isInDrawing(file)).map((file) => posix.dirname(file)));

  /** @returns a file and all that it needs at run time. */
  function loadedBy(entry: string): string[] {
    const loaded = new Set([entry]);
    for (const file of loaded)
      for (const found of imports) if (found.file === file && !found.typeOnly) loaded.add(resolved(found));
    return [...loaded];
  }

  test.each([...folders])('%s is painted without core/pictures/stage/read, which only workers load', (folder) => {
    expect(files).toContain(`${folder}/paint.ts`);
    expect(loadedBy(`${folder}/paint.ts`).filter((file) => file.startsWith('core/pictures/stage/read/'))).toEqual([]);
  });

  test('is named by a lesson, which may import only its data', () => {
    const ofLessons = imports.filter(({ file }) => rowOf(file) === 'lessons/*' && !isTest(file)).map(resolved);
    expect(ofLessons.filter((file) => isInDrawing(file) && !file.endsWith('/data.ts'))).toEqual([]);
  });
});

describe('a list of paths in the settings', () => {
  type Lists = Record<string, string[] | undefined>;
  /** These files may have comments. */
  const settingsIn = (file: string) => runInNewContext(`(${read(file)})`) as Lists & { overrides?: Lists[] };

  test.each([
    ['package.json', ['files']],
    ['knip.json', ['entry']],
    ['.oxlintrc.json', ['files']],
    ['.oxfmtrc.json', ['files', 'excludeFiles', 'ignorePatterns']],
    ...files
      .filter((file) => /(^|\/)tsconfig[\w.]*\.json$/.test(file))
      .map((file): [string, string[]] => [file, ['include', 'exclude']]),
  ])('%s names only what exists', (file, keys) => {
    const settings = settingsIn(file);
    const patterns = [settings, ...(settings.overrides ?? [])].flatMap((lists) =>
      keys.flatMap((key) => lists[key] ?? []),
    );
    expect(patterns.length).toBeGreaterThan(0);
    // A pattern for any folder names no path, and `dist` may not have been built.
    const paths = patterns.flatMap(choicesIn).filter((pattern) => !/^(\*|dist\/)/.test(pattern));
    const exists = (pattern: string) =>
      globSync(posix.join(posix.dirname(file), pattern), { ignore: ['**/node_modules'] }).length > 0;
    expect(paths.filter((pattern) => !exists(pattern))).toEqual([]);
  });
});

describe('every file', () => {
  test('is named after what it exports, not after its being useful', () => {
    expect(files.filter((file) => /(^|[/.-])(utils?|helpers?|common|managers?)([/.-]|$)/i.test(file))).toEqual([]);
  });

  test('re-exports names, never a whole module', () => {
    expect(code.filter((file) => /^export \*/m.test(read(file)))).toEqual([]);
  });

  test('names in its comments only files that are there', () => {
    const comments = /(?<=^|\s)(\/\*\*?\s.*?\*\/|\/\/ .*?$)|<!--.*?-->/gms;
    const gone = code.flatMap((file) =>
      [...read(file).matchAll(comments)]
        .flatMap(([comment]) => comment.match(/[\w./-]*\w\.(ts|svelte)\b/g) ?? [])
        .filter((name) => !files.some((file) => `/${file}`.endsWith(`/${name.replace(/^(\.+\/)+/, '')}`)))
        .map((name) => `${file}: ${name}`),
    );
    expect(gone).toEqual([]);
  });

  test('of the manual names only source files that are there', () => {
    const pages = files.filter((file) => /^(docs\/.*|README|CONTRIBUTING|\w+\/[A-Z]+)\.md$/.test(file));
    const named = pages.flatMap(
      (page) => read(page).match(/(?<=`)(core|lessons|web|e2e)\/[a-z\d/-]+(\.\w+)+(?=`)/g) ?? [],
    );
    expect(named.length).toBeGreaterThan(30);
    expect(named.filter((path) => !files.includes(path) && !path.endsWith('/name.ts'))).toEqual([]);
  });

  test('speaks of the product, not of the machine it was written on', () => {
    const folders = ['work', 'root', 'tmp/bash'].join('|');
    const path = new RegExp(`(?<![\\w.])/(${folders})(?![\\w-])`);
    const beside = new RegExp(['(?<![\\w-])sha', 'red/'].join(''));
    const texts = files.filter((file) => !/\.(png|ico|woff2?|bin|gz)$/.test(file) && file !== 'package-lock.json');
    const wrong = texts.flatMap((file) =>
      read(file)
        .split('\n')
        .flatMap((line, index) => {
          // A check may read expected values that lie beside the checkout, when they do.
          const named = path.test(line) || (beside.test(line) && !isTest(file));
          return named ? [`${file}:${index + 1}: ${line.trim().slice(0, 100)}`] : [];
        }),
    );
    expect(wrong).toEqual([]);
  });
});
