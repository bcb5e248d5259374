/** The harm that each flaw of a handler does. */
import { errorIn } from '../../../core/analysis/facts/calls.ts';
import { shipmentsIn } from '../../../core/analysis/facts/charges.ts';
import { faultIntervals } from '../../../core/analysis/facts/faults.ts';
import { type Step, stepsOf } from '../../../core/analysis/facts/steps.ts';
import { type Blame, blameAt, ownSteps, type Program } from '../../../core/pictures/stage/read/code/listing.ts';
import { textOf } from '../../../core/trace/fields.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';

/** This program ships after its claim has gone to another server, which has shipped already. */
export function lateShipment(program: Program): Blame | undefined {
  const isReplaced = ownSteps(program, 'idempotency').some(
    ({ event }) => textOf(event['result'], 'type') === 'superseded',
  );
  const repeat = shipmentsIn(program.trace)
    .slice(1)
    .find(({ actor }) => actor in program.own);
  return blameAt(isReplaced ? repeat : undefined, 'claim has expired');
}

export function storedTimeout(program: Program): Blame | undefined {
  const steps = ownSteps(program, 'idempotencyAsWritten');
  const timeout = steps.find(({ event }) => event.type === 'settled' && errorIn(event) === 'timeout');
  return blameAt(timeout, 'stores a timeout, too');
}

/** This program goes ahead with a key that another request is still working on, or was when it died. */
export function repeatedWork(program: Program): Blame | undefined {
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
