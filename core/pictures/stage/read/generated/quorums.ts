/** The code that writes to a quorum of replicas, or reads from one. */

import { isSuccess } from '../../../../analysis/facts/calls.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import { emits, inputOf } from '../actors.ts';
import { blameAt, type Lines, type ListingLine, ownSteps, type Program, states } from './listing.ts';

const write = 'oks, noes = write(servers, value)';
const succeeds = ({ effects }: Step) => effects.some((effect) => effect.type === 'settled' && isSuccess(effect));
const fails = (step: Step) => emits(step, 'settled') && !succeeds(step);

function countLine({ own }: Program, machine: 'quorumAsWritten' | 'saga' | 'register'): ListingLine {
  return { text: `if len(oks) >= ${inputOf(own, machine)?.quorum}:` };
}

export function rollbackCode(program: Program): Lines {
  const machine = 'quorumAsWritten';
  const at = states(machine, 'idle');
  const flaw = () => blameAt(ownSteps(program, machine).find(fails), 'takes silence for “no”');
  return [
    { text: write, at: states(machine, 'executing', 'lingering') },
    countLine(program, machine),
    { text: '  roll_back(noes)', at, when: (step) => succeeds(step) && emits(step, 'post') },
    { text: '  return "saved"', at, when: succeeds },
    { text: 'roll_back(oks)', at, when: fails, flaw },
    { text: 'return "failed"' },
  ];
}

export function sagaCode(program: Program): Lines {
  return [
    { text: write, at: states('saga', 'up.performing') },
    countLine(program, 'saga'),
    { text: '  keep_writing(servers - oks)', at: states('saga', 'up.completing') },
    { text: '  return "saved"' },
    { text: 'keep_rolling_back(servers - noes)', at: states('saga', 'up.compensating') },
    { text: 'return "failed"' },
  ];
}

export function registerCode(program: Program): Lines {
  return [
    { text: 'v = newest_version(servers) + 1', at: states('register', 'working') },
    { text: 'oks, noes = write(servers, value, v)', at: states('register', 'storing') },
    { text: 'keep_writing(servers - oks)', at: states('register', 'repairing') },
    countLine(program, 'register'),
    { text: '  return "saved"', at: states('register', 'repairing'), when: succeeds },
    { text: 'return "unknown"' },
  ];
}

export function quorumReadCode(): Lines {
  return [
    { text: 'answers = read(servers)', at: states('quorumReader', 'asking') },
    { text: 'return majority(answers)', at: states('quorumReader', 'answered') },
  ];
}
