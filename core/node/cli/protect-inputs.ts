import { fstatSync, readdirSync, statSync, type BigIntStats } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileLines } from '../wire/file-lines.ts';
import { UsageError } from '../../text/usage-error.ts';
import { machineFile } from '../../embedding/fence/machine-file.ts';
import type { Options } from './options.ts';

/** What a command may read. */
interface Inputs {
  /** `-` is standard input. */
  files: string[];
  /** With all that is below them, except for pictures. */
  folders?: string[];
}

/** The other commands move their report to standard error when `--out` takes standard output. */
const alwaysPrint = ['open', 'serve', 'try', 'watch'];

/**
 * Refuses an `--out` that would replace a file that the command reads, by whatever name or link, or be mixed with its report.
 *
 * @throws {UsageError}
 */
export async function protectInputs(command: string, operands: string[], options: Options, out: string): Promise<void> {
  if (out === '') throw new UsageError('--out takes the name of a file');
  if (out === '-') {
    if (!alwaysPrint.includes(command)) return;
    throw new UsageError(`"${command}" prints its report on standard output, so --out takes the name of a file`);
  }
  const stats = statOf(out);
  if (!stats?.isFile()) return;
  const { files, folders = [] } = await inputsOf(command, operands, options);
  const id = idOf(stats);
  const named = files.find((file) => idOf(file === '-' ? fstatSync(0, { bigint: true }) : statOf(file)) === id);
  const input = named ?? (folders.length === 0 || isPicture(out) ? undefined : findBelow(folders, id));
  if (input === undefined) return;
  const name = input === '-' ? 'the file on standard input' : input;
  throw new UsageError(`--out ${out} would overwrite an input, ${name}; choose another name`);
}

async function inputsOf(
  command: string,
  operands: string[],
  { script, page, store, machine, client = [] }: Options,
): Promise<Inputs> {
  const flagged = [
    script ?? [],
    page ?? [],
    store ?? [],
    machineFile(machine)?.file ?? [],
    client.map((given) => given.slice(given.indexOf('=') + 1)),
  ].flat();
  if (command === 'open') {
    const paths = [...operands, ...flagged];
    // A transaction log is read together with the snapshots beside it.
    const beside = paths.filter((path) => basename(path).startsWith('log.')).map((path) => dirname(path));
    return { files: paths, folders: [...paths, ...beside] };
  }
  if (command !== 'run' && command !== 'figure') return { files: [...operands, ...flagged] };
  const { isText } = await import('./is-text.ts');
  const areTexts = await Promise.all(operands.map(isText));
  return { files: [...operands.filter((_, at) => areTexts[at]), ...flagged] };
}

/** @returns the path of the file with this identity, following links. */
function findBelow(folders: readonly string[], id: string | undefined): string | undefined {
  const seen = new Set<string | undefined>();
  const paths = [...folders];
  for (const path of paths) {
    const stats = statOf(path);
    if (idOf(stats) === id) return path;
    if (!stats?.isDirectory() || seen.has(idOf(stats))) continue;
    seen.add(idOf(stats));
    for (const name of unlessUnreadable(() => readdirSync(path)) ?? []) paths.push(join(path, name));
  }
  return undefined;
}

/** An earlier run may have left its picture among the files that it read. */
function isPicture(file: string): boolean {
  const beginsAsOne = () => {
    for (const { text } of fileLines(file)) return /^<(!doctype html|svg)/i.test(text);
    // An empty file has nothing to lose.
    return true;
  };
  return unlessUnreadable(beginsAsOne) ?? false;
}

const idOf = (stats: BigIntStats | undefined) => stats && `${stats.dev}:${stats.ino}`;

const statOf = (path: string) => unlessUnreadable(() => statSync(path, { bigint: true }));

/** The command itself reports what it cannot read. */
function unlessUnreadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
