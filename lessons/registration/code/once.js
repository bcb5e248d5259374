import { path, zk } from './app.js';

async function register() {
  try {
    // @at registrar:registering.making registrar:registering.makingList
    await zk.create(path, '', { mode: 'ephemeral' });
  } catch (error) {
    if (error.name === 'NodeExists') {
      // @name taken
      console.log('Already registered');
    } else if (error.name === 'ConnectionLoss') {
      await register();
    } else {
      throw error;
    }
  }
}

// @at registrar:away registrar:registered @name start
await register();
