import { connect } from 'zootrope/client';
import { hosts, javaClient, path } from './app.js';

const zk = await connect(hosts, {
  // @name timeout
  timeoutMs: 10_000,
  // @name behaviour
  behaviour: { ...javaClient, afterExpiry: 'opensAnother' },
});

async function register() {
  // @at registrar:registering
  await zk.create(path, '', { mode: 'ephemeral' });
}

zk.on('expired', register);
// @at registrar:away registrar:registered
await register();
