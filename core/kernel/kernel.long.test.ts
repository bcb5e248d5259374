import { expect, test } from 'vitest';
import { emit, setup } from 'xstate';
import { Kernel } from './kernel.ts';

const blinking = setup({ types: { events: {} as { type: 'poke' } }, delays: { blink: 100 } }).createMachine({
  id: 'blinking',
  initial: 'on',
  states: {
    on: { on: { poke: 'off' }, after: { blink: 'off' } },
    off: { on: { poke: 'on' }, after: { blink: 'on' } },
  },
});

const actor = { machine: blinking, input: {} };

/** Two participants, one of them with two machines. */
function started() {
  const machines = new Kernel({ 'ana/eye': actor, 'ana/lamp': actor, anabel: actor });
  machines.start(0);
  return machines;
}

const steps = (batch: ReturnType<Kernel['wake']>) =>
  batch.records.map((record) => `${record.actor} ${'to' in record ? record.to : ''}`);

test('the timers of a participant that is stopped do not fire, and those of others do', () => {
  const machines = started();
  machines.freeze('ana');
  expect(machines.nextDeadlineMs()).toBe(100);
  expect(steps(machines.wake(100))).toEqual(['anabel off']);
  expect(machines.nextDeadlineMs()).toBe(200);
});

test('when it goes on, what has come due meanwhile is due', () => {
  const machines = started();
  machines.freeze('ana');
  machines.wake(100);
  machines.thaw('ana');
  expect(machines.nextDeadlineMs()).toBe(100);
  expect(steps(machines.wake(150))).toEqual(['ana/eye off', 'ana/lamp off']);
  expect(machines.nextDeadlineMs()).toBe(200);
});

test('what it hears when it goes on may come before its timers, and take them back', () => {
  const machines = started();
  machines.freeze('ana');
  machines.thaw('ana');
  expect(steps(machines.deliver(500, 'ana/eye', { type: 'poke' }))).toEqual(['ana/eye off']);
  expect(steps(machines.wake(500))).toEqual(['anabel off', 'ana/lamp off']);
});

/** Says back what it hears, to the one who asked. */
const echo = setup({
  types: { events: {} as { type: 'ask'; from: string; nowMs?: number }, emitted: {} as { type: 'told' } },
}).createMachine({
  id: 'echo',
  on: { ask: { actions: emit(({ event }) => ({ type: 'told', to: event.from, nowMs: event.nowMs })) } },
});

test('an effect that names its recipient is delivered only there', () => {
  const machines = new Kernel({
    echo: { machine: echo, input: {}, wires: { told: ['ana/eye', 'ana/lamp'] } },
    'ana/eye': actor,
    'ana/lamp': actor,
  });
  machines.start(0);
  const heard = machines.deliver(5, 'echo', { type: 'ask', from: 'ana/lamp' }).records.map((record) => record.actor);
  expect(heard).toEqual(['echo', 'ana/lamp']);
});

test('only a machine that reckons with time is told the time', () => {
  const wires = { told: [] };
  const machines = new Kernel({
    at: { machine: echo, input: {}, wires, clocked: true },
    un: { machine: echo, input: {}, wires },
  });
  machines.start(0);
  const told = (who: string) => machines.deliver(5.25, who, { type: 'ask', from: 'x' }).records[0];
  expect(told('at')).toMatchObject({ event: { nowMs: 5.25 }, effects: [{ type: 'told', nowMs: 5.25 }] });
  expect(told('un')).toMatchObject({ event: { type: 'ask', from: 'x' } });
  expect(told('un')).not.toHaveProperty('event.nowMs');
});

test('one who joins later begins then, hears and waits as the others do', () => {
  const machines = started();
  const joined = machines.join(50, 'bo', { ...actor, wires: { told: ['ana/eye'] } });
  expect(steps(joined)).toEqual(['bo on']);
  expect(steps(machines.wake(150))).toEqual(['ana/eye off', 'ana/lamp off', 'anabel off', 'bo off']);
  expect(() => machines.join(160, 'bo', actor)).toThrow('there is already an actor at "bo"');
  expect(() => machines.join(160, 'cy', { ...actor, wires: { told: ['dee'] } })).toThrow(
    'wired to "dee", which does not exist',
  );
});

test('a wait for ever is no reason to wake up', () => {
  const waiting = setup({ delays: { ever: Infinity } }).createMachine({
    initial: 'on',
    states: { on: { after: { ever: 'off' }, on: { poke: 'off' } }, off: {} },
  });
  const machines = new Kernel({ ana: { machine: waiting, input: {} } });
  expect(machines.start(0).records[0]).not.toHaveProperty('set');
  expect(machines.nextDeadlineMs()).toBeUndefined();
  expect(machines.deliver(1, 'ana', { type: 'poke' }).records[0]).not.toHaveProperty('cancelled');
});

test('any number of machines may have a timer due at one instant', () => {
  const machines = new Kernel({});
  for (let number = 0; number < 100_001; number++) machines.join(0, `lamp-${number}`, actor);
  expect(machines.wake(100).records).toHaveLength(100_001);
});

test('a timer that is always due throws instead of filling the memory', () => {
  const restless = setup({ delays: { none: 0 } }).createMachine({
    initial: 'on',
    states: { on: { after: { none: 'off' } }, off: { after: { none: 'on' } } },
  });
  const machines = new Kernel({ ana: { machine: restless, input: {} } });
  machines.start(0);
  expect(() => machines.wake(0)).toThrow('is in an endless loop of events');
});

test('an endless loop of events in no time throws instead of filling the memory', () => {
  const poking = setup({ types: { events: {} as { type: 'poke' }, emitted: {} as { type: 'poke' } } }).createMachine({
    initial: 'ready',
    states: { ready: { on: { poke: { actions: emit({ type: 'poke' }) } } } },
  });
  const pokes = (to: string) => ({ machine: poking, input: {}, wires: { poke: [to] } });
  const machines = new Kernel({ ana: pokes('bo'), bo: pokes('ana') });
  machines.start(0);
  expect(() => machines.deliver(1, 'ana', { type: 'poke' })).toThrow('is in an endless loop of events');
});
