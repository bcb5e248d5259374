/** Every snippet of the lessons on calls, payments and time meets its lesson's fault, on real sockets and in a real database. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import sqlite from 'node-sqlite3-wasm';
import { afterAll, beforeAll, describe, expect, test, type TestContext } from 'vitest';
import { announce } from '../../servers/finding.ts';
import { lessonsWithSnippets, snippetsOf } from '../snippets-of.ts';
import { defaultTrials } from './default-trials.ts';
import { findLanguages, type Language } from './languages.ts';
import { breakerOnFailures, breakerOnSilence, latencyAwareCache, retryStorm, timingNotLoad } from './load-trials.ts';
import { didItHappen, idempotency, partialFailure } from './payment-trials.ts';
import { startProgram } from './program.ts';
import { startService } from './service.ts';
import { clocks, lease } from './time-trials.ts';
import type { Stage, Trial } from './trial.ts';

const trials: [lesson: string, claim: string, trial: Trial][] = [
  ['circuit-breaker', 'opens when calls hang, and closes when the service is back', breakerOnSilence],
  ['circuit-breaker', 'stays closed while one call in ten fails, and opens when half do', breakerOnFailures],
  ['did-it-happen', 'one charge, whether the request is lost, the answer is lost or the bank is slow', didItHappen],
  ['retry-storm', 'fifty questions to an overloaded model make at most 65 calls', retryStorm],
  ['idempotency', 'one charge for three requests at once, though the server dies', idempotency],
  ['timing-not-load', 'a model with five slots refuses none of fifty callers', timingNotLoad],
  ['latency-aware-cache', 'while the cache hangs, nobody queues for the database', latencyAwareCache],
  ['partial-failure', 'an undo that comes twice puts the book back once', partialFailure],
  ['clocks', 'a correction from a slow clock is kept, and no write is lost in silence', clocks],
  ['lease', 'no write after the term, though the yes came late', lease],
];

const lessons = [...new Set(trials.map(([lesson]) => lesson))];
const languages = findLanguages();
const names = Object.keys(languages) as (keyof typeof languages)[];
const { CI: ci = '' } = process.env;
const isDebian12 = existsSync('/etc/debian_version') && readFileSync('/etc/debian_version', 'utf8').startsWith('12.');
let folder: string;

const snippetOf = (lesson: string, name: string) => snippetsOf(lesson).find(({ library }) => library === name)!;

async function stageFor(language: Language, file: string, context: TestContext): Promise<Stage> {
  const service = await startService();
  const database = join(folder, `${randomUUID()}.db`);
  const db = new sqlite.Database(database);
  const schema = join(dirname(file), 'schema.sql');
  if (existsSync(schema)) db.exec(readFileSync(schema, 'utf8'));
  context.onTestFinished(() => {
    service.close();
    db.close();
  });
  return {
    expect: context.expect,
    service,
    sql: (statement) => db.all(statement),
    start(env) {
      const command = language.command(file, folder);
      const program = startProgram(command, { SERVICE_URL: service.url, DATABASE: database, ...env });
      context.onTestFinished(program.kill);
      return program;
    },
  };
}

test('every lesson with snippets for calls has a trial, and all three languages', () => {
  const namesIn = (lesson: string) => snippetsOf(lesson).map(({ library }) => library);
  const ours = lessonsWithSnippets.filter((lesson) => namesIn(lesson).some((name) => name in languages));
  expect(ours.toSorted()).toEqual(lessons.toSorted());
  for (const lesson of ours) expect(namesIn(lesson)).toEqual(names);
});

describe.concurrent('on loopback', () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'zootrope-snippets-'));
    for (const name of names) {
      const { found } = languages[name];
      await found?.compile?.([found.defaults, ...lessons.map((lesson) => snippetOf(lesson, name).file)], folder);
    }
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  for (const name of names) {
    const { found, missing } = languages[name];
    if (missing !== undefined) announce(`THE SNIPPETS IN ${name} ARE NOT RUN: ${missing}`);
    const isSkipped = !found && (ci === '' || ci === 'false');

    test.skipIf(isSkipped || !isDebian12)(`${name}: the snippets name the versions that they run with`, () => {
      expect(missing).toBeUndefined();
      const named = lessons.flatMap((lesson) => snippetOf(lesson, name).ranWith);
      expect(named.filter((version) => !found!.versions.includes(version))).toEqual([]);
    });

    for (const [lesson, claim, trial] of trials)
      test.skipIf(isSkipped)(`${lesson}, ${name}: ${claim}`, async (context) => {
        expect(missing).toBeUndefined();
        await trial(await stageFor(found!, snippetOf(lesson, name).file, context));
      });

    test.skipIf(isSkipped)(`${name}: the libraries do by themselves what the snippets say`, async (context) => {
      expect(missing).toBeUndefined();
      await defaultTrials[name](await stageFor(found!, found!.defaults, context));
    });
  }
});
