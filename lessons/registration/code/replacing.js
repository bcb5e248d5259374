import { path, zk } from './app.js';

const retriable = ['ConnectionLoss', 'SessionExpired'];

async function register() {
  try {
    // @at registrar:registering.making registrar:registering.makingList
    await zk.create(path, '', { mode: 'ephemeral' });
  } catch (error) {
    if (error.name === 'NodeExists') {
      // @at registrar:registering.deleting
      await zk.delete(path);
      await register();
    } else if (retriable.includes(error.name)) {
      await register();
    } else {
      throw error;
    }
  }
}

// @at registrar:away registrar:registered @name start
await register();
