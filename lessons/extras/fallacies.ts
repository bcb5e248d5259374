import type { TermId } from '../kit/story/glossary.ts';

/** A change to one line of a fallacy's code. Its system knows it by `id`. */
export interface FallacyFix {
  id: string;
  label: string;
  /** The index of the line, and what replaces it. */
  line: number;
  text: string;
}

/** The words and controls of a common false belief about networks. Its system and its picture are in `fallacies/`. */
export interface Fallacy {
  id: 'reliable' | 'latency' | 'bandwidth' | 'secure' | 'topology' | 'administrator' | 'cost' | 'homogeneous';
  believed: string;
  /** One line on a phone. */
  truth: string;
  /** What the system does, and what counts as working. */
  setting: string;
  /** How to read its picture. */
  legend: string;
  code: readonly string[];
  /** The label of the control that makes it false. */
  fault: string;
  /** The control's values, starting with the one at which the belief holds. Two make a switch, and more a slider. */
  levels: readonly number[];
  /** A slider's value in words. */
  formatLevel?: (level: number) => string;
  fixes: readonly FallacyFix[];
  /** The fix that holds at every level. The line that it changes is the one at fault, unless `blame` says otherwise. */
  cure: string;
  /** The lines at fault and what they lack, if the cure supplies that from another line. */
  blame?: { lines: readonly number[]; label: string };
  rule: string;
  /** The rule in a few words, for the summary. */
  remedy: string;
  /** Where the cure ends, and what the figure leaves out. */
  limits: string;
  /** The runs that bear out `rule` or `limits`, which a test plays: `harm in as-written at 40; not harm in FIX at 40`. */
  proof?: string;
  /** Credits the article that the example comes from. */
  source?: string;
  /** The lesson that repairs the article's design, if that isn't `lesson`. */
  sourceLesson?: string;
  /** Only a lesson that teaches the cure. */
  lesson?: string;
  /** For a fallacy whose cure no lesson teaches: a lesson in which the same kind of harm happens. */
  relatedLesson?: string;
  terms: readonly TermId[];
}

const sourceTitle = 'Distributed Systems: Hard Lessons from Production';

const offOrOn = [0, 1];

/**
 * In the order given by L. Peter Deutsch and others at Sun Microsystems (1994); the last one is James Gosling's. Don't
 * reorder them: those that a reader has made false are stored by index.
 */
