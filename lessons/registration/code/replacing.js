import { path, zk } from './app.js';

async function register() {
  try {
    // @at registrar:registering.making registrar:registering.makingList
    await zk.create(path, '', { mode: 'ephemeral' });
  } catch (error) {
    if (error.name === 'NodeExists') {
      // @at registrar:registering.deleting
      await zk.delete(path);
      await register();
    } else if (error.name === 'ConnectionLoss') {
      await register();
    } else {
      throw error;
    }
  }
}

// @at registrar:away registrar:registered @name start
await register();
