import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { exampleTexts } from '../../lessons/extras/example-texts.ts';
import { pathSteps } from '../../lessons/extras/path.ts';
import { lessonsForLog } from '../../core/node/cli/lessons-for-log.ts';
import type { SearchedPage, SearchEntry } from '../build/search-entry.ts';
import { answerLog } from './answer-log.ts';
import queries from './fixtures/queries.json' with { type: 'json' };
import { mergeResults } from './merge-results.ts';
import { queryKind } from './query-kind.ts';
import { createManualSearch } from './search-manual.ts';
import { createSearch } from './search.ts';

async function builtIndex<T>(name: string): Promise<T[]> {
  const [file = ''] = globSync(`dist/site/assets/_zootrope_${name}-*.js`, { absolute: true });
  // The bundler renames the module's exports.
  return Object.values((await import(file)) as object).find(Array.isArray) as T[];
}

const entries = await builtIndex<SearchEntry>('search');
const searchSite = createSearch(entries);
const searchManual = createManualSearch(await builtIndex<SearchedPage>('manual'));
const search = (query: string, isInManual = false) => mergeResults(searchSite(query), searchManual(query), isInManual);
const found = (query: string, isInManual = false) =>
  search(query, isInManual).entries.map(({ href }) => href.replace(/^\.\/|\.html$/g, ''));

// A model wrote these queries, knowing only the lessons' questions. The keywords were written without seeing them.
describe('of what people type during an incident', () => {
  const answers = Object.entries(queries).flatMap(([lesson, typed]) =>
    typed.map((query) => ({ lesson, results: found(query) })),
  );
  const shareWithin = (places: number) =>
    answers.filter(({ lesson, results }) => results.slice(0, places).includes(lesson)).length / answers.length;

  test('eight in ten find their lesson first', () => expect(shareWithin(1)).toBeGreaterThanOrEqual(0.8));
  test('nine in ten find it among the first three', () => expect(shareWithin(3)).toBeGreaterThanOrEqual(0.9));
  test('eight in ten are told that a lesson fits', { tags: 'nightly' }, () => {
    const typed = Object.values(queries).flat();
    expect(typed.filter((query) => search(query).fits).length / typed.length).toBeGreaterThanOrEqual(0.8);
  });
  test('none finds nothing', () => expect(answers.filter(({ results }) => results.length === 0)).toEqual([]));
});

test.each([
  ['two jobs ran last night', 'two-holders'],
  ['postgres advisory lock', 'which-lock'],
  ['redis vs etcd', 'which-lock'],
  ['job ran twice', 'runs-twice'],
  ['watcher stopped firing', 'lost-watch'],
  ['throttled', 'timing-not-load'],
  ['429 from both servers', 'timing-not-load'],
  ['idempotancy', 'idempotency'],
  ['resilien', 'circuit-breaker'],
  ['org.apache.zookeeper.KeeperException$NodeExistsException', 'registration'],
  ['embed', 'manual-embed-fences'],
  ['install', 'manual-start-install'],
  ['jitter', 'how-retries-work'],
  ['how does a distributed lock work', 'how-locks-work'],
  ['test my retry code', 'manual-test-http'],
  ['mock zookeeper', 'manual-test-playwright'],
  ['lock never released', 'orphan-lock'],
  ['Concurrency limits', 'timing-not-load'],
  ['lock holder hangs in an http call', 'dead-holder'],
  ['command_retry connection_retry', 'kazoo-retry'],
  ['api returns the old value after a PUT', 'stale-read'],
  ['kazoo ECONNRESET', 'kazoo-retry'],
  ['stripe charged but inventory rollback failed', 'partial-failure'],
  ['czxid', 'explore.html#/glossary/czxid'],
])('“%s” leads to %s', (query, first) => {
  expect(found(query)[0]).toBe(first);
});

test.each([
  ['exponential backoff', 'how-retries-work'],
  ['half-open', 'how-breakers-work'],
  ['heartbeat', 'how-sessions-work'],
  ['partial failure', 'quorum-write'],
  ['raft', 'leader-election'],
  ['raft', 'explore.html#/playground/logs'],
  ['test my circuit breaker', 'manual-test-http'],
  ['exit code', 'manual-scripting'],
])('“%s” also leads to %s', (query, page) => {
  expect(found(query)).toContain(page);
});

test.each([
  ['stripe retries ECONNRESET maxNetworkRetries', 'did-it-happen'],
  ['request hangs forever body stalls after headers', 'how-breakers-work'],
  ['http client waits forever', 'how-breakers-work'],
  ['socket hang up', 'how-breakers-work'],
  ['respect Retry-After header', 'how-retries-work'],
  ['no retry when a request times out', 'did-it-happen'],
  ['POST sent twice', 'idempotency'],
])('“%s” leads to %s and the guide for HTTP clients, and not to ZooKeeper', (query, lesson) => {
  expect(found(query)).toEqual(expect.arrayContaining([lesson, 'manual-test-http']));
  for (const other of ['kazoo-retry', 'dead-holder', 'session', 'runs-twice'])
    expect(found(query).slice(0, 3)).not.toContain(other);
});

test.each([
  ['race condition', 'write-design.html#example=last-seat'],
  ['hotel room booked by two guests', 'write-design.html#example=last-seat'],
  ['stale cache never purged', 'write-design.html#example=stale-cache'],
  ['charged twice', 'write-design.html#example=idempotency'],
  ['same invoice number issued after crash', 'write-design.html#example=ticket-numbers'],
  ['deadlock', 'write-design.html#example=deadlock'],
  ['refresh token multiple tabs logged out', 'write-design'],
  ['draw one message overtaking another', 'write-design'],
  ['is my fix good', 'manual-designs-search'],
])('“%s” leads to %s, among the first two', (query, page) => {
  expect(found(query).slice(0, 2)).toContain(page);
});