export const fallacies: readonly Fallacy[] = [
  {
    id: 'reliable',
    believed: 'The network is reliable.',
    truth: 'In fact, any message can get lost.',
    setting: 'A shop tells the bank to charge each customer $20, and ships the order.',
    legend: 'Each row is an order. Blue arrows are charges, and green arrows are the bank’s replies.',
    code: ['def checkout(order):', '  send(charge, order)', '  ship(order)'],
    fault: 'Lose two messages',
    levels: offOrOn,
    fixes: [
      { id: 'retry', label: 'Retry', line: 1, text: '  retry(charge, order)' },
      { id: 'key', label: 'Retry with a key', line: 1, text: '  retry(charge, order, key=order.id)' },
    ],
    cure: 'key',
    remedy: 'Retry with a key.',
    rule: 'Silence doesn’t tell you whether it happened. Retry until you hear back, with an idempotency key.',
    limits:
      'The parcel waits for the retry, and the bank has to remember keys. Real retries also need backoff and a deadline.',
    source: `This example comes from an article, “${sourceTitle}”. It recommends retries here, and explains in a later section that they need an idempotency key.`,
    lesson: 'did-it-happen',
    terms: ['timeout', 'idempotent'],
  },
  {
    id: 'latency',
    believed: 'Latency is zero.',
    truth: 'In fact, every round trip takes time.',
    setting: 'The shop’s front page reads 8 prices from Redis. It should load within 200 ms.',
    legend: 'Three customers load the page. Each block is one wait for an answer, drawn to scale.',
    code: ['def front_page(ids):', '  prices = map(redis.get, ids)', '  return render(prices)'],
    fault: 'Move Redis away',
    levels: [5, 10, 20, 30, 40, 60, 70, 80],
    formatLevel: (ms) => `${ms} ms a trip`,
    fixes: [
      { id: 'cache', label: 'Cache them locally', line: 1, text: '  prices = map(cached(redis.get), ids)' },
      { id: 'batch', label: 'Ask for all 8 at once', line: 1, text: '  prices = redis.mget(ids)' },
    ],
    cure: 'batch',
    remedy: 'Batch your round trips.',
    rule: 'You pay for latency once per round trip. Count the trips, and batch them.',
    limits:
      'One trip remains, and you can batch only lookups that don’t depend on each other. A local cache on top saves that trip too, but its prices can be stale.',
    source: `The idea of a local cache comes from an article, “${sourceTitle}”. Its version has a bug that ours leaves out: when Redis is slow, it asks another store and never keeps the answer, so the cache doesn’t fill.`,
    sourceLesson: 'latency-aware-cache',
    relatedLesson: 'latency-aware-cache',
    terms: ['stale'],
  },
  {
    id: 'bandwidth',
    believed: 'Bandwidth is infinite.',
    truth: 'In fact, a link can fill up.',
    setting:
      'The shop sends its catalogue to the warehouse every second. Orders share that connection, and should get out within 1 s.',
    legend: 'Catalogues and orders wait in one queue, and leave it on the right. Catalogues are drawn to scale.',
    code: ['def sync():  # every second', '  rows = db.all_products()', '  warehouse.send(rows)'],
    fault: 'Grow the catalogue',
    levels: [100, 300, 600, 1000, 1500, 2000, 2500, 3000],
    formatLevel: (kilobytes) => `${kilobytes / 1000} MB`,
    fixes: [
      { id: 'changes', label: 'Send only changes', line: 1, text: '  rows = db.changed_products()' },
      { id: 'gzip', label: 'Compress it', line: 2, text: '  warehouse.send(gzip(rows))' },
    ],
    cure: 'changes',
    remedy: 'Send only what changed.',
    rule: 'Once a link is full, everything on it waits. Send the changes, not the whole state.',
    limits:
      'Here 2% of the rows change each second, and gzip halves the bytes. A receiver that misses a change needs a full copy again.',
    proof: 'harm in as-written at 1500; not harm in gzip at 1500; harm in gzip at 2500',
    relatedLesson: 'kazoo-retry',
    terms: ['throttle', 'bulkhead'],
  },
  {
    id: 'secure',
    believed: 'The network is secure.',
    truth: 'In fact, strangers can connect too.',
    setting: 'The shop logs in to ZooKeeper, and keeps a book’s price in a znode, which is like a small file.',
    legend: 'The padlocks show who may change each znode. Below is what each book sold for.',
    code: ['zk = connect(login)', 'zk.create("/shop")', 'zk.create("/shop/price", 20)', 'sell(zk.get("/shop/price"))'],
    fault: 'Let a stranger in',
    levels: offOrOn,
    fixes: [
      { id: 'znode', label: 'Protect the price', line: 2, text: 'zk.create("/shop/price", 20, acl=MINE)' },
      { id: 'all', label: 'Protect every znode', line: 0, text: 'zk = connect(login, default_acl=MINE)' },
    ],
    cure: 'all',
    blame: { lines: [1, 2], label: 'no ACL' },
    remedy: 'Give everything an ACL.',
    rule: 'Logging in protects nothing until an access list (ACL) demands it. Protect every znode, and its parent too.',
    limits:
      'We can’t show eavesdropping: our simulated network has nobody listening. On a real one, this password travels in the clear unless you use TLS.',
    terms: ['znode'],
  },
  {
    id: 'topology',
    believed: 'Topology doesn’t change.',
    truth: 'In fact, servers come and go.',
    setting: 'At startup, the shop looks up its stock server in ZooKeeper. Each order then reserves an item there.',
    legend: 'ZooKeeper has the address, and the shop has a copy. Each arrow is a call.',
    code: ['server = zk.get("/stock")', 'def checkout(order):', '  call(server, order)'],
    fault: 'Replace the server',
    levels: offOrOn,
    fixes: [
      { id: 'retry', label: 'Try three times', line: 2, text: '  call(server, order, tries=3)' },
      { id: 'watch', label: 'Watch the address', line: 0, text: 'server = zk.get_and_watch("/stock")' },
    ],
    cure: 'watch',
    remedy: 'Watch the address.',
    rule: 'An address is a cached answer. Watch it, and read it again when it changes.',
    limits: 'This is a planned handover. After a crash, calls fail until the new address is announced.',
    lesson: 'lost-watch',
    terms: ['watch', 'stale'],
  },
  {
    id: 'administrator',
    believed: 'There is one administrator.',
    truth: 'In fact, others can overrule you.',
    setting:
      'Ana holds a lock and packs orders. Her link to ZooKeeper will drop for 11 s. If her session runs out, Bo takes over.',
    legend: 'Above is the length of Ana’s session. Below is who has the lock, and who packs which order.',
    code: [
      'zk = connect(session=20)',
      'timeout = zk.requested_session',
      'while since(acked.sent) < timeout - 2:',
      '  pack_next_order()',
    ],
    fault: 'Let ops cap sessions',
    levels: [40, 20, 10, 8, 6, 4],
    formatLevel: (seconds) => `at most ${seconds} s`,
    fixes: [
      { id: 'granted', label: 'Read what was granted', line: 1, text: 'timeout = zk.granted_session' },
      { id: 'longer', label: 'Ask for 60 s', line: 0, text: 'zk = connect(session=60)' },
    ],
    cure: 'granted',
    remedy: 'Read back what you were given.',
    rule: 'Your settings are requests, and somebody else has the last word. Read back what you were given.',
    limits:
      'Ana counts from when she sent the last request that ZooKeeper acknowledged, and not from when she noticed the silence. The cap is the servers’ maxSessionTimeout, and Java’s client reports the grant in getSessionTimeout(). A packer who freezes after the check can still outlive the lock. Only the resource can stop that, by checking a fencing token or a version.',
    proof: 'not harm in longer at 40; harm in longer at 6; not harm in granted at 6',
    relatedLesson: 'two-holders',
    terms: ['session', 'fencing-token'],
  },
  {
    id: 'cost',
    believed: 'Transport cost is zero.',
    truth: 'In fact, you pay for every call.',
    setting: 'Four workers poll a queue. They should pick up each order within 100 ms, on a budget of $25 a month.',
    legend: 'Time runs to the right. Each blue stroke is a call, and each parcel is an order.',
    code: ['while True:', '  order = queue.receive()', '  if order: confirm(order)', '  else: sleep(0.05)'],
    fault: 'Pay for each call',
    levels: [0, 10, 20, 40, 60, 80, 100],
    formatLevel: (cents) => (cents === 0 ? 'free' : `$${(cents / 100).toFixed(2)} a million`),
    fixes: [
      { id: 'sleep', label: 'Sleep longer', line: 3, text: '  else: sleep(0.5)' },
      { id: 'wait', label: 'Wait at the queue', line: 1, text: '  order = queue.receive(wait=True)' },
    ],
    cure: 'wait',
    remedy: 'Wait instead of polling.',
    rule: 'A call that finds nothing still costs money and server time. Wait to be told, instead of polling.',
    limits:
      'At $1 a million, no length of sleep meets both targets. If orders can wait half a second, sleeping longer is fine. Each waiting worker keeps a connection open. The bill is these five seconds, repeated for 30 days.',
    lesson: 'thundering-herd',
    terms: ['watch'],
  },
  {
    id: 'homogeneous',
    believed: 'The network is homogeneous.',
    truth: 'In fact, not every stack is like yours.',
    setting:
      'The shop sends each order’s 64-bit id to a courier, who looks up the address. Both are written in Python.',
    legend: 'Each row is a parcel: the id that was sent, the id that was read, and where it went.',
    code: ['def dispatch(order):', '  id = order.id', '  courier.send(json.dumps(id))'],
    fault: 'Port the courier to JavaScript',
    levels: offOrOn,
    fixes: [
      { id: 'schema', label: 'Validate the id', line: 1, text: '  id = check_int64(order.id)' },
      { id: 'text', label: 'Send it as a string', line: 1, text: '  id = str(order.id)' },
    ],
    cure: 'text',
    remedy: 'Send ids as strings.',
    rule: 'The same bytes can mean something else to another stack. Send ids as strings, and test with each client.',
    limits:
      'The rounding is real: your browser’s JSON.parse does it in this run. It starts above 2⁵³, so tests with small ids pass.',
    terms: [],
  },
];

export const linkedLessons: readonly string[] = fallacies
  .flatMap(({ lesson, relatedLesson, sourceLesson }) => [lesson, relatedLesson, sourceLesson])
  .filter((id) => id !== undefined);
