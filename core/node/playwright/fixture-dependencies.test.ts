import { expect, test } from 'vitest';
import { dependenciesOf, needsTurn } from './fixture-dependencies.ts';

/** Keeps the source as it is written here, comments included. */
const fixture = (source: string): unknown => Object.assign(() => {}, { toString: () => source });
const using = (names: string): unknown => fixture(`({ ${names} }, use) => use()`);

test.each([
  ['async ({}, use) => use({ zoo })', []],
  ['async zooServer({ zoo: ensemble, page, }, use, { title }) {}', ['zoo', 'page']],
  ['function ({ settings: { host, page }, /* zoo, */ port // (context)\n }, use) {}', ['settings', 'port']],
])('%j depends on %j', (source, names) => {
  expect(dependenciesOf([fixture(source), { scope: 'test' }])).toEqual(names);
});

test.each([
  ['page', true, [{ server: using('page') }]],
  ['zooService', true, [{ server: using('zooService') }]],
  ['request and zooOptions', false, [{ server: using('request, zooOptions') }]],
  ['a zoo that replaces ours', false, [{ zoo: using(''), server: using('zoo') }]],
  ['a zoo that wraps ours', true, [{ zoo: using('zoo'), server: using('zoo') }]],
  ['its earlier self, which uses zoo', true, [{ server: using('zoo') }, { server: using('server') }]],
  ['nothing any more', false, [{ server: using('zoo') }, { server: 'text' }]],
  ['a cycle of its own', false, [{ server: using('other'), other: using('server') }]],
])('a fixture that uses %s needs a turn: %s', (_, expected, extensions) => {
  expect(needsTurn('server', extensions)).toBe(expected);
});
