// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const announced: Printed<'lead' | 'loop' | 'send' | 'sleep'> = {
  lines: [
    {"text":"await zk.lead('/leader', async (term) => {","at":["election:standing","election:withdrawing","election:doubtful"],"name":"lead"},
    {"text":"  const signal = AbortSignal.any([expiry(), refusal()]);"},
    {"text":"  await announce(term.token, { signal });","at":["orders:announcing"]},
    {"text":"  while (true) {","at":["election:leading"],"name":"loop"},
    {"text":"    sendNextPrice(term.token);","name":"send"},
    {"text":"    await sleep(2500, { signal });","at":["orders:ordering"],"name":"sleep"},
    {"text":"  }"},
    {"text":"});","at":["election:leaving"]},
  ],
};

export const asWritten: Printed<'lead' | 'loop' | 'send' | 'sleep'> = {
  lines: [
    {"text":"await zk.lead('/leader', async () => {","at":["election:standing","election:withdrawing","election:doubtful"],"name":"lead"},
    {"text":"  while (true) {","at":["election:leading"],"name":"loop"},
    {"text":"    sendNextPrice();","name":"send"},
    {"text":"    await sleep(2500);","at":["orders:ordering"],"name":"sleep"},
    {"text":"  }"},
    {"text":"});","at":["election:leaving"]},
  ],
};

export const careful: Printed<'lead' | 'loop' | 'send' | 'sleep'> = {
  lines: [
    {"text":"await zk.lead('/leader', async (term) => {","at":["election:standing","election:withdrawing","election:doubtful"],"name":"lead"},
    {"text":"  const signal = AbortSignal.any([term.signal, refusal()]);"},
    {"text":"  while (true) {","at":["election:leading"],"name":"loop"},
    {"text":"    sendNextPrice(term.token);","name":"send"},
    {"text":"    await sleep(2500, { signal });","at":["orders:ordering"],"name":"sleep"},
    {"text":"  }"},
    {"text":"});","at":["election:leaving"]},
  ],
};

export const corrected: Printed<'lead' | 'loop' | 'send' | 'sleep'> = {
  lines: [
    {"text":"await zk.lead('/leader', async (term) => {","at":["election:standing","election:withdrawing","election:doubtful"],"name":"lead"},
    {"text":"  const signal = AbortSignal.any([term.signal, refusal()]);"},
    {"text":"  await announce(term.token, { signal });","at":["orders:announcing"]},
    {"text":"  while (true) {","at":["election:leading"],"name":"loop"},
    {"text":"    sendNextPrice(term.token);","name":"send"},
    {"text":"    await sleep(2500, { signal });","at":["orders:ordering"],"name":"sleep"},
    {"text":"  }"},
    {"text":"});","at":["election:leaving"]},
  ],
};

export const durableReceiver: Printed = {
  lines: [
    {"text":"let highest = disk.get('highest') ?? 0;"},
    {"text":""},
    {"text":"export function accepts(token) {"},
    {"text":"  if (token < highest) {"},
    {"text":"    return false;"},
    {"text":"  }"},
    {"text":"  disk.set('highest', token);"},
    {"text":"  highest = token;"},
    {"text":"  return true;"},
    {"text":"}"},
  ],
};

export const numbered: Printed<'lead' | 'loop' | 'send' | 'sleep'> = {
  lines: [
    {"text":"await zk.lead('/leader', async (term) => {","at":["election:standing","election:withdrawing","election:doubtful"],"name":"lead"},
    {"text":"  const signal = AbortSignal.any([expiry(), refusal()]);"},
    {"text":"  while (true) {","at":["election:leading"],"name":"loop"},
    {"text":"    sendNextPrice(term.token);","name":"send"},
    {"text":"    await sleep(2500, { signal });","at":["orders:ordering"],"name":"sleep"},
    {"text":"  }"},
    {"text":"});","at":["election:leaving"]},
  ],
};

export const receiver: Printed = {
  lines: [
    {"text":"let highest = 0;"},
    {"text":""},
    {"text":"export function accepts(token) {"},
    {"text":"  if (token < highest) {"},
    {"text":"    return false;"},
    {"text":"  }"},
    {"text":"  highest = token;"},
    {"text":"  return true;"},
    {"text":"}"},
  ],
};

export const resigning: Printed<'lead' | 'loop' | 'send' | 'sleep'> = {
  lines: [
    {"text":"await zk.lead('/leader', async () => {","at":["election:standing","election:withdrawing","election:doubtful"],"name":"lead"},
    {"text":"  while (true) {","at":["election:leading"],"name":"loop"},
    {"text":"    sendNextPrice();","name":"send"},
    {"text":"    // Throws when we are told to resign."},
    {"text":"    await sleep(2500, { signal: resignation });","at":["orders:ordering"],"name":"sleep"},
    {"text":"  }"},
    {"text":"});","at":["election:leaving"]},
  ],
};

export const stepsDown: Printed<'lead' | 'loop' | 'send' | 'sleep'> = {
  lines: [
    {"text":"await zk.lead('/leader', async (term) => {","at":["election:standing","election:withdrawing","election:doubtful"],"name":"lead"},
    {"text":"  while (true) {","at":["election:leading"],"name":"loop"},
    {"text":"    sendNextPrice();","name":"send"},
    {"text":"    // Throws once the session is in doubt."},
    {"text":"    await sleep(2500, { signal: term.signal });","at":["orders:ordering"],"name":"sleep"},
    {"text":"  }"},
    {"text":"});","at":["election:leaving"]},
  ],
};
