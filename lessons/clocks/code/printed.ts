// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const editor: Printed<'version' | 'put'> = {
  lines: [
    {"text":"export async function save(address) {"},
    {"text":"  const { version } = lastRead;","name":"version"},
    {"text":"  const ok = await database.putIf(address, version);","at":["editor:editing"],"name":"put"},
    {"text":"  if (!ok) {"},
    {"text":"    await readAndDecideAgain();","at":["editor:looking"]},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const hybridReplica: Printed<'stamp' | 'send' | 'compare'> = {
  lines: [
    {"text":"export function save(address) {"},
    {"text":"  let stamp = { time: Date.now(), count: 0 };","name":"stamp"},
    {"text":"  if (stamp.time <= seen.time) {"},
    {"text":"    stamp = { time: seen.time, count: seen.count + 1 };"},
    {"text":"  }"},
    {"text":"  sendToBoth({ address, stamp });","at":["stamped-replica:open"],"name":"send"},
    {"text":"  return 'Saved';"},
    {"text":"}"},
    {"text":""},
    {"text":"export function onWrite(write) {"},
    {"text":"  seen.movePast(write.stamp);"},
    {"text":"  if (isHigher(write.stamp, db.row.stamp)) {","at":["stamped-replica:open"],"name":"compare"},
    {"text":"    db.store(write);"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const hybridServer: Printed<'read' | 'stamp' | 'put'> = {
  lines: [
    {"text":"let last = { time: 0, count: 0 };"},
    {"text":""},
    {"text":"function after({ time, count }) {"},
    {"text":"  const now = Date.now();"},
    {"text":"  return now > time"},
    {"text":"    ? { time: now, count: 0 }"},
    {"text":"    : { time, count: count + 1 };"},
    {"text":"}"},
    {"text":""},
    {"text":"export function onRead(stamp) {"},
    {"text":"  last = after(isHigher(stamp, last) ? stamp : last);","at":["clock:running"],"name":"read"},
    {"text":"}"},
    {"text":""},
    {"text":"export function save(address) {"},
    {"text":"  last = after(last);","at":["clock:running"],"name":"stamp"},
    {"text":"  database.put(address, last);","at":["clock:running"],"name":"put"},
    {"text":"}"},
  ],
};

export const hybridStore: Printed<'compare'> = {
  lines: [
    {"text":"export function put(address, stamp) {"},
    {"text":"  if (isHigher(stamp, db.row.stamp)) {","name":"compare"},
    {"text":"    db.store({ address, stamp });"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const lamportServer: Printed<'read' | 'stamp' | 'put'> = {
  lines: [
    {"text":"let count = 0;"},
    {"text":""},
    {"text":"export function onRead(stamp) {"},
    {"text":"  count = Math.max(count, stamp) + 1;","at":["clock:running"],"name":"read"},
    {"text":"}"},
    {"text":""},
    {"text":"export function save(address) {"},
    {"text":"  count += 1;","at":["clock:running"],"name":"stamp"},
    {"text":"  database.put(address, count);","at":["clock:running"],"name":"put"},
    {"text":"}"},
  ],
};

export const stampedStore: Printed<'compare'> = {
  lines: [
    {"text":"export function put(address, stamp) {"},
    {"text":"  if (stamp > db.row.stamp) {","name":"compare"},
    {"text":"    db.store({ address, stamp });"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const strictServer: Printed<'limit' | 'read' | 'stamp' | 'put'> = {
  lines: [
    {"text":"let last = { time: 0, count: 0 };"},
    {"text":""},
    {"text":"function after({ time, count }) {"},
    {"text":"  const now = Date.now();"},
    {"text":"  return now > time"},
    {"text":"    ? { time: now, count: 0 }"},
    {"text":"    : { time, count: count + 1 };"},
    {"text":"}"},
    {"text":""},
    {"text":"export function onRead(stamp) {"},
    {"text":"  if (stamp.time > Date.now() + 500) {","at":["clock:running"],"name":"limit"},
    {"text":"    throw new Error('the stamp is too far ahead');"},
    {"text":"  }"},
    {"text":"  last = after(isHigher(stamp, last) ? stamp : last);","at":["clock:running"],"name":"read"},
    {"text":"}"},
    {"text":""},
    {"text":"export function save(address) {"},
    {"text":"  last = after(last);","at":["clock:running"],"name":"stamp"},
    {"text":"  database.put(address, last);","at":["clock:running"],"name":"put"},
    {"text":"}"},
  ],
};

export const syncedReplica: Printed<'skew' | 'stamp' | 'send' | 'compare'> = {
  lines: [
    {"text":"export function save(address) {"},
    {"text":"  // The clocks agree to within 400 ms.","name":"skew"},
    {"text":"  const stamp = Date.now();","name":"stamp"},
    {"text":"  sendToBoth({ address, stamp });","at":["stamped-replica:open"],"name":"send"},
    {"text":"  return 'Saved';"},
    {"text":"}"},
    {"text":""},
    {"text":"export function onWrite(write) {"},
    {"text":"  if (write.stamp > db.row.stamp || winsTie(write)) {","at":["stamped-replica:open"],"name":"compare"},
    {"text":"    db.store(write);"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const syncedServer: Printed<'skew' | 'stamp' | 'put'> = {
  lines: [
    {"text":"export function save(address) {"},
    {"text":"  // The clocks agree to within 200 ms.","name":"skew"},
    {"text":"  const stamp = Date.now();","at":["clock:running"],"name":"stamp"},
    {"text":"  database.put(address, stamp);","at":["clock:running"],"name":"put"},
    {"text":"}"},
  ],
};

export const vectorReplica: Printed<'send' | 'compare'> = {
  lines: [
    {"text":"export function save(address) {"},
    {"text":"  const stamp = vector.next();"},
    {"text":"  sendToBoth({ address, stamp });","at":["stamped-replica:open"],"name":"send"},
    {"text":"  return 'Saved';"},
    {"text":"}"},
    {"text":""},
    {"text":"export function onWrite(write) {"},
    {"text":"  vector.merge(write.stamp);"},
    {"text":"  const order = compare(write.stamp, db.row.stamp);","at":["stamped-replica:open"],"name":"compare"},
    {"text":"  if (order === 'after') {"},
    {"text":"    db.store(write);"},
    {"text":"  } else if (order === 'concurrent') {"},
    {"text":"    db.keepBoth(write);"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const vectorServer: Printed<'read' | 'stamp' | 'put'> = {
  lines: [
    {"text":"export function onRead(stamp) {"},
    {"text":"  for (const [name, count] of Object.entries(stamp)) {","at":["clock:running"],"name":"read"},
    {"text":"    counts[name] = Math.max(counts[name] ?? 0, count);"},
    {"text":"  }"},
    {"text":"  counts[me] += 1;"},
    {"text":"}"},
    {"text":""},
    {"text":"export function save(address) {"},
    {"text":"  counts[me] += 1;","at":["clock:running"],"name":"stamp"},
    {"text":"  database.put(address, { ...counts });","at":["clock:running"],"name":"put"},
    {"text":"}"},
  ],
};

export const vectorStore: Printed<'compare'> = {
  lines: [
    {"text":"export function put(address, stamp) {"},
    {"text":"  const order = compare(stamp, db.row.stamp);","name":"compare"},
    {"text":"  if (order === 'after') {"},
    {"text":"    db.store({ address, stamp });"},
    {"text":"  } else if (order === 'concurrent') {"},
    {"text":"    db.keepBoth({ address, stamp });"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const versionedReplica: Printed<'send' | 'answer' | 'refuse' | 'store'> = {
  lines: [
    {"text":"export async function save(address, versionRead) {"},
    {"text":"  const ok = await east.write(address, versionRead);","at":["versioned-replica:open"],"name":"send"},
    {"text":"  return ok ? 'Saved' : 'Changed. Look again.';","at":["versioned-replica:open"],"name":"answer"},
    {"text":"}"},
    {"text":""},
    {"text":"// Only East runs this."},
    {"text":"export function onWrite(address, version) {"},
    {"text":"  if (version !== db.row.version) {"},
    {"text":"    return false;","at":["versioned-replica:open"],"name":"refuse"},
    {"text":"  }"},
    {"text":"  db.store({ address, version: version + 1 });","at":["versioned-replica:open"],"name":"store"},
    {"text":"  return true;"},
    {"text":"}"},
  ],
};

export const versionedStore: Printed = {
  lines: [
    {"text":"export function putIf(address, version) {"},
    {"text":"  if (version !== db.row.version) {"},
    {"text":"    return false;"},
    {"text":"  }"},
    {"text":"  db.store({ address, version: version + 1 });"},
    {"text":"  return true;"},
    {"text":"}"},
  ],
};

export const wallReplica: Printed<'stamp' | 'send' | 'compare'> = {
  lines: [
    {"text":"export function save(address) {"},
    {"text":"  const stamp = Date.now();","name":"stamp"},
    {"text":"  sendToBoth({ address, stamp });","at":["stamped-replica:open"],"name":"send"},
    {"text":"  return 'Saved';"},
    {"text":"}"},
    {"text":""},
    {"text":"export function onWrite(write) {"},
    {"text":"  if (write.stamp > db.row.stamp || winsTie(write)) {","at":["stamped-replica:open"],"name":"compare"},
    {"text":"    db.store(write);"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const wallServer: Printed<'stamp' | 'put'> = {
  lines: [
    {"text":"export function save(address) {"},
    {"text":"  const stamp = Date.now();","at":["clock:running"],"name":"stamp"},
    {"text":"  database.put(address, stamp);","at":["clock:running"],"name":"put"},
    {"text":"}"},
  ],
};
