import { show, zk } from './app.js';

async function refresh() {
  try {
    // @at follower:reading
    const { data } = await zk.getData('/price', refresh);
    // @at follower:following @name show
    show(String(data));
  } catch (error) {
    console.error(error);
    // @at follower:waiting
    setTimeout(refresh, 1000);
  }
}

zk.on('expired', refresh);
await refresh();
