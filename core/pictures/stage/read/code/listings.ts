import { stepsOf } from '../../../../analysis/facts/steps.ts';
import { type Words, wordsFor } from '../../../words/state-words.ts';
import type { ByMachine, MachineId, QualifiedState } from '../../../../machines/catalogue.ts';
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
import type { ProgramCode } from './follow.ts';
import { addressOf, inputOf } from '../actors.ts';
import type { ListingLine, Lines, Program } from './listing.ts';
import { checkingHolderCode, electionCode, lockHolderCode, scheduledJobCode, stepListCode } from './locks.ts';
import { relayCode } from './own-code.ts';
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
  relay: relayCode,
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
export function programCode(program: Program): ProgramCode | undefined {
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

const maxComments = 6;

/** @returns a comment for each thing that the main machine does in this run, or can do in an open one, in the words of its states. */
export function describe({ own, trace }: Program, words: Words): ProgramCode {
  const addresses = Object.keys(own);
  const address = addresses.find((candidate) => own[candidate]!.machine.id !== 'session') ?? addresses[0];
  if (address === undefined) return { main: '', lines: [] };
  const main = own[address]!.machine.id;
  const statesByWord = new Map<string, QualifiedState[]>();
  const visited = stepsOf(trace, address).flatMap(({ actor, to }) => (actor === address ? [to] : []));
  for (const state of new Set(visited.length > 0 ? visited : Object.keys(words[address] ?? {}))) {
    const { word } = wordsFor(words, address, state);
    statesByWord.set(word, [...(statesByWord.get(word) ?? []), `${main}:${state.split(' + ')[0]}` as QualifiedState]);
  }
  const lines = [...statesByWord].map(([word, at]): ListingLine => ({ text: `# ${word}`, at }));
  if (lines.length <= maxComments) return { main, lines };
  const rest: ListingLine = {
    text: '# does something else',
    at: lines.slice(maxComments - 1).flatMap(({ at = [] }) => at),
  };
  return { main, lines: [...lines.slice(0, maxComments - 1), rest] };
}
