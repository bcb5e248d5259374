import { path, zk } from './app.js';

const retriable = ['ConnectionLoss', 'SessionExpired'];

async function register() {
  try {
    // @at registrar:registering.making registrar:registering.makingList
    await zk.create(path, '', { mode: 'ephemeral' });
  } catch (error) {
    if (error.name === 'NodeExists') {
      // @name taken
      console.log('Already registered');
    } else if (retriable.includes(error.name)) {
      await register();
    } else {
      throw error;
    }
  }
}

zk.on('expired', register);
// @at registrar:away registrar:registered
await register();
