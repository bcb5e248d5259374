// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'quorum' | 'tidy' | 'saved' | 'rollBack'> = {
  lines: [
    {"text":"export async function save(value) {"},
    {"text":"  const { oks, noes } = await write(servers, value);","at":["quorumAsWritten:executing","quorumAsWritten:lingering"]},
    {"text":"  if (oks.size >= 2) {","name":"quorum"},
    {"text":"    rollBack(noes);","at":["quorumAsWritten:idle"],"name":"tidy"},
    {"text":"    return 'saved';","at":["quorumAsWritten:idle"],"name":"saved"},
    {"text":"  }"},
    {"text":"  rollBack(oks);","at":["quorumAsWritten:idle"],"name":"rollBack"},
    {"text":"  return 'failed';"},
    {"text":"}"},
  ],
};

export const reader: Printed = {
  lines: [
    {"text":"const balance = await majorityOf(askEach(servers));","at":["quorumReader:asking"]},
    {"text":"show(balance);","at":["quorumReader:answered"]},
  ],
};

export const resending: Printed<'quorum' | 'saved'> = {
  lines: [
    {"text":"// Only one payer at a time may call this."},
    {"text":"export async function save(balance) {"},
    {"text":"  const version = await nextVersion(servers);","at":["register:working"]},
    {"text":"  const value = { balance, version };"},
    {"text":"  const { oks } = await write(servers, value);","at":["register:storing"]},
    {"text":"  keepWriting(servers.difference(oks), value);","at":["register:repairing"]},
    {"text":"  if (oks.size >= 2) {","name":"quorum"},
    {"text":"    return 'saved';","at":["register:repairing"],"name":"saved"},
    {"text":"  }"},
    {"text":"  return 'unknown';"},
    {"text":"}"},
  ],
};

export const saga: Printed<'quorum'> = {
  lines: [
    {"text":"export async function save(value) {"},
    {"text":"  const { oks, noes } = await write(servers, value);","at":["saga:up.performing"]},
    {"text":"  if (oks.size >= 2) {","name":"quorum"},
    {"text":"    keepWriting(servers.difference(oks), value);","at":["saga:up.completing"]},
    {"text":"    return 'saved';"},
    {"text":"  }"},
    {"text":"  keepRollingBack(servers.difference(noes));","at":["saga:up.compensating"]},
    {"text":"  return 'failed';"},
    {"text":"}"},
  ],
};
