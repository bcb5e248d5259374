/** Ana and Bo do the same job under four locks at once. Each lock has its own server and its own report. */

import { actorsFor } from '../../core/simulator/cast/groups.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { resourceMachine } from '../../core/machines/lock/resource.ts';
import { guardedStoreMachine } from '../../core/machines/lock-service/guarded-store.ts';
import { presets, services, usualPreset, type Service } from '../../core/machines/lock-service/presets.ts';
import { withTerm, type LockRules } from '../../core/machines/lock-service/rules.ts';
import type { Cue } from '../../core/simulator/scenario/scenario.ts';
import { lockService, outageOf, serviceHolder, type ServiceFault } from '../../core/simulator/cast/services.ts';
import { choice, ms } from '../kit/knobs.ts';

export interface ServiceLock {
  /** The address of its server. */
  id: string;
  service: Service;
  rules: LockRules;
}

export const locks: readonly ServiceLock[] = services.map((service) => ({
  id: service === 'PostgreSQL' ? 'postgres' : service.toLowerCase(),
  service,
  rules: presets[usualPreset[service]],
}));

const faultChoices = [
  'Ana freezes',
  'Ana hangs',
  'servers crash',
  'Ana is killed',
  'Ana is cut off',
  'clocks jump',
  'nothing',
  'Ana is slow',
  'her work takes longer',
  'servers go down',
] as const;

/** @returns the value of the knob `trouble`. */
export const faultChoice = (name: (typeof faultChoices)[number]): number => faultChoices.indexOf(name);

/** @returns the value of the knob `lock`. */
export const only = (service: Service): number => services.indexOf(service) + 1;

const usualTermMs = 10_000;

export const knobs = {
  trouble: choice('What happens', faultChoices),
  troubleFromMs: ms('It happens at', 2300, { min: 1000, max: 8000, step: 100 }),
  troubleMs: ms('A freeze, cut, delay or outage lasts', 30_000, { min: 0, max: 60_000, step: 500 }),
  lock: choice('Lock', ['all four', ...services]),
  termMs: ms('Lock timeout (× 1.5 in Kubernetes)', usualTermMs, { min: 4000, max: 30_000, step: 1000 }),
  workMs: ms('Ana’s work takes', 9000, { min: 1000, max: 30_000, step: 500 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

export const starts = { ana: 200, bo: 800 };
const boWorkMs = 5000;
/** How long a crashed server is down. */
const downMs = 1000;

const chosen = ({ lock }: Knobs) => locks.filter(({ service }) => lock === 0 || lock === only(service));

interface Help {
  /** The report refuses a write by a former holder. */
  checks?: boolean;
  holdWithinMs?: number;
}

export const workers =
  (help: Help = {}) =>
  (knobs: Knobs): Actors =>
    actorsFor(chosen(knobs), (lock) => under(lock, knobs, help));

function under({ id, service, rules: usual }: ServiceLock, knobs: Knobs, { checks = false, ...limit }: Help): Actors {
  const rules = usual.termMs ? withTerm(usual, (usual.termMs * knobs.termMs) / usualTermMs) : usual;
  // A Kubernetes Lease elects a leader that stays after the job. Writes can't be conditional on it, so the report checks tokens.
  const isLeader = service === 'Kubernetes';
  const isInside = checks && !isLeader;
  const resource = isInside ? `${id}/report` : `resource/${id}`;
  const job = { resource, stopsOn: 'loss', keeps: isLeader, ...limit } as const;
  const worker = (name: string, workMs: number) =>
    serviceHolder({ name, workMs, ...job }, { service: id, rules }, `${name}/${id}`);
  return {
    ...worker('ana', anasWorkMs(knobs)),
    ...worker('bo', boWorkMs),
    ...lockService(id, rules, isInside ? [resource] : []),
    [resource]: isInside
      ? { machine: guardedStoreMachine, input: {}, disk: ['holder'] }
      : { machine: resourceMachine, input: { checks } },
  };
}

function anasWorkMs({ trouble, workMs, troubleMs }: Knobs): number {
  if (trouble === faultChoice('Ana is slow')) return 2 * workMs;
  return trouble === faultChoice('her work takes longer') ? workMs + troubleMs : workMs;
}

/** A lesson starts only the first machine of each process. */
export function otherStarts(knobs: Knobs): Cue[] {
  return Object.entries(starts).flatMap(([name, atMs]) =>
    chosen(knobs)
      .slice(1)
      .map(({ id }) => ({ atMs, to: `${name}/${id}/caller`, event: { type: 'start' } })),
  );
}

export function chosenFault(knobs: Knobs): ServiceFault {
  const { troubleFromMs: fromMs, troubleMs } = knobs;
  const toMs = fromMs + troubleMs;
  const everywhere = (at: (id: string) => Partial<ServiceFault>): ServiceFault => {
    const each = chosen(knobs).map(({ id }) => at(id));
    return { faults: each.flatMap(({ faults = [] }) => faults), cues: each.flatMap(({ cues = [] }) => cues) };
  };
  switch (faultChoices[knobs.trouble]) {
    case 'Ana freezes':
      return { faults: [{ type: 'pause', process: 'ana', fromMs, toMs }], cues: [] };
    case 'Ana is killed':
      return { faults: [{ type: 'kill', process: 'ana', fromMs }], cues: [] };
    case 'Ana hangs':
      return everywhere((id) => ({ cues: [{ atMs: fromMs, to: `ana/${id}/caller`, event: { type: 'hang' } }] }));
    case 'Ana is cut off':
      return everywhere((id) => ({ faults: [{ type: 'partition', between: ['ana', id], fromMs, toMs }] }));
    case 'servers crash':
      return everywhere((id) => outageOf(id, 'crash', fromMs, fromMs + downMs));
    case 'servers go down':
      return everywhere((id) => (troubleMs > 0 ? outageOf(id, 'crash', fromMs, toMs) : {}));
    case 'clocks jump':
      return everywhere((process) => ({ faults: [{ type: 'skew', process, offsetMs: 60_000, fromMs }] }));
    default:
      return { faults: [], cues: [] };
  }
}
