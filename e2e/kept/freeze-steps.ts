/**
 * Regenerates the module that resolves `write.html#text=…&step=N`, the links of release 79a3ab71.
 *
 *   node e2e/run.js kept/freeze-steps.ts CHECKOUT
 *
 * CHECKOUT is a checkout of that release, after `npm ci`. Its own bundler is used, so the output is always the same.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const release = '79a3ab71';

/** That release's `stageText`, without the verdict, the suggestions and whatever is only drawn. */
const entryCode = String.raw`
import { figureOf } from './core/frame/figure/figure-of.ts';
import { buildSetup } from './core/language/build/builders.ts';
import { validate } from './core/language/build/validate.ts';
import { nextFault } from './core/language/judge/next-fault.ts';
import { parseText } from './core/language/parse/parse-text.ts';
import { runUnjudged } from './core/language/unjudged-run.ts';
import { boxesOf } from './core/stage/boxes.ts';
import { stageSteps } from './core/stage/steps.ts';

export function releasedSteps(text) {
  const parsed = parseText(text);
  const built = parsed.diagnostics.length > 0 ? parsed : validate(parsed.script, buildSetup);
  if (built.diagnostics.length > 0) {
    const isFaulty = (sentence, at) => /^\W*expect/i.test(sentence) && built.diagnostics.some(({ line }) => line === at + 1);
    const rest = text.split('\n').map((sentence, at) => (isFaulty(sentence, at) ? '' : sentence)).join('\n');
    return rest === text ? [] : releasedSteps(rest);
  }
  const { run, setup } = runUnjudged(parsed.script, built.setup, nextFault, { draws: false });
  const spec = { lanes: setup.lanes, bands: setup.bands, words: run.words, naming: run, endMs: run.endMs + 1 };
  const staged = { ...run, actors: setup.actors, figure: figureOf(run.trace, spec) };
  return stageSteps(staged, boxesOf(staged).boxes).map(({ atMs, seq }) => ({ atMs, seq }));
}`;

const checkout = resolve(process.argv[2] ?? '.');
const git = (...args: string[]) => execFileSync('git', ['-C', checkout, ...args], { encoding: 'utf8', stdio: 'pipe' });
if (!git('rev-parse', 'HEAD').startsWith(release) || git('diff', 'HEAD', '--', 'core') !== '')
  throw new Error(`${checkout} is not an unchanged checkout of ${release}`);

function bannerFor({ moduleIds }: { moduleIds: string[] }): string {
  const libraries = new Set(moduleIds.flatMap((id) => /node_modules\/([^/]+)/.exec(id)?.[1] ?? []));
  const notices = [...libraries].map(
    (name) => `It includes ${name}:\n\n${readFileSync(join(checkout, 'node_modules', name, 'LICENSE'), 'utf8')}`,
  );
  return `/*! @generated from release ${release} by e2e/kept/freeze-steps.ts. Do not edit. ${notices.join('\n')}*/`;
}

const entry = join(checkout, 'released-steps.js');
const bundler = pathToFileURL(createRequire(entry).resolve('rolldown')).href;
const { build } = (await import(/* @vite-ignore */ bundler)) as typeof import('rolldown');
await build({
  cwd: checkout,
  input: entry,
  treeshake: { moduleSideEffects: false, propertyReadSideEffects: false },
  plugins: [
    { name: 'entry', resolveId: (id) => (id === entry ? id : null), load: (id) => (id === entry ? entryCode : null) },
  ],
  output: {
    file: join(import.meta.dirname, '../../web/address/released-steps.min.js'),
    minify: true,
    comments: false,
    postBanner: bannerFor,
  },
});
