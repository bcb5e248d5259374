import { expect, test } from 'vitest';
import { clientWatchers, type Watcher } from './listeners.ts';

const ana: Watcher = () => undefined;
const bo: Watcher = () => undefined;

test('the same function has one name, another another', () => {
  const watchers = clientWatchers();
  const name = watchers.name(ana);
  expect(watchers.name(ana)).toBe(name);
  expect(watchers.name(bo)).not.toBe(name);
});

test('a watcher whose request set no watch is dropped', () => {
  const watchers = clientWatchers();
  const name = watchers.name(ana);
  watchers.settle(name, false);
  expect(watchers.called([name])).toEqual([]);
});

test('a watcher is called and kept while it has a watch or a request for one', () => {
  const watchers = clientWatchers();
  const name = watchers.name(ana);
  watchers.settle(name, true);
  expect(watchers.called([name])).toEqual([ana]);
  watchers.name(ana);
  watchers.forget([name]);
  expect(watchers.called([name])).toEqual([ana]);
  watchers.settle(name, true);
  expect(watchers.called([name])).toEqual([ana]);
  watchers.forgetAll();
  expect(watchers.called([name])).toEqual([]);
});

test('a request that leaves no watch does not take away the one that is there', () => {
  const watchers = clientWatchers();
  const name = watchers.name(ana);
  watchers.settle(name, true);
  watchers.settle(watchers.name(ana), false);
  expect(watchers.called([name])).toEqual([ana]);
});
