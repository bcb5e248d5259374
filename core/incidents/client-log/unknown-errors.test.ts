import { expect, test } from 'vitest';
import { diagnoseLogs } from './diagnose.ts';
import { quoteUnknownErrors, whyNoDiagnosis } from './summary.ts';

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
