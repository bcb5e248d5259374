/** Runs the client's locks, elections and registrations as actors of the run, so that the trace has their steps. */

import { programLimits, recipeAddress, type ProgramEvent, type RecipeCommand } from '../machines/program/protocol.ts';
import { isBetweenSessions, type RecipeStep, type SessionDriver, type SessionState } from '../node/client/driver.ts';
import { act, current, emit, exceed } from './turn.ts';

interface Slot {
  /** The address of the machine that talks to the session, and its state. */
  address: string;
  state: string;
  isSubscribed: boolean;
  isRegistration: boolean;
  onStep: (step: RecipeStep) => void;
}

/** The client sends these by itself, so no fault can fall between them and the call that they belong to. */
const followUps: readonly string[] = ['acquire', 'start', 'attend'];

const isFree = ({ isSubscribed, state }: Slot): boolean =>
  !isSubscribed && ['idle', 'failed', 'withdrawn', 'refused', 'away'].includes(state);

export function remoteRecipes(session: { state: SessionState; sessionId: string }): {
  run: SessionDriver['runRecipe'];
  receive: (stepped: ProgramEvent) => void;
} {
  const { name } = current.setup;
  const slots: Slot[] = [];
  const byAddress = new Map<string, Slot>();

  /** @returns its number. */
  function freeSlot(isRegistration: boolean): number {
    // Limitation: registrars don't prefix their requests, so two on one session would take each other's replies.
    if (isRegistration && slots.some((slot) => slot.isRegistration && slot.isSubscribed))
      exceed('recipes', 'An exercise allows one zk.register at a time.');
    const reusable = slots.findIndex((slot) => isFree(slot) && slot.isRegistration === isRegistration);
    if (reusable >= 0) return reusable + 1;
    if (slots.length >= programLimits.recipes)
      exceed('recipes', `This uses more than ${programLimits.recipes} locks at a time.`);
    return slots.length + 1;
  }

  return {
    run({ opensAnother }, recipe, { onStep }) {
      const isRegistration = recipe.kind === 'registration';
      const number = freeSlot(isRegistration);
      const address = recipeAddress(name, isRegistration ? 'registrar' : 'lock', number);
      const slot: Slot = { address, state: '', isSubscribed: true, isRegistration, onStep };
      slots[number - 1] = slot;
      byAddress.set(address, slot).set(recipeAddress(name, 'election', number), slot);
      act({ type: 'spawn', slot: number, ...recipe });
      if (!isBetweenSessions(session.state, opensAnother))
        emit({ type: 'connected', to: address, sessionId: session.sessionId });
      return {
        deliver(machine, { type }) {
          if (slots[number - 1] !== slot) return;
          (followUps.includes(type) ? emit : act)({
            type: type as RecipeCommand,
            to: recipeAddress(name, machine, number),
          });
        },
        unsubscribe: () => void (slot.isSubscribed = false),
      };
    },
    receive(stepped) {
      const { actor, state, event, effects } = stepped as ProgramEvent & RecipeStep & { actor: string; state: string };
      const slot = byAddress.get(actor)!;
      if (actor === slot.address) slot.state = state;
      slot.onStep({ event, to: state, effects });
    },
  };
}
