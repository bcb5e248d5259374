import { show, zk } from './app.js';

async function refresh() {
  try {
    // @at follower:reading
    const { data } = await zk.getData('/price');
    // @at follower:following @name show
    show(String(data));
  } catch (error) {
    console.error(error);
    // @at follower:waiting
    setTimeout(refresh, 1000);
  }
}

// @at follower:watching @name watch
await zk.addWatch('/price', 'persistent', refresh);
await refresh();
