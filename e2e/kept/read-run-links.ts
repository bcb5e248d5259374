/** Readers of what names a run in Explore or in the editor. See site-readers.ts. */
import { readFileSync } from 'node:fs';
import { allSets } from '../../lessons/extras/playground/sets.ts';
import { lessons } from '../../lessons/index.ts';
import { defaultKnobs } from '../../lessons/kit/knobs.ts';
import { dataOf } from '../../lessons/kit/lesson-data.ts';
import { primerModels } from '../../lessons/primer-models.ts';
import { besideOf, familyKey, formatAddress, parseAddress, type RunAddress } from '../../web/address/address.ts';
import { releasedSteps } from '../../web/address/released-steps.min.js';
import { instantOfStep, placeIn, textIn } from '../../web/address/text-link.ts';
import { createBranches } from '../../web/branches/branches.svelte.ts';
import type { RunTask } from '../../web/run/job.ts';
import { recordingOf } from '../../web/run/recordings.ts';
import { runJob } from '../../web/run/run-job.ts';
import { addressOf, parametersOf, struckIn } from './links.ts';
import { stubPage } from './page-globals.ts';
import type { Reader } from './site-readers.ts';
import { linkToStep, type StepLinks } from './step-links.ts';
import type { Storage } from './storage.ts';

const models = [...lessons, ...primerModels, ...allSets];
const lessonData = models.map(dataOf);

/** @throws if Explore would show anything but a run. */
export function runIn(link: string): RunAddress {
  const address = parseAddress(link.slice(link.indexOf('#')), lessonData);
  if (address.page !== 'lesson') throw new Error(`${link} opens ${JSON.stringify(address)}`);
  return address.run;
}

/** @returns when each run ends that Explore shows for this address. @throws where the page would show an alert. */
function endsOf(run: RunAddress): number[] {
  const simulated = [run, besideOf(run)].filter((shown) => shown !== null);
  const ends = simulated.map((shown) => endOf(shown, { kind: 'run', seed: shown.seed }));
  if (run.beside !== 'recorded') return ends;
  const ndjson = readFileSync(new URL(`../..${recordingOf(run)}`, import.meta.url), 'utf8');
  return [...ends, endOf(run, { kind: 'read', ndjson })];
}

function endOf({ lesson, variant, knobs, decisions }: RunAddress, task: RunTask): number {
  const [reply] = runJob({ lesson: lesson.id, variant: variant.id, knobs, decisions, task }, models);
  if (reply?.kind !== 'run') throw new Error(`${lesson.id}/${variant.id} has no run`);
  return reply.run.index.endMs;
}

/** Where any other link leads is decided by its page. */
export const readRunLink: Reader = (subject) => {
  const link = /\(([^ (]*#\/[^ ]+\?[^ ]*)\)$/.exec(subject)?.[1];
  if (link === undefined) return undefined;
  return async (project) => {
    const run = runIn(link);
    const lastMs = Math.max(...endsOf(run));
    // Explore writes its cursor's position into the address, while a frame leaves its address alone.
    const atMs = link.includes('?embed') ? run.atMs : Math.min(run.atMs ?? 0, lastMs);
    const { opens, query } = addressOf(`http://127.0.0.1/${formatAddress({ ...run, atMs })}`);
    return { opens, ...parametersOf(query), wrong: '', struck: await struckIn(project, opens, query) };
  };
};

export const readStepLink: Reader = (subject, release) => () => {
  const [, step, what] = /^(\d+) of (.*)/.exec(subject)!;
  const { text } = (release.json('step-links.json') as StepLinks[]).find((links) => links.what === what)!;
  const { hash } = new URL(linkToStep(text, Number(step)), 'http://127.0.0.1/');
  const place = placeIn(hash);
  const instant = place && 'step' in place ? instantOfStep(releasedSteps(textIn(hash)!), place.step) : undefined;
  return { atMs: instant && Math.round(instant.atMs) };
};

/** Of the other items, all that was recorded is that they change their page. */
export const readBranches: Reader = (key, release) => {
  if (!key.startsWith('branches:')) return undefined;
  return () => {
    const { kept, shownOn } = release.json('storage.json') as Storage;
    stubPage(kept);
    const run = runIn(shownOn[`zootrope:${key}`]!);
    const { all } = createBranches(familyKey(run), defaultKnobs(run.lesson, run.variant));
    return { names: Object.fromEntries(all.map(({ name }) => [name, true])) };
  };
};
