/** The code of layers that handle many calls at once. Their states don't tell a call's progress, so their effects do. */

import { isSuccess } from '../../../../analysis/facts/calls.ts';
import { shipmentsIn } from '../../../../analysis/facts/charges.ts';
import { faultIntervals } from '../../../../analysis/facts/faults.ts';
import { type Step, stepsOf } from '../../../../analysis/facts/steps.ts';
import type { MachineId, QualifiedState } from '../../../../machines/catalogue.ts';
import { textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { callText } from './calls.ts';
import { addressOf, emits, inputOf } from '../actors.ts';
import { type Blame, blameAt, indented, type Lines, ownSteps, type Program, seconds, states } from './listing.ts';

export const isFailure = ({ event }: Step) => event.type === 'settled' && !isSuccess(event);

export function idempotencyCode(program: Program): Lines {
  const body = addressOf(program.own, 'idempotency') === undefined ? checkingLines(program) : claimingLines(program);
  const key = program.language === 'javascript' && { text: 'const key = order.id;' };
  const lockMs = inputOf(program.own, 'keyLock')?.leaseMs;
  if (lockMs === undefined) return [key, ...body];
  return [
    key,
    {
      text: `with lock(key, ttl=${seconds(lockMs)}):`,
      js: `await withLock(key, ${lockMs}, async () => {`,
      at: states('keyLock', 'asking', 'waiting'),
    },
    ...indented(body),
    { text: '# unlocked', js: '});', at: states('keyLock', 'releasing') },
  ];
}

const consults = (op: string) => (step: Step) => step.effects.some(({ request }) => textOf(request, 'op') === op);

/** The work that must be done only once. */
function workLines(program: Program, machine: MachineId, at: readonly QualifiedState[]): Lines {
  const bank = inputOf(program.actors, 'charge');
  const hasKey = machine === 'idempotency' && bank?.knowsKeys === true;
  const shipsByKey = addressOf(program.own, 'shipping') !== undefined;
  return [
    {
      text: bank ? `charge(order${hasKey ? ', key' : ''})` : callText(program, machine),
      js: `await bank.charge(order${hasKey ? ', { key }' : ''});`,
      at,
      when: (step) => emits(step, 'call'),
    },
    bank !== undefined && {
      text: shipsByKey ? 'ship(order, key)' : 'ship(order)',
      js: shipsByKey ? 'await ship(order, { key });' : 'ship(order);',
      flaw: () => lateShipment(program),
    },
  ];
}

/** This program ships after its claim has gone to another server, which has shipped already. */
function lateShipment(program: Program): Blame | undefined {
  const isReplaced = ownSteps(program, 'idempotency').some(
    ({ event }) => textOf(event['result'], 'type') === 'superseded',
  );
  const repeat = shipmentsIn(program.trace)
    .slice(1)
    .find(({ actor }) => actor in program.own);
  return blameAt(isReplaced ? repeat : undefined, 'claim has expired');
}

function checkingLines(program: Program): Lines {
  const machine = 'idempotencyAsWritten';
  const at = states(machine, 'open');
  return [
    {
      text: 'if store.get(key): return',
      js: 'if (await store.get(key)) return;',
      at,
      when: consults('get'),
      flaw: () => repeatedWork(program),
    },
    { text: 'try:', js: 'try {' },
    ...indented(workLines(program, machine, at)),
    {
      text: 'finally: store.set(key)',
      js: '} finally { await store.set(key); }',
      at,
      when: consults('set'),
      flaw: () => blameAt(ownSteps(program, machine).find(isTimeout), 'stores a timeout, too'),
    },
  ];
}

function claimingLines(program: Program): Lines {
  const leaseMs = inputOf(program.own, 'idempotency')!.leaseMs;
  const at = states('idempotency', 'recorded', 'unrecorded');
  return [
    {
      text: 'if not store.claim(key): return',
      js: `if (!await store.claim(key, ${leaseMs})) return;`,
      at,
      when: consults('claim'),
    },
    ...workLines(program, 'idempotency', at),
    { text: 'store.set(key)', js: 'await store.set(key);', at, when: consults('finish') },
  ];
}

const isTimeout = (step: Step) => isFailure(step) && textOf(step.event['outcome'], 'error') === 'timeout';

/** This program goes ahead with a key that another request is still working on, or was when it died. */
function repeatedWork(program: Program): Blame | undefined {
  const { trace, actors, own } = program;
  const keys = new Map<unknown, string | undefined>();
  const running = new Map<unknown, Step>();
  const hasDied = ({ actor, atMs }: Step, byMs: number) =>
    faultIntervals(trace, 'kill', participantOf(actor)).some(({ fromMs }) => atMs <= fromMs && fromMs <= byMs);
  for (const step of stepsOf(trace)) {
    if (actors[step.actor]?.machine.id !== 'idempotencyAsWritten') continue;
    for (const { type, id, call, request } of step.effects) {
      if (type === 'consult') keys.set(id, textOf(request, 'key'));
      if (type === 'settled') running.delete(call);
      if (type !== 'call') continue;
      const rivals = [...running].filter(([other]) => keys.get(other) === keys.get(call));
      if (step.actor in own && rivals.length > 0) {
        const isAlone = rivals.every(([, rival]) => hasDied(rival, step.atMs));
        return blameAt(step, isAlone ? 'assumes I’m first' : 'assumes I’m alone');
      }
      running.set(call, step);
    }
  }
  return undefined;
}
