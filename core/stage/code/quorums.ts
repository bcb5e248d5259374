/** The code that writes to a quorum of replicas, or reads from one. */

import { isSuccess } from '../../facts/calls.ts';
import type { Step } from '../../facts/steps.ts';
import { numberOf } from '../../trace/fields.ts';
import { blameAt, emits, inputOf, type Line, type Lines, ownSteps, type Program } from './listing.ts';

const write = 'oks = write(servers, value)';
const succeeds = ({ effects }: Step) => effects.some((effect) => effect.type === 'settled' && isSuccess(effect));
const fails = (step: Step) => emits(step, 'settled') && !succeeds(step);

function countLine({ own }: Program, machine: string, state: string): Line {
  const quorum = numberOf(inputOf(own, machine), 'quorum');
  return { text: `if len(oks) >= ${quorum}: return "saved"`, at: [`${machine}:${state}`] };
}

export function rollbackCode(program: Program): Lines {
  const machine = 'quorumAsWritten';
  const flaw = () => blameAt(ownSteps(program, machine).find(fails), 'takes silence for “no”');
  return [
    { text: write, at: [`${machine}:executing`] },
    countLine(program, machine, 'lingering'),
    { text: 'roll_back(oks)', at: [`${machine}:idle`], when: fails, flaw },
    { text: 'return "failed"' },
  ];
}

export function sagaCode(program: Program): Lines {
  return [
    { text: write, at: ['saga:up.performing'] },
    countLine(program, 'saga', 'up.completing'),
    { text: 'keep_rolling_back(oks + silent)', at: ['saga:up.compensating'] },
    { text: 'return "failed"' },
  ];
}

export function registerCode(program: Program): Lines {
  return [
    { text: 'v = newest_version(servers) + 1', at: ['register:working'] },
    { text: 'oks = write(servers, value, v)', at: ['register:storing'] },
    { ...countLine(program, 'register', 'repairing'), when: succeeds },
    { text: 'keep_writing(servers - oks)', at: ['register:repairing'] },
    { text: 'return "unknown"' },
  ];
}

export function quorumReadCode(): Lines {
  return [
    { text: 'answers = read(servers)', at: ['quorumReader:asking'] },
    { text: 'return majority(answers)', at: ['quorumReader:answered'] },
  ];
}
