import type { PanelBox, StagePart } from '../../frame/stage/stage.ts';
import { type BoxRole, semaphoresId } from '../roles.ts';
import type { Run } from '../run.ts';
import { bankOf } from './bank.ts';
import { countdownPart } from './clocks.ts';
import { lockServiceParts, watchedBy } from './lock-service.ts';
import { type Member, membersOf } from './members.ts';
import { arrivalParts, askerParts, outputParts, pollerParts, stateParts } from './people.ts';
import { flakyServiceParts, limiterParts, semaphoreParts, serverParts } from './services.ts';
import { laneStatusOf, machineStatusOf } from './states.ts';
import { contentParts, grantorParts, keyParts, resourceParts, stampedParts, stockParts } from './stores.ts';

/** By machine. A machine without a row shows nothing. */
const partsByMachine: Readonly<Record<string, (run: Run, member: Member, role: BoxRole) => StagePart[]>> = {
  model: serverParts,
  workerQueue: serverParts,
  flakyService: flakyServiceParts,
  limiter: limiterParts,
  limiterPolicy: (run, member) =>
    member.address.includes('/') && !member.address.startsWith('service/') ? [] : limiterParts(run, member),
  lockService: lockServiceParts,
  leaseGrantor: (run, member) => [
    ...grantorParts(run, member, 'lease'),
    countdownPart(member, 'restOfTerm', 'the server'),
  ],
  resource: resourceParts,
  programmedStore: resourceParts,
  guardedStore: resourceParts,
  idempotencyStore: keyParts,
  stock: stockParts,
  'stamped-store': stampedParts,
  'versioned-store': stampedParts,
  quorumReplica: contentParts,
  registerReplica: contentParts,
  sagaReplica: contentParts,
  warehouse: stateParts,
  log: (run, member) => [{ is: 'value', value: machineStatusOf(run, member) }],
  asker: askerParts,
  poller: pollerParts,
  arrivals: arrivalParts,
};

export function panelOf(run: Run, role: BoxRole): Pick<PanelBox, 'status' | 'parts'> {
  if (role.id === semaphoresId) return { status: [], parts: semaphoreParts(run) };
  const members = membersOf(run, role);
  if (members.length === 0) return { status: [], parts: outputParts(run, role) };
  const bank = members.find(({ machine }) => machine === 'charge');
  if (bank) return bankOf(run, bank);
  const lockService = members.find(({ machine }) => machine === 'lockService');
  const service = members.find(({ machine }) => machine === 'flakyService');
  return {
    status: service
      ? laneStatusOf(run, role, service, machineStatusOf(run, service))
      : lockService
        ? watchedBy(lockService)
        : [],
    parts: members.flatMap((member) => partsByMachine[member.machine]?.(run, member, role) ?? []),
  };
}
