import { expect, test } from 'vitest';
import { and, createMachine, stateIn } from 'xstate';
import { diagramOf } from './diagram.ts';
import { order } from './fixtures/order.ts';
import { sourceLabels } from './source-labels.ts';
import { upgradeConfig } from './upgrade-config.ts';

const around = (state: object) => ({ initial: 'shut', states: { shut: state, ajar: {} } });
const drawn = (config: object) => diagramOf(createMachine(config).root, 'door', sourceLabels());
const cond = { target: 'ajar', cond: 'hasBadge' };
const guard = { target: 'ajar', guard: 'hasBadge' };

test.each<[object, object]>([
  [{ on: { PUSH: cond } }, { on: { PUSH: guard } }],
  [{ on: [{ event: 'PUSH', ...cond }] }, { on: { PUSH: guard } }],
  [{ on: { PUSH: null } }, { on: { PUSH: undefined } }],
  [{ on: { '': cond } }, { always: guard }],
  [{ always: [cond, 'ajar'] }, { always: [guard, 'ajar'] }],
  [{ always: { cond: () => 1 } }, { always: { guard: () => 1 } }],
  [{ always: { ...cond, in: '#a' } }, { always: { ...guard, guard: and(['hasBadge', stateIn('#a')]) } }],
  [{ after: { 500: cond } }, { after: { 500: guard } }],
  [{ after: [{ delay: 500, ...cond }] }, { after: { 500: guard } }],
  [{ onDone: cond }, { onDone: guard }],
  [
    { invoke: { src: { type: 'a' }, onDone: cond, onError: [cond] } },
    { invoke: { src: 'a', onDone: guard, onError: guard } },
  ],
  [
    { onEntry: 'a', onExit: 'b', activities: ['c'] },
    { entry: 'a', exit: 'b', invoke: { src: 'c' } },
  ],
  [
    { parallel: true, states: { a: {} } },
    { type: 'parallel', states: { a: {} } },
  ],
])('%j is drawn like %j', (old, current) => {
  const { config, oldForms } = upgradeConfig(around(old));
  expect(drawn(config)).toEqual(drawn(around(current)));
  expect(oldForms).not.toEqual([]);
});

test('a config of version 5 has no old forms, whatever its events and data are called', () => {
  expect(upgradeConfig(order.config).oldForms).toEqual([]);
  expect(upgradeConfig(around({ on: { cond: 'ajar', in: 'ajar' }, meta: cond })).oldForms).toEqual([]);
});

test.each<(target: string) => object>([
  (target) => ({ on: { RESET: target, STAY: '', JUMP: '#(machine).shut', BACK: '.shut' } }),
  (target) => ({ on: { RESET: [{ target: [target], guard: 'isFree' }, target] } }),
  (target) => ({ after: { 500: target } }),
  (target) => ({ always: { target, guard: 'isFree' } }),
  (target) => ({ invoke: { src: 'sensor', onDone: target, onError: { target } } }),
])('a target of the root needs no dot: %s', (rootWith) => {
  const door = around({ on: { PUSH: 'ajar' } });
  const { config, oldForms } = upgradeConfig({ ...door, ...rootWith('ajar') });
  expect(drawn(config)).toEqual(drawn({ ...door, ...rootWith('.ajar') }));
  expect(oldForms).toHaveLength(1);
});
