/** Reads from a run what becomes of each lock service's lock, and of the store that it guards. */
import { faultIntervals } from '../../../analysis/facts/faults.ts';
import { beliefsOf } from '../../../analysis/facts/beliefs.ts';
import { effectsIn, stepsInto, stepsOf, stepsWith } from '../../../analysis/facts/steps.ts';
import { checksTokens, writesOf } from '../../../analysis/facts/writes.ts';
import type { Stage } from '../../stage/stage.ts';
import { instantOf } from '../../stage/track.ts';
import type { ReleaseReason } from '../../../machines/lock-service/ledger.ts';
import type { LockServiceInput } from '../../../machines/lock-service/lock-service.ts';
import type { LockHolderInput } from '../../../machines/lock/holder.ts';
import { addressesOf } from '../../stage/read/actors.ts';
import type { BuiltDrawing } from '../../stage/read/drawing-builder.ts';
import type { Run } from '../../stage/read/run.ts';
import { textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { boardWriteOf, countdownIn } from './build-parts.ts';
import type { LockRow, LockRows, RowWorker } from './data.ts';

const absences = [
  ['pause', 'frozen'],
  ['kill', 'dead'],
  ['partition', 'cut off'],
] as const;

/** The addresses of a worker and of its lock's client. */
interface Client {
  caller: string;
  lock: string;
}

/** @returns undefined, unless two workers contend for each lock. */
export function buildLockRows(stage: Stage, run: Run): BuiltDrawing<LockRows> | undefined {
  const servers = addressesOf(run.actors, 'lockService');
  const pairs = servers.map((server) => clientsOf(run, server));
  if (pairs.some(({ length }) => length !== 2)) return undefined;
  const [holder = '', successor = ''] = pairs[0]!.map(({ caller }) => participantOf(caller));
  return {
    stage: { ...stage, flights: [] },
    data: {
      is: 'rows',
      holder,
      successor,
      store: stage.boxes.find(({ tier }) => tier === 'resource')?.id ?? 'resource',
      absences: absences.flatMap(([type, how]) =>
        faultIntervals(run.trace, type, holder).map((interval) => ({ ...interval, how })),
      ),
      rows: servers.map((server, index) => rowOf(stage, run, server, pairs[index] as [Client, Client])),
    },
  };
}

function clientsOf(run: Run, server: string): Client[] {
  return addressesOf(run.actors, 'lockHolder')
    .map((caller) => ({ caller, lock: run.actors[caller]!.wires!['acquire']![0]! }))
    .filter(({ lock }) => textOf(run.actors[lock]?.input, 'service') === server);
}

function rowOf(stage: Stage, run: Run, server: string, [holder, successor]: [Client, Client]): LockRow {
  const { trace, actors } = run;
  const { resource } = actors[holder.caller]!.input as LockHolderInput;
  const [end] = stepsWith(trace, 'ended', server);
  const why = textOf(
    end?.effects.find(({ type }) => type === 'ended'),
    'why',
  ) as ReleaseReason;
  const answers = effectsIn(stepsOf(trace, server), 'post').filter(({ effect }) => effect['to'] === holder.lock);
  const renewals = answers.filter(({ effect }) => ['granted', 'renewed'].includes(textOf(effect['message'], 'type')!));
  const isInside = actors[resource]!.machine.id === 'guardedStore';
  return {
    server,
    watches: (actors[server]!.input as LockServiceInput).rules.watches,
    dial: countdownIn(stage, server),
    outages: faultIntervals(trace, 'kill', server),
    renewalsMs: renewals.map(({ atMs }) => atMs),
    end: end && { ...instantOf(end), why },
    holder: workerOf(run, holder),
    successor: workerOf(run, successor),
    guard: isInside ? 'lock' : checksTokens(trace, resource) ? 'token' : undefined,
    writes: writesOf(trace, resource).map((write) => ({ ...boardWriteOf(run, write), token: write.token })),
  };
}

function workerOf({ trace, actors }: Run, { caller, lock }: Client): RowWorker {
  const deadline = stepsOf(trace, caller).find(({ event }) => event.type.includes('.holdDeadline.'));
  return {
    askedMs: stepsWith(trace, 'acquire', caller)[0]?.atMs ?? Infinity,
    belief: beliefsOf(trace, lock)[0],
    workMs: (actors[caller]!.input as LockHolderInput).workMs,
    hungMs: stepsInto(trace, caller, 'calling.hanging')[0]?.atMs,
    timedOutMs: deadline?.atMs,
  };
}
