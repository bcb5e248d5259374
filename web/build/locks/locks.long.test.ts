import { expect, test } from 'vitest';
import { toHtml } from '../../html.ts';
import { textIn } from '../../address/text-link.ts';
import { parse } from '../../../core/authoring/language/index.ts';
import { fateCell } from '../../../lessons/extras/services/cells.ts';
import { fiveMaps } from '../../../lessons/extras/services/five-maps.ts';
import { runsIn, clients, runTrial } from '../../../lessons/extras/services/trials.ts';
import { resultOf } from '../searches/saved.ts';
import { lockTrials, surveyed } from '../searches/searches.ts';
import { readMeasured } from './locks-page.ts';
import { pickerHtml, servicesHtml, summariesHtml } from './prose.ts';
import { tablesHtml } from './tables.ts';

// searches.nightly.test.ts checks that these results are current.
const simulated = resultOf(lockTrials);
const { runs: measured } = readMeasured(`${import.meta.dirname}/../../..`);
const tables = toHtml(tablesHtml(simulated, measured));

const wordsIn = (html: string): string => html.replace(/<[^>]+>/g, '').replaceAll('\u00a0', ' ');
const rowsOf = (client: string): string[][] =>
  [...tables.matchAll(new RegExp(`<tr data-client="${client}".*?</tr>`, 'g'))].map(([row]) =>
    [...row.matchAll(/<td.*?<\/td>/g)].map(([cell]) => wordsIn(cell)),
  );

test.each(clients)('%s can be picked, and has a summary and a row in each table', (client) => {
  expect(toHtml(pickerHtml())).toContain(`href="#${client}"`);
  expect(toHtml(summariesHtml(simulated))).toContain(`id="${client}"`);
  expect(rowsOf(client).map(({ length }) => length)).toEqual([5, 3, 6, 2]);
});

test('an entry has the simulated time, and the measured one if there is one', () => {
  const seconds = Math.round(runTrial('redis-py', 'killed', 1).nextMs! / 1000);
  expect(rowsOf('redis-py')[0]![1]).toMatch(new RegExp(`^${seconds} s real: \\d\\.\\d–\\d\\.\\d s$`));
  expect(rowsOf('redis-py-default')[0]![1]).toBe('never real: same');
  expect(rowsOf('redisson').join()).not.toContain('real:');
});

test('only what was run with a client is shown as real or measured', () => {
  expect(rowsOf('redisson').join()).not.toContain('measured');
  expect(rowsOf('redis-py-default').join()).not.toContain('measured');
  const [frozen, cutOff, how] = rowsOf('client-go-release')[1]!;
  expect([frozen, cutOff]).toEqual(['10 s', '22 s real: 21.9 s']);
  expect(how).toMatch(/attempt to release.* measured$/);
});

test('an entry says what its time hides', () => {
  expect(rowsOf('redis-py')[1]![0]).toMatch(/^only at release after her write/);
  expect(rowsOf('etcd')[1]![0]).toMatch(/^at once/);
  for (const client of ['kazoo', 'curator']) expect(rowsOf(client)[1]![1]).toMatch(/warned after [\d–]+ s/);
  expect(rowsOf('etcd')[2]![0]).toBe('kept timeout restarts real: kept');
  expect(rowsOf('redis-py')[2]![0]).toBe('kept real: same');
  expect(rowsOf('pg-advisory')[2]![1]).toBe('lost real: same');
});

test('every link to a run has a text without mistakes', () => {
  const html = tables + toHtml([summariesHtml(simulated), servicesHtml()]);
  const hashes = new Set([...html.matchAll(/href="\.\/write\.html(#[^"]+)"/g)].map(([, hash]) => hash!));
  expect(hashes.size).toBe(simulated.length);
  for (const hash of hashes) expect(parse(textIn(hash)!).diagnostics, hash).toEqual([]);
});

test('real servers kept or lost the lock wherever the simulated ones do', () => {
  const atServer = measured.filter(({ trouble }) => /^restart|crash|failover|clock|reset/.test(trouble));
  expect(atServer.length).toBeGreaterThan(0);
  for (const real of atServer) {
    const [calm, runs] = [runsIn(simulated, real.client, 'hung')!, runsIn(simulated, real.client, real.trouble)!];
    expect(fateCell(runs, calm), `${real.client}, ${real.trouble}`).toEqual(fateCell(real, calm));
  }
});

test('only PostgreSQL’s map is blank, and its price stands below it', () => {
  const blank = surveyed(fiveMaps(simulated)).sheets.filter(({ survey }) => !survey.border);
  expect(blank.map(({ title }) => title)).toEqual(['PostgreSQL']);
  expect(blank[0]!.notes).toEqual(
    expect.arrayContaining([
      { about: 'frozen', says: 'Bo waits for her', tone: 'waits' },
      { about: 'server crash', says: 'lock lost', more: 'late write possible', tone: 'harm' },
    ]),
  );
});
