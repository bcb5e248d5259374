import { clientTermMs } from '../../../core/machines/agreement/lease-table.ts';
import { type LeaseInput, renewalIntervalMs } from '../../../core/machines/agreement/lease.ts';
import { addressOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode, Program } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { countsFromAnswer, tokens, unfencedWrite } from '../../kit/code/lock-facts.ts';
import {
  boFenced,
  boFromAnswer,
  boFromRequest,
  boTokenOnly,
  checking,
  fenced,
  fromAnswer,
  fromRequest,
  plainLock,
  storage,
  tokenOnly,
} from './printed.ts';

type Name = 'acquire' | 'deadline' | 'loop' | 'token' | 'save';

/** By where the count begins: the code without a token, and with one. */
const anasFiles = { answer: [fromAnswer, tokenOnly], request: [fromRequest, fenced] } as const;
const bosFiles = { answer: [boFromAnswer, boTokenOnly], request: [boFromRequest, boFenced] } as const;

export const code: ChooseCode = (program) => {
  if (inputOf(program.own, 'resource')?.checks) return listing('resource', storage);
  const lease = inputOf(program.own, 'lease');
  if (!lease) return undefined;
  const checker = inputOf(program.own, 'checkingHolder');
  if (checker) return listing('checkingHolder', checking, detailsOf(program, lease, checker.writes));
  const { stopsOn, keeps, rounds = 1, writes = 1 } = inputOf(program.own, 'lockHolder')!;
  if (stopsOn === 'nothing') return listing('lockHolder', plainLock, { loop: { literals: [0, rounds] } });
  // No listing takes a lease for each save.
  if (rounds > 1) return undefined;
  const [plain, withToken] = (keeps ? bosFiles : anasFiles)[lease.countsFrom ?? 'request'];
  const token = { values: tokens(program, addressOf(program.own, 'lease')!) };
  const file = inputOf(program.actors, 'resource')!.checks ? withToken : plain;
  return listing<Name>('lockHolder', file, { ...detailsOf(program, lease, writes), token });
};

function detailsOf(program: Program, lease: LeaseInput, writes: number) {
  const { termMs, drift = 0.01, countsFrom } = lease;
  return {
    acquire: { literals: [Math.round(renewalIntervalMs(lease))] },
    deadline: {
      literals: [Math.round(clientTermMs(termMs, drift) / 10) * 10],
      flaw: () => (countsFrom === 'answer' ? countsFromAnswer(program, 'resource') : undefined),
    },
    loop: { literals: [0, writes] },
    save: { flaw: () => unfencedWrite(program, ['resource']) },
  };
}
