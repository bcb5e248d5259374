// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const busy: Printed<'sleep'> = {
  language: 'python',
  lines: [
    {"text":"while True:","at":["lister:idle"]},
    {"text":"    reply = zk.get_children_async(\"/services\")","at":["lister:asking"]},
    {"text":"    sleep(1)","at":["lister:sleeping"],"name":"sleep"},
  ],
};

export const everySession: Printed<'timeout' | 'behaviour'> = {
  lines: [
    {"text":"const zk = await connect(hosts, {"},
    {"text":"  timeoutMs: 10_000,","name":"timeout"},
    {"text":"  behaviour: { ...javaClient, afterExpiry: 'opensAnother' },","name":"behaviour"},
    {"text":"});"},
    {"text":""},
    {"text":"async function register() {"},
    {"text":"  await zk.create(path, '', { mode: 'ephemeral' });","at":["registrar:registering"]},
    {"text":"}"},
    {"text":""},
    {"text":"zk.on('expired', register);"},
    {"text":"await register();","at":["registrar:away","registrar:registered"]},
  ],
};

export const idle: Printed<'timeout'> = {
  language: 'python',
  lines: [
    {"text":"zk = KazooClient(hosts, timeout=10)","name":"timeout"},
    {"text":"zk.start()","at":["registrar:away"]},
    {"text":"register_in_every_session(zk, \"/services/ana\")","at":["registrar:registering"]},
    {"text":"serve()","at":["registrar:registered"]},
  ],
};

export const impatient: Printed<'wait' | 'sleep'> = {
  language: 'python',
  lines: [
    {"text":"while True:","at":["lister:idle"]},
    {"text":"    reply = zk.get_children_async(\"/services\")"},
    {"text":"    reply.wait(timeout=1)","at":["lister:asking"],"name":"wait"},
    {"text":"    sleep(1)","at":["lister:sleeping"],"name":"sleep"},
  ],
};

export const lookup: Printed = {
  language: 'python',
  lines: [
    {"text":"while True:","at":["lookup:away"]},
    {"text":"    look_up(\"/services/ana\")","at":["lookup:looking"]},
    {"text":"    wait_for_change()","at":["lookup:found","lookup:missing"]},
  ],
};

export const once: Printed<'timeout' | 'behaviour' | 'start'> = {
  lines: [
    {"text":"const zk = await connect(hosts, {"},
    {"text":"  timeoutMs: 10_000,","name":"timeout"},
    {"text":"  behaviour: { ...javaClient, afterExpiry: 'opensAnother' },","name":"behaviour"},
    {"text":"});"},
    {"text":""},
    {"text":"async function register() {"},
    {"text":"  await zk.create(path, '', { mode: 'ephemeral' });","at":["registrar:registering"]},
    {"text":"}"},
    {"text":""},
    {"text":"await register();","at":["registrar:away","registrar:registered"],"name":"start"},
  ],
};

export const oneAtATime: Printed<'sleep'> = {
  language: 'python',
  lines: [
    {"text":"while True:","at":["lister:idle"]},
    {"text":"    reply = zk.get_children_async(\"/services\")"},
    {"text":"    reply.wait()","at":["lister:asking"]},
    {"text":"    sleep(1)","at":["lister:sleeping"],"name":"sleep"},
  ],
};
