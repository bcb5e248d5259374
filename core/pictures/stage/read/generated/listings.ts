import type { ByMachine, MachineId } from '../../../../machines/catalogue.ts';
import { breakerCode } from './breaker.ts';
import {
  arrivalsCode,
  askerCode,
  callerCode,
  gateCode,
  kazooRetryCode,
  pollerCode,
  retryCode,
  timeoutCode,
} from './calls.ts';
import type { ChooseCode } from '../code/listing.ts';
import { blameOf, checksOf } from './checks.ts';
import { addressOf, inputOf } from '../actors.ts';
import { identifier, type ListingLine, type Lines, type Program } from './listing.ts';
import { hasSeveralServices } from './locks.ts';
type ProgramCode = { main: string; lines: ListingLine[] };
import { checkingHolderCode, electionCode, lockHolderCode, scheduledJobCode, stepListCode } from './locks.ts';
import { cacheCode } from './cache.ts';
import { idempotencyCode } from './policies.ts';
import { quorumReadCode, registerCode, rollbackCode, sagaCode } from './quorums.ts';
import { stampedReplicaCode, versionedReplicaCode } from './replicas.ts';
import { appenderCode, clockCode, editorCode, orderCode } from './stores.ts';
import {
  followerCode,
  listerCode,
  lookupCode,
  readerCode,
  registrarCode,
  taskSeekerCode,
  writerCode,
} from './znodes.ts';

/** The order matters: a program's main machine is the first in this table that the program runs. */
const listings: ByMachine<(program: Program) => Lines> = {
  errand: stepListCode,
  lockHolder: lockHolderCode,
  checkingHolder: checkingHolderCode,
  caller: callerCode,
  scheduledJob: scheduledJobCode,
  election: electionCode,
  taskSeeker: taskSeekerCode,
  follower: followerCode,
  writer: writerCode,
  reader: readerCode,
  lister: listerCode,
  registrar: registrarCode,
  lookup: lookupCode,
  poller: pollerCode,
  kazooRetry: kazooRetryCode,
  cache: cacheCode,
  idempotency: idempotencyCode,
  idempotencyAsWritten: idempotencyCode,
  gate: gateCode,
  retry: retryCode,
  breaker: breakerCode,
  callTimeout: timeoutCode,
  appender: appenderCode,
  order: orderCode,
  clock: clockCode,
  editor: editorCode,
  'stamped-replica': stampedReplicaCode,
  'versioned-replica': versionedReplicaCode,
  quorumAsWritten: rollbackCode,
  saga: sagaCode,
  register: registerCode,
  quorumReader: quorumReadCode,
  asker: askerCode,
  arrivals: arrivalsCode,
};

/** @returns undefined if there is no code for these machines. */
function programCode(program: Program): ProgramCode | undefined {
  const machines = (Object.keys(listings) as MachineId[]).filter(
    (machine) => addressOf(program.own, machine) !== undefined,
  );
  if (machines.length === 0) return undefined;
  const main = machines.find((machine) => !isScaffolding(program, machine));
  if (main === undefined) return { main: machines[0]!, lines: [] };
  const lines = listings[main]!(program).flatMap((line) => {
    const text = line && (program.language === 'javascript' ? (line.js ?? line.text) : line.text);
    return text === false ? [] : [{ ...line, text }];
  });
  return { main, lines };
}

/** Whether a machine is only there to drive a scenario. The scenario's author didn't ask for such a machine, so its code isn't listed. */
function isScaffolding({ own, trace }: Program, machine: MachineId): boolean {
  if (trace.header.lesson !== 'text') return false;
  if (machine === 'retry') return inputOf(own, machine)?.totalCalls === 1;
  return machine === 'asker' || machine === 'arrivals' || machine === 'lookup';
}

export function generatedCode(language: 'javascript' | undefined): ChooseCode {
  return (given) => {
    const program = { ...given, language, nounOf: (address: string) => identifier(address.split('/')[0]!) };
    const store = Object.entries(given.own).find(([, actor]) => checksOf(actor, language).length > 0);
    if (store) {
      if (hasSeveralServices(given.actors)) return undefined;
      const blame = blameOf(...store, given.trace);
      const lines = checksOf(store[1], language).map((text, at) => ({
        text,
        flaw: () => (blame?.line === at ? { note: '', ...blame } : undefined),
      }));
      return { main: store[1].machine.id, lines };
    }
    const code = programCode(program);
    return (
      code && {
        ...code,
        lines: code.lines.map((line) => ({
          ...line,
          text: [line.text].flat().find(({ length }) => length <= 44) ?? [line.text].flat().at(-1)!,
        })),
      }
    );
  };
}
