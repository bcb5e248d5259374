import { show, zk } from './app.js';

async function refresh() {
  try {
    // @at follower:reading
    const { data } = await zk.getData('/price');
    // @at follower:following @name show
    show(String(data));
    // @name poll
    setTimeout(refresh, 20_000);
  } catch (error) {
    console.error(error);
    // @at follower:waiting
    setTimeout(refresh, 1000);
  }
}

await refresh();
