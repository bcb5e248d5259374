import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampled } from '../../e2e/suite/sampled.ts';
import { withoutCredentials } from './credentials.ts';
import { leakedPart, shapedSecret } from './fixtures/shaped-secrets.ts';

test.each([
  ['to postgres://report:horse@db/reports', 'to postgres://report:***@db/reports'],
  ['to redis://:ho@r/se@cache:6379 now', 'to redis://:***@cache:6379 now'],
  ['to https://ghp_0123456789abcdef@git.example', 'to https://***@git.example'],
  ['to report:horse@tcp(db:3306)/reports', 'to report:***@tcp(db:3306)/reports'],
  ['to jdbc:oracle:thin:report/horse@db', 'to jdbc:oracle:thin:report/***@db'],
  ['GET /a?api_key=horse&page=2', 'GET /a?api_key=***&page=2'],
  ['DB_PASSWORD=1234 ok', 'DB_PASSWORD=*** ok'],
  ['Server=db;Pwd=ho;rse ok', 'Server=db;Pwd=*** ok'],
  ['{"password": "correct \\"a horse", "page": 2}', '{"password": ***, "page": 2}'],
  ['{\\"clientSecret\\":\\"correct horse\\",\\"page\\":2}', '{\\"clientSecret\\":***,\\"page\\":2}'],
  ["Connect(session_id=0, passwd=b'\\x00 \\'a', read_only=None)", 'Connect(session_id=0, passwd=***, read_only=None)'],
  ["Auth(scheme='digest', auth='ana:horse')", "Auth(scheme='digest', auth=***)"],
  ['addauth digest ana:horse', 'addauth digest ana:***'],
  ['sent Authorization: Basic YW5hOmhvcnNl', 'sent Authorization: ***'],
  ['sent with Bearer eyJhbGci.eyJzdWIi.SflKxw', 'sent with Bearer ***'],
  ['accessToken: 12ab34', 'accessToken: ***'],
  ['ran mysql --password horse reports', 'ran mysql --password *** reports'],
  ["password='cut off in the mid", 'password=***'],
  ['to postgres://ana@corp:horse@db/reports', 'to postgres://ana@corp:***@db/reports'],
  ['"postgres:\\/\\/ana:horse@db"', '"postgres:\\/\\/ana:***@db"'],
  ['GET /?to=https%3A%2F%2Fana%3Ahorse%40db', 'GET /?to=https%3A%2F%2Fana%3A***%40db'],
  ['password=correct&horse&page=2', 'password=***&page=2'],
  ['SECRET_KEY_BASE=horse DB_PW=horse PASSWORD_2=horse', 'SECRET_KEY_BASE=*** DB_PW=*** PASSWORD_2=***'],
  ['ENCRYPTION_KEY=horse jwt=horse', 'ENCRYPTION_KEY=*** jwt=***'],
  ['passwords: ["correct", "horse"] ok', 'passwords: *** ok'],
  ['DigestAuthenticationProvider.superDigest=super:horse', 'DigestAuthenticationProvider.superDigest=***'],
  ['\x1b[32mpassword\x1b[0m=horse', '\x1b[32mpassword\x1b[0m=***'],
  ['Map(password -> horse)', 'Map(password -> ***'],
  ['<db:password>correct horse</db:password>', '<db:password>***</db:password>'],
  ["[('password', 'horse')]", "[('password', ***)]"],
  ['ran curl -s -u ana:horse db', 'ran curl -s -u ana:*** db'],
  ['ran mysqldump -uroot -phorse reports', 'ran mysqldump -uroot -p*** reports'],
  ['GET https://maps.example/a?key=horse&page=2', 'GET https://maps.example/a?key=***&page=2'],
  ['GET /a?page=2&key=horse failed', 'GET /a?page=2&key=*** failed'],
  ['ana:horse@db:5432 refused', 'ana:***@db:5432 refused'],
  ['proxy="ana:ho@rse@10.0.0.1"', 'proxy="ana:***@10.0.0.1"'],
  [
    'required user_admin="correct horse" user_bo="horse" debug=true;',
    'required user_admin=*** user_bo=*** debug=true;',
  ],
  ['user_admin="correct";', 'user_admin=***;'],
])('%s is masked', (line, masked) => {
  expect(withoutCredentials(line)).toBe(masked);
});

test.each([
  'wrote page 2 with token=17, fencingToken: 18',
  'INFO [main-SendThread(zk1:2181):ClientCnxn$SendThread@1290] - Session establishment complete',
  '12(0x7f):ZOO_INFO@check_events@1764: session establishment complete',
  'saved http://reports:8080/a for ana@example.com',
  'wrote key=orders bypass=true Basic information',
  'sent <token>17</token> with token -> 18',
  'ran docker run -u 1000:1000 -p8080:80',
  'INFO [main:Environment@100] - wrote mailto:ana@example.com as worker:4711@host',
  'pulled zookeeper:3.9@sha256:0123 and npm:left-pad@1.3.0 for lock:Mutex@a1b2c3d',
  'user_id="17" user_name="ana" user_count=2',
  'npm_config_registry is unset on prod-sk-kafka-broker-0001 for task-0123456789abcdef0123',
  'created /locks/_c_0f8fad5b-d9cb-469f-a165-70867728950e-lock-0000000012 in session 0x39511aa00c40021',
  `pulled sha256:${'0123456789abcdef'.repeat(4)} at commit ${'0123456789'.repeat(4)}`,
  'at org.apache.zookeeper.ClientCnxnSocketNIO.doTransport(ClientCnxnSocketNIO.java:344)',
  '-----BEGIN CERTIFICATE----- is not a PRIVATE KEY',
])('%s stays as it is', (line) => {
  expect(withoutCredentials(line)).toBe(line);
});

test('a secret of a known shape is masked wherever it stands, and the words around it stay', () => {
  const surroundings = fc.constantFrom(
    ['', ''],
    ['"', '"'],
    ['(', ').'],
    ['id=', '&page=2'],
    ['["a","', '"]'],
    ['for%20', ''],
    ['line\\n', '\\n'],
    ['\x1b[32m', '\x1b[0m'],
  );
  fc.assert(
    fc.property(shapedSecret, surroundings, (secret, [before, after]) => {
      const masked = withoutCredentials(`failed ${before}${secret.text}${after} again`);
      expect(leakedPart(secret, masked)).toBeUndefined();
      expect(masked).toMatch(/^failed .*\*{3}.* again$/);
    }),
    { numRuns: sampled(10_000) },
  );
});
