/**
 * Astro keeps a collection's rendered Markdown until the page or the JSON of the configuration changes. A plugin's `toJSON`
 * is part of that JSON, so ours returns a key that changes whenever a cached figure may be out of date.
 *
 * The key is a random id from a record of all that the figures were made from. Without a valid record there is a new id,
 * so losing the record costs a rebuild, and never keeps an old figure.
 */
import { createHash, randomUUID } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isJson } from '../../../embedding/fence/machine-file.ts';
import { packageFile } from '../../wire/version.ts';
import { isDevServer } from '../dev-server.ts';
import type { FenceOptions } from '../fence-figure.ts';
import { astroRuns, noticeAstroCaller } from './command.ts';
import { restartOnChange } from './restart.ts';

/** The first line of the record. */
interface Heading {
  id: string;
  zootrope: string;
  /** A copy of a project still names the files of the original. */
  folder: string;
}

/** Each further line. Lines are only appended, since a development server and a build may run at once. */
interface NamedFile {
  file: string;
  page: string;
  /** Undefined if the file is missing, or is a module that is run, whose imports aren't known. */
  hash?: string | undefined;
}

/** It lies beside Astro's cache, so a host that keeps one between builds keeps both. */
const recordFile = (): string => resolve('node_modules/.astro/zootrope.jsonl');

/** @returns undefined outside Astro, since Docusaurus publishes the JSON of its configuration. */
export function astroCacheKey(options?: FenceOptions): object | undefined {
  noticeAstroCaller();
  if (!astroRuns()) return undefined;
  return { zootrope: recordedId() ?? newId(), isDev: isDevServer(), options };
}

export function recordNamedFile(file: string, page: string, { runModules }: FenceOptions): void {
  if (isDevServer()) restartOnChange(file, page);
  try {
    const isKnown = existsSync(file) && (!runModules || isJson(file));
    const named: NamedFile = { file, page, hash: isKnown ? hashOf([file]) : undefined };
    appendFileSync(recordFile(), `${JSON.stringify(named)}\n`);
  } catch {
    forgetAstroCache();
  }
}

/** Makes Astro render every page again when it next starts. */
export function forgetAstroCache(): void {
  rmSync(recordFile(), { force: true });
}

function recordedId(): string | undefined {
  try {
    const lines = readFileSync(recordFile(), 'utf8').trimEnd().split('\n');
    const [heading, ...files] = lines.map((line) => JSON.parse(line) as unknown) as [Heading, ...NamedFile[]];
    if (heading.zootrope !== ownHash() || heading.folder !== process.cwd()) return undefined;
    if (files.some(({ file, hash }) => hash !== hashOf([file]))) return undefined;
    // The pages that come from the cache won't name their files again.
    if (isDevServer()) for (const { file, page } of files) restartOnChange(file, page);
    return heading.id;
  } catch {
    // The record or one of its files is missing.
    return undefined;
  }
}

function newId(): string {
  const heading: Heading = { id: randomUUID(), zootrope: ownHash(), folder: process.cwd() };
  try {
    mkdirSync(dirname(recordFile()), { recursive: true });
    writeFileSync(recordFile(), `${JSON.stringify(heading)}\n`);
  } catch {
    // In a read-only folder, every build gets a new id.
  }
  return heading.id;
}

/** Two builds of Zootrope may have the same version number. */
function ownHash(): string {
  const scripts = ['dist/core', 'dist/core/node', 'dist/core/node/chunks'].flatMap((path) => {
    const folder = fileURLToPath(packageFile(path));
    return readdirSync(folder).flatMap((name) => (name.endsWith('.js') ? join(folder, name) : []));
  });
  return hashOf([fileURLToPath(packageFile('package.json')), ...scripts]);
}

function hashOf(files: readonly string[]): string {
  return files.reduce((hash, file) => hash.update(readFileSync(file)), createHash('sha256')).digest('hex');
}
