import { describe, expect, test } from 'vitest';
import { diagnoseLogs } from './diagnose.ts';
import { quoteUnknownErrors, summariseLogs, whyNoDiagnosis } from './summary.ts';

const at = '2026-04-02 10:00:07,200';
const read = (...lines: string[]) => diagnoseLogs([{ name: 'app', lines: () => lines.join('\n').split('\n') }]);
const quotes = (...lines: string[]) => quoteUnknownErrors(read(...lines))?.quotes.map(({ text }) => text) ?? [];

test.each([
  `[${at}] ERROR Error while creating ephemeral at /a, node already exists (kafka.zk.KafkaZkClient)`,
  `${at} FATAL Cannot read /a, closing ZooKeeper client`,
  `[ERROR] ${at} ZkStateReader cannot read /a`,
  `${at} CRITICAL kazoo.recipe cannot read /a`,
  `${at}:41:ZOO_ERROR@process@12: cannot read /a`,
  `${at} error: no znode /a`,
  `${at} <Error> Coordination::Exception: Bad version, path: /a`,
  `time="2026-04-02T10:00:07Z" level=error msg="zk: no node /a"`,
  `{"time":"2026-04-02T10:00:07Z","msg":"INFO znode /a is missing","level":"error"}`,
  `{"level":50,"time":1775124007000,"msg":"no znode /a"}`,
  'E0402 10:00:07.200000 1 main.go:3] zookeeper has no /a',
  'Apr 02, 2026 10:00:07 AM com.shop.ZooKeeperLock take\nSEVERE: cannot read /a',
  `${at} INFO Starting\nException in thread "main" org.I0Itec.zkclient.exception.ZkNoNodeException: /a`,
  `${at} ERROR Job failed\njava.lang.RuntimeException: no\n\tat Job.run(Job.java:1)\nCaused by: org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /a`,
  `${at} ERROR Job failed\nTraceback (most recent call last):\n  File "job.py", line 1\nkazoo.exceptions.NoNodeError: /a`,
])('quotes %j', (log) => {
  expect(quotes(log)).toEqual([expect.stringContaining('/a')]);
});

test.each([
  `${at} ERROR The database is down\n${at} INFO ZooKeeper is fine`,
  `${at} INFO ZooKeeper's log level is now ERROR`,
  `${at} WARN Cannot read a znode\nError: ZooKeeper has no /a`,
  `{"level":"info","msg":"ZooKeeper ERROR count is 0"}`,
  `${at} ERROR KeeperErrorCode = ConnectionLoss for /a`,
  'Error in my ZooKeeper lock',
])('doesn’t quote %j', (log) => {
  expect(quotes(log)).toEqual([]);
});

const javaFrame = '\tat org.apache.zookeeper.client.StaticHostProvider.init(StaticHostProvider.java:136)';
const java = `java.lang.IllegalArgumentException: no hosts\n${javaFrame}`;
const chained = `com.shop.JobException: no job\n\tat com.shop.Job.run(Job.java:1)\nCaused by: java.lang.IllegalStateException: not started\n\tat shaded.org.apache.curator.framework.imps.CuratorFrameworkImpl.create(CuratorFrameworkImpl.java:9)\n\t... 3 more`;
const python = `Traceback (most recent call last):\n  File "job.py", line 1, in <module>\n    log.error(lock.acquire())\n  File "/usr/lib/python3/kazoo/hosts.py", line 9, in collect\n    raise ValueError("bad hostname")\nValueError: bad hostname`;
const pythonChain = `${python}\n\nDuring handling of the above exception, another exception occurred:\n\nTraceback (most recent call last):\n  File "job.py", line 3, in <module>\nshop.JobFailed: no job`;
const node = `TypeError [ERR_INVALID_ARG_TYPE]: no path\n    at Client.create (/app/node_modules/node-zookeeper-client/index.js:4:2)`;
const nodeChain = `Error: no job\n    at run (/app/job.js:1:1) {\n  [cause]: ${node}\n}`;

