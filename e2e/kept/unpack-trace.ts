import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Project } from './project.ts';

/** Copies a file from `traces/` to the project's root, uncompressed. @returns its name there. */
export function unpackTrace(project: Project, file: string): string {
  const name = file.replace(/\.gz$/, '');
  const bytes = readFileSync(project.path(`traces/${file}`));
  writeFileSync(project.path(name), file.endsWith('.gz') ? gunzipSync(bytes) : bytes);
  return name;
}
