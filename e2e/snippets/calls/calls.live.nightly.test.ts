/** Every snippet of the lessons on calls, payments and time meets its lesson's fault, on real sockets, PostgreSQL and Redis. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, type TestContext } from 'vitest';
import { findDebian12 } from '../../servers/find-system-feature.ts';
import type { Server } from '../../servers/run-server.ts';
import { startPostgres } from '../../servers/start-postgres.ts';
import { startRedis } from '../../servers/start-redis.ts';
import { needs } from '../../suite/needs.ts';
import { areSnippetsBroken, fileToRun, judge } from '../harm.ts';
import { lessonsWithSnippets, snippetsOf } from '../snippets-of.ts';
import { openDatabase } from './database.ts';
import { defaultTrials } from './default-trials.ts';
import { findLanguages, type Language } from './languages.ts';
import { breakerOnFailures, breakerOnSilence, latencyAwareCache, retryStorm } from './load-trials.ts';
import { connectTimeout, didItHappen, idempotency, partialFailure } from './payment-trials.ts';
import { startProgram, type Program } from './program.ts';
import { quorumWrite } from './quorum-trial.ts';
import { startService } from './service.ts';
import { clocks, lease } from './time-trials.ts';
import type { Stage, Trial } from './trial.ts';

/** The longest come first, so that the others run while those wait. Of a lesson's trials, the last shows its harm. */
const trials: [lesson: string, claim: string, trial: Trial][] = [
  ['circuit-breaker', 'opens when calls hang, tests with one call, and closes when that succeeds', breakerOnSilence],
  ['retry-storm', 'fifty questions to an overloaded model make at most 65 calls', retryStorm],
  ['did-it-happen', 'at most one charge, and a true answer, whatever is lost and however slow the bank', didItHappen],
  ['lease', 'no write after the term, though the yes came late, and each write has its token', lease],
  ['circuit-breaker', 'stays closed while one call in five fails, and opens when half do', breakerOnFailures],
  [
    'latency-aware-cache',
    'while Redis hangs, the database refills the cache, and nobody queues for it',
    latencyAwareCache,
  ],
  ['idempotency', 'one charge for three requests at once, though the server dies', idempotency],
  ['clocks', 'a correction from a slow clock is kept, and no write is lost in silence', clocks],
  ['partial-failure', 'an undo that comes twice puts the book back once', partialFailure],
  ['quorum-write', 'a write whose OKs are lost is resent, and never reported as failed', quorumWrite],
];

const lessons = [...new Set(trials.map(([lesson]) => lesson))];
const languages = findLanguages();
const names = Object.keys(languages) as (keyof typeof languages)[];
let folder: string;
let postgres: Server | undefined;

const snippetOf = (lesson: string, name: string) => snippetsOf(lesson).find(({ library }) => library === name)!;

async function stageFor(language: Language, file: string, context: TestContext) {
  const service = await startService();
  context.onTestFinished(service.close);
  const schema = join(dirname(file), 'schema.sql');
  const database = existsSync(schema) ? await openDatabase(postgres!, schema) : undefined;
  if (database) context.onTestFinished(database.close);
  const programs: Program[] = [];
  const stage: Stage = {
    expect: context.expect,
    service,
    sql: (statement) => database!.sql(statement),
    async startRedis() {
      const redis = await startRedis();
      context.onTestFinished(redis.close);
      return redis;
    },
    start(env) {
      const addresses = { SERVICE_URL: service.url, DATABASE_URL: database?.url ?? '' };
      const program = startProgram(language.command(file, folder), { ...addresses, ...env });
      context.onTestFinished(program.kill);
      programs.push(program);
      return program;
    },
  };
  return { stage, printed: () => programs.map((program) => program.printed()).join('\n') };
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
    const compiled = names.map(async (name) => {
      const { found } = languages[name];
      const files = lessons.map((lesson) => fileToRun(snippetOf(lesson, name).file));
      await found?.compile?.([found.defaults, ...files], folder);
    });
    const started = names.some((name) => languages[name].found) ? startPostgres() : undefined;
    [postgres] = await Promise.all([started, ...compiled]);
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await postgres?.close();
  });

  test.skipIf(areSnippetsBroken)(
    'did-it-happen, Python: a try that can’t connect ends at its connect timeout',
    needs(languages.Python),
    async (context) => {
      const python = languages.Python.found!;
      const bank = startProgram(python.command(join(import.meta.dirname, 'full_backlog.py'), folder), {});
      context.onTestFinished(bank.kill);
      const { stage } = await stageFor(python, snippetOf('did-it-happen', 'Python').file, context);
      await connectTimeout(stage, (await bank.call('url')).value!);
    },
  );

  for (const [lesson, claim, trial] of trials)
    for (const name of names) {
      const { found } = languages[name];
      const showsHarm = trial === trials.findLast(([other]) => other === lesson)![2];
      test.skipIf(areSnippetsBroken && !showsHarm)(
        `${lesson}, ${name}: ${claim}`,
        needs(languages[name]),
        async (context) => {
          const file = fileToRun(snippetOf(lesson, name).file);
          const { stage, printed } = await stageFor(found!, file, context);
          await judge(file, trial(stage), printed);
        },
      );
    }

  for (const name of names) {
    const { found } = languages[name];

    test.skipIf(areSnippetsBroken)(
      `${name}: the snippets name the versions that they run with`,
      needs(languages[name], findDebian12()),
      () => {
        const named = lessons.flatMap((lesson) => snippetOf(lesson, name).ranWith);
        expect(named.filter((version) => !found!.versions.includes(version))).toEqual([]);
      },
    );

    test.skipIf(areSnippetsBroken)(
      `${name}: the libraries do by themselves what the snippets say`,
      needs(languages[name]),
      async (context) => {
        await defaultTrials[name]((await stageFor(found!, found!.defaults, context)).stage);
      },
    );
  }
});
