import type { PanelBox } from '../../../stage.ts';
import type { ByMachine } from '../../../../../machines/catalogue.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { type Cast, membersOf } from '../../cast.ts';
import { inputOf } from '../../actors.ts';
import { type BoxRole, type PartBuilder, semaphoresId } from '../../roles.ts';
import { bankOf } from './bank.ts';
import { lookupParts } from './close-up.ts';
import { balancedPanel } from './instances.ts';
import { leaseParts, lockServiceParts, roundParts } from '../leases.ts';
import { arrivalParts, askerParts, outputParts, pollerParts } from './people.ts';
import { billParts } from '../programs.ts';
import { replicaParts } from '../quorum.ts';
import { reportParts } from '../report.ts';
import { rivalParts, shipmentParts } from './rival-writes.ts';
import { salesParts } from './sales.ts';
import { flakyServiceParts, healthOf, limiterParts, semaphoreParts, serverParts } from '../services.ts';
import { machineStatusOf } from '../states.ts';
import { keyParts, resourceParts, stockParts } from '../stores.ts';

/** What each machine shows in a panel. A machine without a row shows nothing. */
const partsByMachine: ByMachine<PartBuilder> = {
  model: serverParts,
  workerQueue: serverParts,
  flakyService: flakyServiceParts,
  limiter: limiterParts,
  limiterPolicy: (feed, cast, member) =>
    member.address.includes('/') && !member.address.startsWith('service/') ? [] : limiterParts(feed, cast, member),
  lockService: lockServiceParts,
  leaseGrantor: leaseParts,
  leaseReplica: roundParts,
  report: reportParts,
  resource: (feed, cast, member) => salesParts(feed, cast, member) ?? resourceParts(feed, cast, member),
  programmedStore: resourceParts,
  guardedStore: resourceParts,
  idempotencyStore: keyParts,
  stock: stockParts,
  'stamped-store': rivalParts,
  'versioned-store': rivalParts,
  quorumReplica: replicaParts,
  registerReplica: replicaParts,
  sagaReplica: replicaParts,
  warehouse: shipmentParts,
  log: (feed, cast, member, { members }) =>
    members.length > 1 ? [] : [{ is: 'value', value: machineStatusOf(feed, cast, member) }],
  asker: askerParts,
  lookup: lookupParts,
  poller: pollerParts,
  arrivals: arrivalParts,
};

export function panelOf(feed: Feed, cast: Cast, role: BoxRole): Pick<PanelBox, 'status' | 'parts'> {
  if (role.id === semaphoresId) return { status: [], parts: semaphoreParts(feed, cast) };
  const members = membersOf(feed, cast, role.members);
  if (members.length === 0) return { status: [], parts: outputParts(feed, cast, role) };
  const bank = members.find(({ machine }) => machine === 'charge');
  const bills = bank && billParts(feed, cast, bank);
  if (bills) return { status: [], parts: bills };
  if (bank) return bankOf(feed, cast, bank);
  const isRetried = cast.isStory && inputOf(cast.actors, 'retry') !== undefined;
  const service = members.find(({ machine }) => machine === 'flakyService' || (isRetried && machine === 'workerQueue'));
  if (service && 'instances' in service.input) return balancedPanel(feed, cast, service, members);
  return {
    status: service ? healthOf(feed, cast, service) : [],
    parts: members.flatMap((member) => partsByMachine[member.machine]?.(feed, cast, member, role) ?? []),
  };
}
