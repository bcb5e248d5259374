/** The part of a shown line that the fix depends on, and what neutralises it. Where the fix is a library's recipe, that is the plain call. */
type KeyLine = readonly [key: string, instead: string];

const entry = '"/services/web/ana"';
const plainEntry = {
  java: `if (client.checkExists().forPath(${entry}) == null)
    client.create().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL).forPath(${entry});`,
  ts: `for (const path of ['/services', '/services/web']) if (!(await zk.exists(path))) await zk.create(path);
    if (!(await zk.exists(${entry}))) await zk.create(${entry}, '', { mode: 'ephemeral' });`,
};
const register = `await zk.register('/services/web/ana', '10.0.0.7:8080');`;

/** Gives each process a znode of its own in place of the one that they share. */
const unshared = {
  py: (path: string): KeyLine => [`"${path}"`, `"${path}-" + str(__import__("os").getpid())`],
  java: (path: string): KeyLine => [`"${path}"`, `"${path}-" + ProcessHandle.current().pid()`],
  ts: (path: string): KeyLine => [`'${path}'`, `'${path}-' + process.pid`],
};

export const keyLines: Readonly<Record<string, KeyLine>> = {
  'circuit-breaker/breaker.py': ['self.window.append(True)', 'pass'],
  'circuit-breaker/Breaker.java': ['window.size() > 20', 'false'],
  'circuit-breaker/breaker.ts': ['errorThresholdPercentage: 40', 'errorThresholdPercentage: 0'],

  'clocks/save.py': ['AND version =', 'AND 0 <'],
  'clocks/Save.java': ['AND version =', 'AND 0 <'],
  'clocks/save.ts': ['AND version =', 'AND 0 <'],

  'dead-holder/bounded.py': ['timeout=LIMIT_S', ''],
  'dead-holder/Bounded.java': ['job.waitFor(limitSeconds,', 'job.waitFor(3600,'],
  'dead-holder/bounded.ts': ['setTimeout(kill, limitMs)', '0'],

  'did-it-happen/pay.py': ['"Idempotency-Key": payment_id', ''],
  'did-it-happen/Pay.java': ['.header("Idempotency-Key", paymentId)', ''],
  'did-it-happen/pay.ts': [`'Idempotency-Key': paymentId`, ''],

  'idempotency/claim.py': ['sql.rowcount == 0', 'False'],
  'idempotency/Claim.java': ['jdbc.update(CLAIM, key) == 0', 'false'],
  'idempotency/claim.ts': ['!isMine', 'false'],

  'kazoo-retry/impatient.py': ['timeout=0.5', ''],
  'kazoo-retry/Impatient.java': ['reply.get(500,', 'reply.get(Long.MAX_VALUE,'],
  'kazoo-retry/impatient.ts': ['setTimeout(500, null),', ''],

  'latency-aware-cache/fallback.py': ['Semaphore(3)', 'Semaphore(10_000)'],
  'latency-aware-cache/Fallback.java': ['if (!queries.tryAcquire()) throw new Busy();', ''],
  'latency-aware-cache/fallback.ts': [
    'queries.execute(() => fromDatabase(item, limitMs))',
    'fromDatabase(item, limitMs)',
  ],

  'leader-election/leader.py': ['not doubt.is_set()', 'True'],
  'leader-election/Leader.java': ['latch.hasLeadership()', 'true'],
  'leader-election/leader.ts': ['!signal.aborted', 'true'],

  'lease/lease.py': ['asked + seconds', 'time.monotonic() + seconds'],
  'lease/Lease.java': ['asked + grant', 'System.nanoTime() + grant'],
  'lease/lease.ts': ['asked + termMs', 'performance.now() + termMs'],

  'lock-recipe/in_line.py': ['with zk.Lock("/locks/report"):', 'if True:'],
  'lock-recipe/InLine.java': ['try (var held = new Locker(lock))', ''],
  'lock-recipe/in-line.ts': [`await zk.lock('/locks/report')`, '{ release() {} }'],

  'lost-watch/following.py': [
    '@zk.DataWatch("/shop/price")',
    '@(lambda on: on(*zk.get("/shop/price", watch=lambda event: on(*zk.get("/shop/price")))))',
  ],
  'lost-watch/Following.java': [
    'cache.start();',
    `org.apache.curator.framework.api.CuratorWatcher once = event -> {
      if (event.getPath() != null) apply(client.getData().forPath("/shop/price"));
    };
    apply(client.getData().usingWatcher(once).forPath("/shop/price"));`,
  ],
  'lost-watch/following.ts': ['behaviour: clientPresets.curator5,', ''],

  'orphan-lock/patient.py': ['zk.retry(leave, lock)', 'pass'],
  // These two libraries clean up by themselves, unless the caller stops waiting without telling them.
  'orphan-lock/Patient.java': [
    'lock.acquire(1, SECONDS)',
    `!java.util.concurrent.Executors.newCachedThreadPool().submit(() -> lock.acquire(3600, SECONDS)).isCancelled()
      && new java.util.concurrent.Semaphore(0).tryAcquire(5, SECONDS)`,
  ],
  'orphan-lock/patient.ts': [
    `zk.lock('/locks/report', { signal })`,
    `Promise.race([zk.lock('/locks/report'), new Promise((_, reject) => (signal.onabort = () => reject(signal.reason)))])`,
  ],

  'partial-failure/undo.py': ['WHERE NOT orders.undone', ''],
  'partial-failure/Undo.java': ['WHERE NOT orders.undone', ''],
  'partial-failure/undo.ts': ['WHERE NOT orders.undone', ''],

  'quorum-write/write.py': ['"unknown"', '"failed"'],
  'quorum-write/Write.java': ['"unknown"', '"failed"'],
  'quorum-write/write.ts': [`'unknown'`, `'failed'`],

  'registration/registered.py': [', watch=register', ''],
  'registration/Registered.java': ['entry.start();', plainEntry.java],
  'registration/registered.ts': [register, plainEntry.ts],

  'retry-storm/ask.py': [' or budget < 10', ''],
  'retry-storm/Ask.java': ['if (!budget.tryAcquire(10)) throw e;', ''],
  'retry-storm/ask.ts': [' && budget >= 10', ''],

  'runs-twice/nightly.py': ['{date}/', '{zk.client_id[0]}/{date}/'],
  'runs-twice/Nightly.java': ['date + "/"', 'Math.random() + "/"'],
  'runs-twice/nightly.ts': ['${date}/', '${Math.random()}/'],

  'session/listed.py': ['state == KazooState.CONNECTED', 'not party.participating'],
  'session/Listed.java': [').start();', `); ${plainEntry.java}`],
  'session/listed.ts': [register, plainEntry.ts],

  'stale-read/versioned.py': [', stat.version', ''],
  'stale-read/Versioned.java': ['.withVersion(stat.getVersion())', ''],
  'stale-read/versioned.ts': [', stat.version', ''],

  'thundering-herd/idle.py': unshared.py('/idle'),
  'thundering-herd/Idle.java': unshared.java('/idle'),
  'thundering-herd/idle.ts': unshared.ts('/idle'),

  'timing-not-load/permits.py': unshared.py('/model/permits'),
  'timing-not-load/Permits.java': unshared.java('/model/permits'),
  'timing-not-load/permits.ts': unshared.ts('/model/permits'),

  'two-holders/fenced.py': ['stat.czxid', '0'],
  'two-holders/Fenced.java': ['lock.token()', '0'],
  'two-holders/fenced.ts': ['lock.token', '0'],

  'which-lock/scripted.py': ['if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end', ''],
  'which-lock/compared.sh': ['create("$ETCD_LOCK_KEY") > "0"\n', ''],
  'which-lock/one_transaction.py': ['SET LOCAL idle_in_transaction_session_timeout =', 'SELECT'],
  'which-lock/numbered.py': ['AND fence =', 'AND 0 <'],
};
