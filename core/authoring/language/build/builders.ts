import { callSetup } from './calls.ts';
import { electionSetup } from './elections.ts';
import { gatedCallSetup } from './gated-calls.ts';
import { lockSetup } from './locks.ts';
import { overloadSetup } from './overload.ts';
import { runKindOf, type RunKind } from './participants.ts';
import { paymentSetup } from './payments.ts';
import { registrySetup } from './registries.ts';
import { semaphoreSetup } from './semaphores.ts';
import { serviceSetup } from './services.ts';
import type { SetupBuilder } from './setup.ts';

const builders: Readonly<Record<RunKind, SetupBuilder>> = {
  services: serviceSetup,
  locks: lockSetup,
  semaphores: semaphoreSetup,
  elections: electionSetup,
  registries: registrySetup,
  payments: paymentSetup,
  calls: callSetup,
  overload: overloadSetup,
  'gated-calls': gatedCallSetup,
};

/** Imports the machines of every kind of run. ../lazy.ts loads only one kind. */
export const buildSetup: SetupBuilder = (participants) => builders[runKindOf(participants)](participants);
