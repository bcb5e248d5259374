/** How long each test file takes in CI. The times are committed, so that choosing and checking files reads no clock. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FileResult } from './reports.ts';

/** By the file's path from the repository's root. */
export type FileSeconds = Readonly<Record<string, number>>;

export const secondsFile = join(import.meta.dirname, 'file-seconds.json');

export function readFileSeconds(): FileSeconds {
  return JSON.parse(readFileSync(secondsFile, 'utf8')) as FileSeconds;
}

/** The times are those of two fast cores, and budgets are for machines that take this much longer. */
const slowdown = 1.5;

/** @param seconds the recorded time of each file. @returns how much of its budget a step needs to run them, this many at once. */
export function stepSeconds(seconds: readonly number[], workers: number): number {
  const total = seconds.reduce((sum, each) => sum + each, 0);
  return Math.ceil(slowdown * Math.max(...seconds, total / workers));
}

/** A shorter time is mostly rounding. */
const comparableSeconds = 3;

/**
 * Adds the times of one step's files that have passed. They are scaled by the median ratio of old to new, so that a fast
 * machine makes no room in a budget, while a file that has grown still shows.
 */
export function withResults(recorded: FileSeconds, results: readonly FileResult[]): FileSeconds {
  const measured = results
    .filter(({ outcomes }) => !outcomes.includes('failed'))
    .map(({ file, durationMs }) => ({ file: file.replace(/ \(\w+\)$/, ''), seconds: durationMs / 1000 }));
  const ratios = measured
    .filter(({ file }) => (recorded[file] ?? 0) >= comparableSeconds)
    .map(({ file, seconds }) => recorded[file]! / seconds)
    .sort((a, b) => a - b);
  const scale = ratios.length >= 3 ? ratios[Math.floor(ratios.length / 2)]! : 1;
  const added = measured.map(({ file, seconds }): [string, number] => [file, Math.round(seconds * scale)]);
  return { ...recorded, ...Object.fromEntries(added) };
}