describe.each([
  ['Java', java, 'java.lang.IllegalArgumentException: no hosts'],
  ['a Java chain', chained, 'com.shop.JobException: no job … Caused by: java.lang.IllegalStateException: not started'],
  ['Python', python, 'ValueError: bad hostname'],
  ['a Python chain', pythonChain, 'ValueError: bad hostname … shop.JobFailed: no job'],
  ['Node', node, 'TypeError [ERR_INVALID_ARG_TYPE]: no path'],
  ['a Node chain', nodeChain, 'Error: no job … [cause]: TypeError [ERR_INVALID_ARG_TYPE]: no path'],
])('a stack trace of %s that only its frames tie to ZooKeeper', (_name, stack, exceptions) => {
  const lost = `${at} ERROR No lock\norg.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /a\n${javaFrame}`;

  test.each([
    ['below an error', `${at} ERROR Job failed\n${stack}\n${at} INFO Done`, 'ERROR Job failed … '],
    ['below a warning', `${at} WARN Job failed\n${stack}`, 'WARN Job failed … '],
    ['after an error that is explained', `${lost}\n${at} ERROR Job failed\n${stack}`, 'ERROR Job failed … '],
    ['without timestamps', `ERROR:root:Job failed\n${stack}`, 'ERROR:root:Job failed … '],
    ['with a timestamp on each line', `ERROR Job failed\n${stack}`.replace(/^/gm, `${at} `), 'ERROR Job failed … '],
    ['if nothing catches it', `${at} INFO Starting\n${stack}`, ''],
    ['if nothing catches it after an error that is explained', `${lost}\n${stack}`, ''],
    ['alone', stack, ''],
  ])('is quoted %s', (_place, log, lead) => {
    expect(quotes(log)).toEqual([lead + exceptions]);
  });

  test('isn’t quoted if the frames are another library’s', () => {
    expect(quotes(`${at} ERROR Job failed\n${stack.replace(/zookeeper|curator|kazoo/gi, 'other')}`)).toEqual([]);
  });
});

test('an exception that any program may have is quoted if its frames are ZooKeeper’s', () => {
  expect(quotes(`${at} ERROR Job failed\njava.net.UnknownHostException: a\n${javaFrame}`)).toHaveLength(1);
});

test('a chain whose cause is explained isn’t quoted for its frames', () => {
  const cause = 'Caused by: org.apache.zookeeper.KeeperException: KeeperErrorCode = ConnectionLoss for /a';
  expect(quotes(`${at} ERROR Job failed\n${java}\n${cause}`)).toEqual([]);
});

test('every problem is listed with its causes, in the same log and in others', () => {
  const problems = ['KeeperErrorCode = Unimplemented', 'Len error 2000000', 'Exception when following the leader'];
  const files = [
    ['KeeperErrorCode = ConnectionLoss for /a', ...problems],
    ['Packet len 5000000 is out of range', 'Notification time out: 3200'],
  ].map((lines, n) => ({
    name: `app${n}`,
    lines: () => lines.map((line, m) => `2026-04-02 1${m}:00:07,200 ERROR ${line}`),
  }));
  const { detail, items } = summariseLogs(diagnoseLogs(files))!;
  const text = [detail, ...items.map(({ says }) => says)].join('\n');
  for (const cause of ['older than the client', 'leader’s log may say', 'until a quorum agrees'])
    expect(text).toContain(cause);
  expect(text.match(/will fail every time/g)).toHaveLength(2);
});

test('lines that differ only in numbers are quoted once, and counted', () => {
  const logs = read(`${at} ERROR znode /a-1 belongs to 0x1f`, `${at} ERROR znode /a-22 belongs to 0xe3`);
  expect(quoteUnknownErrors(logs)?.quotes).toEqual([
    { text: 'ERROR znode /a-1 belongs to 0x1f', where: `app at ${at}; 2 lines` },
  ]);
});

test('a flood of long errors gives five short quotes, and doesn’t hide the fatal one at its end', () => {
  const flood = Array.from({ length: 100 }, (_, n) => `${at} ERROR znode /${'n'.repeat(n)} ${'y'.repeat(5000)}`);
  const errors = quoteUnknownErrors(read(...flood, `${at} FATAL \x1b[31mno znode`))!;
  expect(errors.heading).toContain('96 more');
  expect(errors.quotes.map(({ text }) => text.length)).toEqual(['FATAL no znode'.length, 300, 300, 300, 300]);
});

test('a session that is closed after such an error isn’t reported as an ordinary shutdown', () => {
  const logs = read(`${at} FATAL no znode /a`, `${at} INFO Session: 0x1a closed`);
  expect(whyNoDiagnosis(logs)).toContain('report an error');
});

test('a timeout that healed neither hides the error nor is blamed on the address', () => {
  const logs = read(
    `${at} INFO Client session timed out, have not heard from server in 4000ms for sessionid 0x0`,
    `${at} INFO Session establishment complete on server zk, sessionid = 0x1a, negotiated timeout = 12000`,
    `${at} ERROR Error while creating ephemeral at /brokers/ids/4, node already exists`,
  );
  expect(logs[0]!.judgement!.text).not.toContain('wrong address');
  expect(quoteUnknownErrors(logs)?.quotes[0]!.text).toContain('/brokers/ids/4');
});
