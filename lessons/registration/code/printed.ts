// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const everySession: Printed<'taken'> = {
  lines: [
    {"text":"const retriable = ['ConnectionLoss', 'SessionExpired'];"},
    {"text":""},
    {"text":"async function register() {"},
    {"text":"  try {"},
    {"text":"    await zk.create(path, '', { mode: 'ephemeral' });","at":["registrar:registering.making","registrar:registering.makingList"]},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name === 'NodeExists') {"},
    {"text":"      console.log('Already registered');","name":"taken"},
    {"text":"    } else if (retriable.includes(error.name)) {"},
    {"text":"      await register();"},
    {"text":"    } else {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"zk.on('expired', register);"},
    {"text":"await register();","at":["registrar:away","registrar:registered"]},
  ],
};

export const lookup: Printed = {
  lines: [
    {"text":"while (true) {","at":["lookup:away"]},
    {"text":"  route(await lookUp(path));","at":["lookup:looking"]},
    {"text":"  await nextChange(path);","at":["lookup:found","lookup:missing"]},
    {"text":"}"},
  ],
};

export const once: Printed<'taken' | 'start'> = {
  lines: [
    {"text":"const retriable = ['ConnectionLoss', 'SessionExpired'];"},
    {"text":""},
    {"text":"async function register() {"},
    {"text":"  try {"},
    {"text":"    await zk.create(path, '', { mode: 'ephemeral' });","at":["registrar:registering.making","registrar:registering.makingList"]},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name === 'NodeExists') {"},
    {"text":"      console.log('Already registered');","name":"taken"},
    {"text":"    } else if (retriable.includes(error.name)) {"},
    {"text":"      await register();"},
    {"text":"    } else {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"await register();","at":["registrar:away","registrar:registered"],"name":"start"},
  ],
};

export const ownEntry: Printed = {
  lines: [
    {"text":"const retriable = ['ConnectionLoss', 'SessionExpired'];"},
    {"text":""},
    {"text":"async function register() {"},
    {"text":"  try {"},
    {"text":"    await zk.create(path, '', { mode: 'ephemeral' });","at":["registrar:registering.making","registrar:registering.makingList"]},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name === 'NodeExists') {"},
    {"text":"      await whenGone(path, register);","at":["registrar:registering.looking","registrar:registering.waiting"]},
    {"text":"    } else if (retriable.includes(error.name)) {"},
    {"text":"      await register();"},
    {"text":"    } else {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"zk.on('expired', register);"},
    {"text":"await register();","at":["registrar:away","registrar:registered"]},
  ],
};

export const replacingEverySession: Printed = {
  lines: [
    {"text":"const retriable = ['ConnectionLoss', 'SessionExpired'];"},
    {"text":""},
    {"text":"async function register() {"},
    {"text":"  try {"},
    {"text":"    await zk.create(path, '', { mode: 'ephemeral' });","at":["registrar:registering.making","registrar:registering.makingList"]},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name === 'NodeExists') {"},
    {"text":"      await zk.delete(path);","at":["registrar:registering.deleting"]},
    {"text":"      await register();"},
    {"text":"    } else if (retriable.includes(error.name)) {"},
    {"text":"      await register();"},
    {"text":"    } else {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"zk.on('expired', register);"},
    {"text":"await register();","at":["registrar:away","registrar:registered"]},
  ],
};

export const replacing: Printed<'start'> = {
  lines: [
    {"text":"const retriable = ['ConnectionLoss', 'SessionExpired'];"},
    {"text":""},
    {"text":"async function register() {"},
    {"text":"  try {"},
    {"text":"    await zk.create(path, '', { mode: 'ephemeral' });","at":["registrar:registering.making","registrar:registering.makingList"]},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name === 'NodeExists') {"},
    {"text":"      await zk.delete(path);","at":["registrar:registering.deleting"]},
    {"text":"      await register();"},
    {"text":"    } else if (retriable.includes(error.name)) {"},
    {"text":"      await register();"},
    {"text":"    } else {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"await register();","at":["registrar:away","registrar:registered"],"name":"start"},
  ],
};
