import type { StagePart } from '../../frame/stage/stage.ts';
import { membersOf } from '../boxes/members.ts';
import { flakyServiceParts, limiterParts, semaphoreParts, serverParts } from '../boxes/services.ts';
import { type BoxRole, semaphoresId } from '../roles.ts';
import type { Run } from '../run.ts';

/** The parts that are read from a whole trace. */
export function serviceParts(run: Run, role: BoxRole): StagePart[] {
  if (role.id === semaphoresId) return semaphoreParts(run);
  return membersOf(run, role).flatMap((member) => {
    const { machine, address } = member;
    if (machine === 'model' || machine === 'workerQueue') return serverParts(run, member);
    if (machine === 'flakyService') return flakyServiceParts(run, member);
    const isLayer = address.includes('/') && !address.startsWith('service/');
    return machine === 'limiter' || (machine === 'limiterPolicy' && !isLayer) ? limiterParts(run, member) : [];
  });
}
