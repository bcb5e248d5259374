/** What each tool tells a user about a run, read from its words. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { debuggedRecording } from '../../core/embedding/fence/recorded-run.ts';
import { callZootrope } from '../../core/node/fixtures/call-zootrope.ts';
import { readTrace } from '../../core/trace/ndjson.ts';
import type { Played } from './play.ts';
import type { Bracket } from './truth.ts';

export interface Story {
  who: string;
  /** As it is written, without `at least`. */
  length: string;
  /** What may have been rounded to that. */
  lengthMs: Bracket;
  isAtLeast: boolean;
  /** A headline leaves these out. Only a semaphore's story mentions its limit. */
  meanwhile?: string[] | undefined;
  isOverLimit?: boolean | undefined;
}

/** The words of each tool. */
export type Words = Record<string, string>;

const belief =
  /(\w+) wrongly believed for (at least )?([\d.]+) (ms|s) that it (?:held|was the leader of) [^.]*(?:\.|$)/;
const holders =
  /^ Meanwhile, (?:no other client [^.,]*|(.*?) (?:each )?(?:held|led)[^.,]*)(?:, so the limit of \d was (not )?(exceeded))?\./;

const band =
  /(\w+) (?:thinks it still (?:holds the lock|holds a permit|leads)|is wrong) for (at least )?([\d.]+) (ms|s)\b/g;

function claimIn([, who, atLeast, number, unit]: RegExpMatchArray): Story {
  const ms = Number(number) * (unit === 's' ? 1000 : 1);
  const halfStepMs = unit === 'ms' ? 0.5 : ms < 10_000 ? 50 : 500;
  const lengthMs: Bracket = [ms - halfStepMs, ms + halfStepMs];
  return { who: who!, length: `${number} ${unit}`, lengthMs, isAtLeast: atLeast !== undefined };
}

/** @returns undefined if the words accuse nobody. */
export function storyIn(words: string): Story | undefined {
  const found = belief.exec(words);
  if (!found) return undefined;
  const others = holders.exec(words.slice(found.index + found[0].length));
  return {
    ...claimIn(found),
    meanwhile: others ? (others[1]?.split(/, | and /) ?? []) : undefined,
    isOverLimit: others?.[3] === undefined ? undefined : others[2] === undefined,
  };
}

/** A timeline has no headline, but a band for each false belief. */
export const bandsIn = (words: string): Story[] => [...words.matchAll(band)].map(claimIn);

/** @returns the text that a picture shows, in one line. */
export function wordsIn(svg: string): string {
  const texts = [...svg.matchAll(/<text[^>]*>(.*?)<\/text>/gs)].map(([, text]) => text!.replace(/<[^>]*>/g, ' '));
  return inOneLine(texts.join(' '));
}

const inOneLine = (text: string): string => text.replace(/\s+/g, ' ');

/** An entry of `falseBeliefs` in `--json`. */
export interface ListedBelief {
  who: string;
  durationMs: number;
  isAtLeast: boolean;
  meanwhile: string[];
  isOverLimit: boolean;
}

type Listed = { falseBeliefs: ListedBelief[] };

export interface Told {
  words: Words;
  lists: Record<string, ListedBelief[]>;
}

async function output(...args: string[]): Promise<string> {
  const { exit, stdout, stderr } = await callZootrope(...args);
  // On a starved machine, a run can end before anybody has had a turn.
  if (stderr.includes('these logs have no lock')) return JSON.stringify({ incidents: [{ falseBeliefs: [] }] });
  if (stdout === '' && exit !== 0) throw new Error(`zootrope ${args.join(' ')}: ${stderr}`);
  return stdout;
}

/** @param log the `version-2` folder of the run's server, if it has one. */
export async function toldOf({ shots, saved }: Played, folder: string, log?: string): Promise<Told> {
  const [file, svg] = [join(folder, 'saved.ndjson'), join(folder, 'picture.svg')];
  const { path, ndjson } = shots.at(-1)!;
  writeFileSync(file, saved);
  const told: Told = { words: {}, lists: {} };
  const { words, lists } = told;
  const { headline, results } = debuggedRecording(readTrace(ndjson), { isLive: true });
  words['the live page'] = headline.join('');
  words['the live page’s checks'] = results.map(({ says }) => says).join(' ');
  words['check'] = inOneLine(await output('check', file));
  lists['check'] = (JSON.parse(await output('check', file, '--json')) as Listed).falseBeliefs;
  await output('figure', file, '--view', 'timeline', '--out', svg);
  words['figure'] = wordsIn(readFileSync(svg, 'utf8'));
  const opened = { open: [file], ...(log && { 'open with the log': [log, file, '--path', path] }) };
  for (const [tool, args] of Object.entries(opened)) {
    words[tool] = inOneLine(await output('open', ...args, '--out', svg));
    const { incidents } = JSON.parse(await output('open', ...args, '--json')) as { incidents: Listed[] };
    lists[tool] = incidents[0]!.falseBeliefs;
  }
  return told;
}
