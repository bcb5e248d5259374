import { expect, test } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import { drive } from '../machines/fixtures/drive.ts';
import { lockMachine } from '../machines/lock/lock.ts';
import { registrarMachine } from '../machines/registry/registrar.ts';
import type { TraceRecord, Typed } from '../trace/record.ts';
import { incidentsIn } from './incident.ts';
import { queuesOfTraces } from './trace-queues.ts';
import { ClientTraceReader } from './trace-steps.ts';

const path = '/services/web/ana';

/** One step a second of the machine that registers. */
function steps(...heard: [event: Typed, to: string][]): TraceRecord[] {
  const effects = [{ type: 'submit', id: 'register', request: { path } }];
  return heard.map(([event, to], seq) => {
    return { seq, atMs: 1000 * seq, actor: '1/registrar', kind: 'step', cause: null, event, from: null, to, effects };
  });
}

const answered = { type: 'replied', id: 'register', error: null };

test('a registration ends when another client deletes it, and starts again when it is restored', () => {
  const reader = new ClientTraceReader('ana');
  const { trace } = reader;
  for (const record of steps(
    [{ type: 'connected' }, 'registering.making'],
    [answered, 'registered'],
    [{ type: 'notified', event: 'NodeDeleted', path }, 'registering.making'],
    [answered, 'registered'],
  ))
    reader.add(record);
  expect(trace.ephemerals).toMatchObject([
    { path, fromMs: 1000, toMs: 2000, end: 'removed' },
    { path, fromMs: 3000, toMs: undefined },
  ]);
});

test('a registration lasts until its session expires, and again until it is withdrawn', () => {
  const reader = new ClientTraceReader('ana');
  const { trace } = reader;
  for (const record of steps(
    [{ type: 'connected' }, 'registering.making'],
    [answered, 'registered'],
    [{ type: 'expired' }, 'registered'],
    [{ type: 'connected' }, 'registering.making'],
    [answered, 'registered'],
    [{ type: 'withdraw' }, 'withdrawing.looking'],
    [{ type: 'replied', id: 'delete', error: null }, 'withdrawn'],
  ))
    reader.add(record);
  expect(trace.ephemerals).toMatchObject([
    { path, kind: 'entry', fromMs: 1000, toMs: 2000, end: 'expired' },
    { path, kind: 'entry', fromMs: 4000, toMs: 6000, end: 'released' },
  ]);
});

/** What a machine does, a step a second, as a client writes it down. */
function written(machine: AnyStateMachine, input: object, heard: Typed[]): TraceRecord[] {
  const driven = drive(machine, input);
  return heard.map((event, seq) => {
    const [from, to] = [driven.state(), driven.hear(event).state()];
    const effects = driven.effects();
    return { seq, atMs: 1000 * seq, actor: '1/it', kind: 'step', cause: null, event, from, to, effects };
  });
}

const replied = (id: string, body: object | null = null): Typed => ({ type: 'replied', id, error: null, body });
const connected = { type: 'connected', sessionId: '0x1a' };
const own = '/gate/_c_1a-1-lock-0000000004';

// The reader knows states and requests by name, and traces of every release have to open: rename one, and both have to be read.
test.each([
  [
    'registration',
    written(registrarMachine, { path, strategy: 'ownEntry' }, [
      connected,
      replied('register', { op: 'create', path }),
      { type: 'withdraw' },
      replied('look', { stat: { ephemeralOwner: '0x1a' } }),
      replied('delete'),
    ]),
    { path, fromMs: 1000, heldFromMs: 1000, toMs: 4000, end: 'released' },
  ],
  [
    'lock',
    written(lockMachine, { path: '/gate', contender: '1', permits: 1 }, [
      connected,
      { type: 'acquire' },
      replied('enter', { op: 'create2', path: own, stat: { czxid: 40 } }),
      replied('list', { op: 'getChildren', children: [own.slice(6)] }),
      { type: 'release' },
      replied('leave'),
    ]),
    { path: own, token: 40, fromMs: 2000, heldFromMs: 3000, toMs: 4000, end: 'released' },
  ],
])('what the machines of today write is read: a %s', (_kind, records, ephemeral) => {
  const reader = new ClientTraceReader('ana');
  const { trace } = reader;
  for (const record of records) reader.add(record);
  expect(trace.ephemerals).toMatchObject([ephemeral]);
  expect([...trace.sureUntilMs.values()]).toEqual([4000]);
});

test('a lock that is taken and released within one millisecond was held', () => {
  const reader = new ClientTraceReader('ana');
  const { trace } = reader;
  const effects = [{ type: 'held', path: '/jobs/report/a-lock-0000000000', token: 7 }, { type: 'released' }];
  for (const [seq, effect] of effects.entries())
    reader.add({
      seq,
      atMs: 5,
      actor: '1/lock',
      kind: 'step',
      cause: null,
      event: answered,
      from: null,
      to: '',
      effects: [effect],
    });
  const [incident] = incidentsIn(queuesOfTraces([trace], () => true));
  expect(incident!.holdings).toMatchObject([{ fromMs: 5, toMs: 5, ephemeral: { end: 'released' } }]);
});
