// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'show' | 'watch'> = {
  lines: [
    {"text":"async function refresh() {"},
    {"text":"  try {"},
    {"text":"    const { data } = await zk.getData('/price', refresh);","at":["follower:reading"]},
    {"text":"    show(String(data));","at":["follower:following"],"name":"show"},
    {"text":"  } catch (error) {"},
    {"text":"    console.error(error);"},
    {"text":"    setTimeout(refresh, 1000);","at":["follower:waiting"]},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"await refresh();","name":"watch"},
  ],
};

export const persistent: Printed<'show' | 'watch'> = {
  lines: [
    {"text":"async function refresh() {"},
    {"text":"  try {"},
    {"text":"    const { data } = await zk.getData('/price');","at":["follower:reading"]},
    {"text":"    show(String(data));","at":["follower:following"],"name":"show"},
    {"text":"  } catch (error) {"},
    {"text":"    console.error(error);"},
    {"text":"    setTimeout(refresh, 1000);","at":["follower:waiting"]},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"await zk.addWatch('/price', 'persistent', refresh);","at":["follower:watching"],"name":"watch"},
    {"text":"await refresh();"},
  ],
};

export const polling: Printed<'show' | 'poll'> = {
  lines: [
    {"text":"async function refresh() {"},
    {"text":"  try {"},
    {"text":"    const { data } = await zk.getData('/price');","at":["follower:reading"]},
    {"text":"    show(String(data));","at":["follower:following"],"name":"show"},
    {"text":"    setTimeout(refresh, 20_000);","name":"poll"},
    {"text":"  } catch (error) {"},
    {"text":"    console.error(error);"},
    {"text":"    setTimeout(refresh, 1000);","at":["follower:waiting"]},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"await refresh();"},
  ],
};

export const readingAgain: Printed<'show'> = {
  lines: [
    {"text":"async function refresh() {"},
    {"text":"  try {"},
    {"text":"    const { data } = await zk.getData('/price', refresh);","at":["follower:reading"]},
    {"text":"    show(String(data));","at":["follower:following"],"name":"show"},
    {"text":"  } catch (error) {"},
    {"text":"    console.error(error);"},
    {"text":"    setTimeout(refresh, 1000);","at":["follower:waiting"]},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"zk.on('expired', refresh);"},
    {"text":"await refresh();"},
  ],
};

export const watchingAgain: Printed<'show' | 'watch'> = {
  lines: [
    {"text":"async function refresh() {"},
    {"text":"  try {"},
    {"text":"    const { data } = await zk.getData('/price', refresh);","at":["follower:reading"]},
    {"text":"    show(String(data));","at":["follower:following"],"name":"show"},
    {"text":"  } catch (error) {"},
    {"text":"    console.error(error);"},
    {"text":"    setTimeout(refresh, 1000);","at":["follower:waiting"]},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"zk.on('expired', () => zk.exists('/price', refresh));","at":["follower:watching"],"name":"watch"},
    {"text":"await refresh();"},
  ],
};

export const writer: Printed<'write'> = {
  lines: [
    {"text":"await zk.create('/price', '$20');","at":["writer:creating"]},
    {"text":"for await (const price of prices) {","at":["writer:resting","writer:telling"]},
    {"text":"  await zk.setData('/price', price);","at":["writer:writing"],"name":"write"},
    {"text":"}"},
  ],
};
