import { path, whenGone, zk } from './app.js';

async function register() {
  try {
    // @at registrar:registering.making registrar:registering.makingList
    await zk.create(path, '', { mode: 'ephemeral' });
  } catch (error) {
    if (error.name === 'NodeExists') {
      // @at registrar:registering.looking registrar:registering.waiting
      await whenGone(path, register);
    } else if (error.name === 'ConnectionLoss') {
      await register();
    } else {
      throw error;
    }
  }
}

zk.on('expired', register);
// @at registrar:away registrar:registered
await register();
