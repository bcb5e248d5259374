import { describe, expect, test } from 'vitest';
import { drive, type Driven } from '../fixtures/drive.ts';
import { registrarMachine, type RegistrarInput } from './registrar.ts';

const path = '/services/ana';
const connected = (sessionId: string) => ({ type: 'connected', sessionId });
const failed = (id: string, error: string) => ({ type: 'replied', id, error, body: null });
const made = { type: 'replied', id: 'register', error: null, body: { op: 'create', path } };
const found = (ephemeralOwner: string) => ({
  type: 'replied',
  id: 'look',
  error: null,
  body: { stat: { ephemeralOwner } },
});
const exists = failed('register', 'NodeExists');
const gone = { type: 'notified', event: 'NodeDeleted', path };

const starting = (strategy: RegistrarInput['strategy']) =>
  drive(registrarMachine, { path, strategy }).hear(connected('0x1'));
const asked = (registrar: Driven) => registrar.effects().map(({ id }) => id);

test('it makes its entry, and the list above it where there is none', () => {
  const registrar = starting('once');
  expect(registrar.effects()).toMatchObject([{ request: { op: 'create', path, mode: 'ephemeral' } }]);
  registrar.hear(failed('register', 'NoNode'));
  expect(registrar.effects()).toMatchObject([{ request: { op: 'create', path: '/services', mode: 'persistent' } }]);
  expect(asked(registrar.hear(failed('makeList', 'NodeExists')))).toEqual(['register']);
  expect(registrar.hear(made).state()).toBe('registered');
});

test('it makes what is missing above the list, too', () => {
  const registrar = drive(registrarMachine, { path: '/services/web/ana', strategy: 'ownEntry', data: 'aGk=' });
  registrar.hear(connected('0x1'));
  expect(registrar.effects()).toMatchObject([{ request: { op: 'create', data: 'aGk=' } }]);
  registrar.hear(failed('register', 'NoNode'));
  expect(registrar.effects()).toMatchObject([
    { id: 'makeAbove', request: { path: '/services' } },
    { id: 'makeList', request: { path: '/services/web' } },
  ]);
  expect(registrar.hear(failed('makeAbove', 'NoAuth')).state()).toBe('registering.makingList');
  expect(registrar.hear(failed('makeList', 'NoAuth')).state()).toBe('refused');
});

test('it does not ask again for what it is refused', () => {
  expect(starting('ownEntry').hear(failed('register', 'NoAuth')).state()).toBe('refused');
});

test.each(['once', 'everySession'] as const)('%s takes "already there" for its own entry', (strategy) => {
  expect(starting(strategy).hear(exists).state()).toBe('registered');
});

test.each(['replacing', 'replacingEverySession'] as const)('%s, it replaces the entry in its way', (strategy) => {
  const registrar = starting(strategy).hear(exists);
  expect(registrar.effects()).toMatchObject([{ request: { op: 'delete', path, version: -1 } }]);
  expect(asked(registrar.hear({ type: 'replied', id: 'delete', error: null, body: null }))).toEqual(['register']);
});

test.each([
  ['once', 'registered', []],
  ['replacing', 'registered', []],
  ['everySession', 'registering.making', ['register']],
  ['replacingEverySession', 'registering.making', ['register']],
  ['ownEntry', 'registering.making', ['register']],
] as const)('registered %s, in a new session it is %s', (strategy, state, asks) => {
  const registrar = starting(strategy).hear(made);
  expect(registrar.hear(connected('0x1')).state()).toBe('registered');
  expect([registrar.hear(connected('0x2')).state(), asked(registrar)]).toEqual([state, asks]);
});

test.each([
  ['its own', found('0x1'), ['delete']],
  ['that of another session', found('0x2'), []],
])('withdrawing, it looks whose entry is there, and deletes only its own: %s', (_whose, answer, asks) => {
  const registrar = starting('ownEntry').hear(made);
  expect(asked(registrar.hear({ type: 'withdraw' }))).toEqual(['look']);
  expect(asked(registrar.hear(answer))).toEqual(asks);
  registrar.hear({ type: 'replied', id: 'delete', error: null, body: null });
  expect(registrar.hear(connected('0x3')).state()).toBe('withdrawn');
});

describe('one that restores its entry', () => {
  const restoring = () =>
    drive(registrarMachine, { path, strategy: 'ownEntry', restores: true }).hear(connected('0x1')).hear(made);
  const answered = (error: string | null, ephemeralOwner = '0x1') =>
    error === null ? { ...found(ephemeralOwner), id: 'attend' } : failed('attend', error);

  test('watches it, also when it has changed and after a reconnection', () => {
    const registrar = restoring();
    expect(registrar.effects()).toMatchObject([{ id: 'attend', request: { op: 'exists', path, watch: true } }]);
    for (const event of [answered(null), answered('ConnectionLoss')]) expect(asked(registrar.hear(event))).toEqual([]);
    for (const event of [{ ...gone, event: 'NodeDataChanged' }, connected('0x1')])
      expect(asked(registrar.hear(event))).toEqual(['attend']);
    expect(registrar.state()).toBe('registered');
  });

  test.each([
    ['it sees that go', gone],
    ['that went before it looked', answered('NoNode')],
  ])('makes it again when %s', (_how, event) => {
    const registrar = restoring().hear(event);
    expect([registrar.state(), asked(registrar)]).toEqual(['registering.making', ['register']]);
    expect(asked(registrar.hear(made))).toEqual(['attend']);
  });

  test('waits for another’s that has taken its place', () => {
    const registrar = restoring().hear(answered(null, '0x2'));
    expect(registrar.state()).toBe('registering.waiting');
    expect(asked(registrar.hear(gone))).toEqual(['register']);
  });

  test('does not take what it heard before for the answer when it withdraws', () => {
    const registrar = restoring().hear({ type: 'withdraw' }).hear(answered('NoNode'));
    expect(registrar.state()).toBe('withdrawing.looking');
    expect(registrar.hear(gone).state()).toBe('withdrawing.looking');
  });

  test('is one that was asked to', () => {
    expect(asked(starting('ownEntry').hear(made))).toEqual([]);
    expect(starting('ownEntry').hear(made).hear(gone).state()).toBe('registered');
  });
});

describe('one that wants its own entry', () => {
  const looking = () => starting('ownEntry').hear(exists);

  test('looks whose it finds: its own, when only the reply to its create was lost', () => {
    expect(asked(looking())).toEqual(['look']);
    expect(looking().hear(found('0x1')).state()).toBe('registered');
  });

  test('waits until another session’s has gone, and then makes its own', () => {
    const registrar = looking().hear(found('0x0f'));
    expect(registrar.state()).toBe('registering.waiting');
    expect(asked(registrar.hear(gone))).toEqual(['register']);
  });

  test('looks again when another session’s is written to, which has cost it its watch', () => {
    const registrar = looking().hear(found('0x0f'));
    expect(asked(registrar.hear({ ...gone, event: 'NodeDataChanged' }))).toEqual(['look']);
  });

  test('looks again after a reconnection, which may have cost it its watch', () => {
    expect(asked(looking().hear(found('0x0f')).hear(connected('0x1')))).toEqual(['look']);
  });
});
