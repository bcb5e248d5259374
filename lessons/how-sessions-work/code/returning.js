import { clientPresets, connect } from 'zootrope/client';
import { createEphemeral, hosts, whenGone } from './app.js';

// @at registrar:away
const zk = await connect(hosts, {
  // @name connect
  timeoutMs: 12_000,
  // Open a new session after an expiry.
  behaviour: clientPresets.curator5,
});

async function register() {
  try {
    // @at registrar:registering.making
    await createEphemeral('/ana');
  } catch (error) {
    if (error.name !== 'NodeExists') {
      throw error;
    }
    // @at registrar:registering.looking registrar:registering.waiting
    whenGone('/ana', register);
  }
}

zk.on('expired', register);
// @at registrar:registered
await register();
