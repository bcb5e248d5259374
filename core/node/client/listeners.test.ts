import { expect, test } from 'vitest';
import type { Request } from '../../zk/messages.ts';
import { callerContext } from './caller-context.ts';
import { clientWatchers, type Watcher } from './listeners.ts';

const ana: Watcher = () => undefined;
const bo: Watcher = () => undefined;
const request: Request = { op: 'getData', path: '/a', watch: true };
const caller = callerContext();

test('the same function and request have one name, and others have another', () => {
  const watchers = clientWatchers();
  const name = watchers.name(ana, request);
  expect(watchers.name(ana, request)).toBe(name);
  expect(watchers.name(bo, request)).not.toBe(name);
  expect(watchers.name(ana, { ...request, path: '/b' })).not.toBe(name);
});

test('a watcher whose request set no watch is dropped', () => {
  const watchers = clientWatchers();
  watchers.settle(watchers.name(ana, request), undefined);
  expect(watchers.has(ana)).toBe(false);
});

test('a watcher is kept while it has a watch or a request for one', () => {
  const watchers = clientWatchers();
  const name = watchers.name(ana, request);
  watchers.settle(name, caller);
  expect(watchers.called([name])).toHaveLength(1);
  watchers.name(ana, request);
  watchers.forget([name]);
  expect(watchers.has(ana)).toBe(true);
  watchers.settle(name, caller);
  expect(watchers.called([name])).toHaveLength(1);
  watchers.forgetAll();
  expect([watchers.has(ana), watchers.called([name])]).toEqual([false, []]);
});

test('a request that leaves no watch does not take away the one that is there', () => {
  const watchers = clientWatchers();
  const name = watchers.name(ana, request);
  watchers.settle(name, caller);
  watchers.settle(watchers.name(ana, request), undefined);
  expect(watchers.called([name])).toHaveLength(1);
});
