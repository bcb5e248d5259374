/** The names that scripts and programs rely on: flags, exit statuses, lessons, exports and the site's addresses. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fieldsOf, setOf } from './compare.ts';
import type { Probe } from './probe.ts';
import { jsonOf, type Project } from './project.ts';
import { refusingAddress } from './refusing-address.ts';
import type { Observation, Release } from './release.ts';

interface ListedLesson {
  id: string;
  variants: { id: string }[];
  knobs: { id: string; min: number; max: number }[];
  claims: { id: string }[];
}

interface Manifest {
  exports: Record<string, string | { types: string }>;
  files: string[];
}

/** Only the last release's surface is recorded, because only its programs must keep working. */
export async function surface(_release: Release, project: Project): Promise<Probe[]> {
  const found = {
    ...(await flagsOf(project)),
    'exit statuses': await statusesOf(project),
    ...(await lessonsOf(project)),
    ...packageOf(project.product),
  };
  return Object.entries(found).map(([name, observation]) => [name, () => observation]);
}

function capturesOf(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map((match) => match[1]!);
}

async function flagsOf(project: Project): Promise<Record<string, Observation>> {
  const found: Record<string, Observation> = {};
  const { stdout } = await project.zootrope('--help');
  for (const command of new Set(capturesOf(stdout, /^ {2}zootrope ([a-z]+)/gm))) {
    const help = (await project.zootrope(`${command} --help`)).stdout;
    found[`flags of ${command}`] = {
      ...setOf(capturesOf(help, /(--[a-z][a-z-]+)/g).sort()),
      listed: setOf(capturesOf(help, /^ {2}(--[a-z-]+)/gm)),
    };
  }
  return found;
}

async function statusesOf(project: Project): Promise<Observation> {
  const statusOf = async (args: string) => (await project.zootrope(args)).exit;
  const nobody = await refusingAddress(project);
  return {
    'all claims hold': await statusOf('run two-holders'),
    'bad usage': await statusOf('run no-such-lesson'),
    'no ZooKeeper': await statusOf(`run two-holders --on ${nobody} --set sessionTimeoutMs=4000`),
  };
}

async function lessonsOf(project: Project): Promise<Record<string, Observation>> {
  const { lessons, primers = [] } = jsonOf(await project.zootrope('lessons --json')) as {
    lessons: ListedLesson[];
    primers?: ListedLesson[];
  };
  const found: Record<string, Observation> = { 'fields of lessons --json': fieldsOf(lessons) };
  for (const { id, variants, knobs, claims } of [...lessons, ...primers])
    found[`lesson ${id}`] = {
      variants: setOf(variants.map((variant) => variant.id)),
      knobs: Object.fromEntries(
        knobs.map((knob) => [knob.id, { min: { atMost: knob.min }, max: { atLeast: knob.max } }]),
      ),
      claims: setOf(claims.map((claim) => claim.id)),
    };
  return found;
}

function packageOf(product: string): Record<string, Observation> {
  const read = (file: string) => readFileSync(join(product, file), 'utf8');
  const { exports, files } = JSON.parse(read('package.json')) as Manifest;
  const hook = 'core/node/mkdocs_hook.py';
  const names: Record<string, Observation> = {};
  for (const [path, entry] of Object.entries(exports))
    if (typeof entry !== 'string')
      names[`names and types of zootrope${path.slice(1)}`] = setOf(exportsIn(read(entry.types)).sort());
  return {
    'exports of the package': setOf(Object.keys(exports)),
    ...names,
    'addresses of the site': setOf(addressesIn(join(product, 'dist/site'))),
    'the hook for MkDocs': {
      isThere: existsSync(join(product, hook)),
      isPacked: files.some((packed) => hook.startsWith(packed)),
    },
  };
}

function exportsIn(declarations: string): string[] {
  const listed = capturesOf(declarations, /^export (?:type )?\{([^}]*)\}/gm)
    .flatMap((list) => list.split(','))
    .map((name) => name.trim().replace(/^type /, ''));
  const declared = capturesOf(declarations, /^export (?:declare )?(?:interface|type|function|class|const) (\w+)/gm);
  return [...listed, ...declared].filter((name) => name !== '');
}

function addressesIn(site: string): string[] {
  const pages = readdirSync(site).filter((file) => /\.(html|md|txt|png|js)$/.test(file));
  const embeds = readdirSync(join(site, 'embed')).filter((file) => /^(zootrope-figure|react)/.test(file));
  return [...pages, ...embeds.map((file) => `embed/${file}`)].sort();
}