test.each([
  ['zooServiceOptions', 'manual-api-playwright.html#zooservicefixtureszooserviceoptions'],
  ['fault.kill', 'manual-api-design.html#faultkill'],
  ['withRetry', 'manual-api-machines.html#withretry'],
  ['tryCalls', 'manual-api-testing.html#trycalls'],
  ['zootrope run', 'manual-commands-run.html'],
  ['zk.create', 'manual-api-client.html#zookeepercreate'],
])('“%s” leads to its heading in the reference, from any page', (name, href) => {
  for (const isInManual of [false, true]) expect(search(name, isInManual).entries.at(0)?.href).toBe(`./${href}`);
});

test.each([
  ['two replicas', /^manual-test-replicas/],
  ['jest', /^manual-test-node/],
  ['--seeds', /^manual-commands-/],
  ['zooServiceOpti', /#\w+zooserviceoptions$/],
  ['freeze my service', /^manual-test-faults/],
  ['totalCalls', /#retrypolicy$/],
  ['retryOn', /#retrypolicy$/],
  ['how do I embed a lesson', /^manual-embed-lessons/],
  ['port already in use', /^manual-lessons-host/],
  ['EADDRINUSE', /^manual-lessons-host/],
  ['tryTimeoutMs', /#retrypolicy$/],
  ['npx zootrope break', /^manual-commands-break$/],
  ['connect()', /^manual-api-client.*#connect$/],
])('in the manual, “%s” leads to %s', (query, first) => {
  expect(found(query, true)[0]).toMatch(first);
});

test.each([
  ['job ran twice', 'runs-twice'],
  ['lock never released', 'orphan-lock'],
])('in the manual, “%s” leads to three of its pages, and then to %s', (query, lesson) => {
  const page: unknown = expect.stringMatching(/^manual/);
  expect(found(query, true).slice(0, 4)).toEqual([page, page, page, lesson]);
});

test.each([
  ['can I install it with pnpm', /^manual-start-install/],
  ['how do I add it to Docusaurus', /^manual-embed-generators/],
])('outside the manual, “%s” leads to %s', (query, first) => {
  expect(found(query)[0]).toMatch(first);
});

test('a task that sounds like a symptom shows its guide among the first three', () => {
  expect(found('use a key store for TLS').slice(0, 3)).toContain('manual-client-connect.html#use-a-key-store');
  expect(found('two replicas').slice(0, 3)).toContainEqual(expect.stringMatching(/^manual-test-replicas/));
});

test('every lesson and primer is the first result for its name', () => {
  for (const { story } of pathSteps) expect.soft(found(story.title)[0], story.title).toBe(story.id);
});

test('a job that ran twice also leads to the page that reads last night’s files', () => {
  expect(found('job ran twice')).toContain('incident');
});

test.each(['Redisson lock released while still working', 'advisory locks broken behind PgBouncer'])(
  '“%s” also leads to the table of locks',
  (query) => expect(found(query)).toContain('locks'),
);

test.each([
  'TLS handshake fails with bad_certificate',
  'SASL authentication failed after Kerberos ticket renewal',
  'fsync-ing the write ahead log is slow',
  'packet size too large',
])('no lesson fits “%s”', (query) => expect(search(query).fits).toBe(false));

test.each([
  ['10:00:01 ERROR charge failed: java.net.SocketTimeoutException: Read timed out', ['did-it-happen']],
  ['I0301 10:00:01.2 1 leaderelection.go:285] failed to renew lease default/operator', ['lease']],
  ['10:00:01 ERROR java.lang.NullPointerException', []],
])('“%s” gets no diagnosis, and the same lessons as in `open`', (log, ids) => {
  const { says, lessons } = answerLog(log, entries);
  expect(says).toContain('recognises none of these lines');
  expect(lessons.map(({ href }) => href)).toEqual(ids.map((id) => `./${id}.html`));
  expect(lessonsForLog(log).map(({ id }) => id)).toEqual(ids);
});

test('a title isn’t read as a log', () => {
  expect(queryKind('Curator connection state LOST after an upgrade')).toBe('words');
  expect(answerLog('NodeExistsException after a restart', entries).says).toBeUndefined();
});

test.each(['', 'the', '?!', 'xqzzyk'])('“%s” finds nothing', (query) => {
  expect(found(query)).toEqual([]);
});

test('every example of the page for sentences is taken for a run, and no query is', () => {
  expect(exampleTexts.filter(({ text }) => queryKind(text) !== 'run')).toEqual([]);
  const questions = ['My service calls the API 3 times, how do I test that?', 'why does ana take /lock twice'];
  const symptoms = ['failover takes 30 s', 'customer pays twice', 'api calls take 5 s'];
  const typed = [...Object.values(queries).flat(), ...symptoms, ...questions];
  expect(typed.filter((query) => queryKind(query) === 'run')).toEqual([]);
});

test.each([
  '2026-12-17 21:27:54,806 WARNING kazoo.client Session has expired',
  'have not heard from server in 26680ms',
  'State change: SUSPENDED',
])('“%s” is taken for a log', (line) => {
  expect(queryKind(line)).toBe('log');
});
