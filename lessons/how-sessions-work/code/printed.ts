// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const connected: Printed<'connect'> = {
  lines: [
    {"text":"await connect(hosts, { timeoutMs: 12_000 });","at":["session:connecting"],"name":"connect"},
    {"text":"startBilling();","at":["session:connected","session:suspended","session:expired"]},
  ],
};

export const listed: Printed<'connect'> = {
  lines: [
    {"text":"const zk = await connect(hosts, { timeoutMs: 12_000 });","at":["registrar:away"],"name":"connect"},
    {"text":"await zk.create('/ana', '', { mode: 'ephemeral' });","at":["registrar:registering"]},
    {"text":"startBilling();","at":["registrar:registered"]},
  ],
};

export const pausing: Printed<'connect' | 'resume'> = {
  lines: [
    {"text":"const zk = await connect(hosts, { timeoutMs: 12_000 });","at":["registrar:away"],"name":"connect"},
    {"text":"await zk.create('/ana', '', { mode: 'ephemeral' });","at":["registrar:registering"]},
    {"text":"zk.on('suspended', pauseBilling);","at":["session:suspended"]},
    {"text":"zk.on('connected', resumeBilling);","at":["session:connected"],"name":"resume"},
    {"text":"zk.on('expired', stopBilling);","at":["session:expired"]},
    {"text":"startBilling();","at":["registrar:registered"]},
  ],
};

export const returning: Printed<'connect'> = {
  lines: [
    {"text":"const zk = await connect(hosts, {","at":["registrar:away"]},
    {"text":"  timeoutMs: 12_000,","name":"connect"},
    {"text":"  // Open a new session after an expiry."},
    {"text":"  behaviour: clientPresets.curator5,"},
    {"text":"});"},
    {"text":""},
    {"text":"async function register() {"},
    {"text":"  try {"},
    {"text":"    await createEphemeral('/ana');","at":["registrar:registering.making"]},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'NodeExists') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    whenGone('/ana', register);","at":["registrar:registering.looking","registrar:registering.waiting"]},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"zk.on('expired', register);"},
    {"text":"await register();","at":["registrar:registered"]},
  ],
};

export const stopping: Printed<'connect'> = {
  lines: [
    {"text":"const zk = await connect(hosts, { timeoutMs: 12_000 });","at":["registrar:away"],"name":"connect"},
    {"text":"await zk.create('/ana', '', { mode: 'ephemeral' });","at":["registrar:registering"]},
    {"text":"zk.on('expired', stopBilling);","at":["session:expired"]},
    {"text":"startBilling();","at":["registrar:registered"]},
  ],
};
