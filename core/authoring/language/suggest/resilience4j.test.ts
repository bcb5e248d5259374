import { expect, test } from 'vitest';
import { parse, prepareFor } from '../index.ts';

async function pasted(text: string) {
  await prepareFor(text);
  const { diagnostics } = parse(text);
  expect(diagnostics).toHaveLength(1);
  const { message, suggestion } = diagnostics[0]!;
  if (suggestion !== undefined) expect(parse(suggestion).diagnostics).toEqual([]);
  return { message, suggestion };
}

const application = `server:
  port: 8080
resilience4j:
  retry:
    instances:
      stock:
        maxAttempts: 3
  circuitbreaker:
    instances:
      search:
        slidingWindowType: TIME_BASED
      stock:
        failure-rate-threshold: 20 # per cent
        slowCallRateThreshold: 80
        recordExceptions:
        - java.io.IOException
      ledger:
        baseConfig: strict
    configs:
      default:
        failureRateThreshold: 60
        slidingWindowSize: 10
        waitDurationInOpenState: "5s"
      strict: { slidingWindowSize: 4, minimumNumberOfCalls: 2 }`;

test('the instance that is called is read over `default`, and the rest is named', async () => {
  const { message, suggestion } = await pasted(`web calls stock\n${application}\n10 s: kill stock for 5 s`);
  expect(suggestion).toBe(
    'web calls stock\nthe breaker opens at 20 % of the last 10 calls for 5 s\n# Ignored: slowCallRateThreshold, recordExceptions and resilience4j.retry\n10 s: kill stock for 5 s',
  );
  expect(message).toContain('instance “stock” and the config “default”');
  expect(message).toContain('“search” and “ledger”');
});

test('`baseConfig` replaces `default`', async () => {
  const { suggestion } = await pasted(`web calls the ledger\n${application}`);
  expect(suggestion).toContain('at 50 % of at least 2 of the last 4 calls for 60 s');
});

test('alone, and longer than a text may be, it gets a caller of its first instance', async () => {
  const { suggestion } = await pasted(`${application}${'\n      # more'.repeat(40)}`.replaceAll('\n', '\r\n'));
  expect(suggestion).toContain('app calls search\nthe breaker opens at 60 % of at least 100 calls in 10 s for 5 s');
});

test.each([
  ['PT1M30S', '90 s'],
  ['1h', '60 min'],
  ['2m', '2 min'],
  ['500ms', '0.5 s'],
  ['10000', '10 s'],
  ['${WAIT:10s}', '10 s'],
])('as a property, %s is %s', async (value, time) => {
  const { message } = await pasted(`resilience4j.circuitbreaker.instances.pay.wait-duration-in-open-state=${value}`);
  expect(message).toContain(`“the breaker opens at 50 % of the last 100 calls for ${time}”`);
});

test.each([
  ['waitDurationInOpenState: ${WAIT}', '“${WAIT}” of waitDurationInOpenState can’t be read'],
  ['instances.pay.waitDurationInOpenState:\n  seconds: 5', 'of waitDurationInOpenState can’t be read'],
  [
    'pay:\n  slidingWindowSize: 5\n  waitDurationInOpenState:\n    seconds: 5',
    'of waitDurationInOpenState can’t be read',
  ],
  ['slidingWindowSize: 5\nbaseConfig: shared', 'baseConfig “shared” is missing'],
  ['resilience4j.circuitbreaker.configs.a.baseConfig=a', 'inherits from itself'],
  ['failureRateThreshold: 150', '“150” of failureRateThreshold can’t be read'],
  ['slidingWindowSize: 5\nslidingWindowSize: 6', 'YAML can’t be read'],
  ['a: &a\n  slidingWindowSize: 5\n  b: *a', 'YAML can’t be read'],
  ['resilience4j.retry.instances.pay.maxAttempts=3', 'no circuit breaker'],
])('%j gets a reason and no sentence', async (text, reason) => {
  expect(await pasted(text)).toEqual({ message: expect.stringContaining(reason) as string, suggestion: undefined });
});

const key = (path: string) => `resilience4j.circuitbreaker.${path}`;
const size = (value: unknown, group = 'instances.pay') => key(`${group}.slidingWindowSize=${String(value)}`);
const strict = (group: string) => key(`${group}.failureRateThreshold=20`);
const yaml = (name: string) => `${key('instances')}:\n  ${name}:\n    slidingWindowSize: 7`;
const inTests = '#---\nspring.config.activate.on-profile=test';

test.each([
  [
    'a config of its name replaces `default`',
    [strict('configs.default'), size(7, 'configs.pay'), key('instances.pay.x=1')],
  ],
  ['without instances, `default` is read', [size(2, 'configs.other'), size(7, 'configs.default')]],
  ['an inactive profile is skipped', [size(7), inTests, size(2)]],
  ['an active profile wins', ['spring.profiles.active=test', size(2), inTests, size(7)]],
  ['a later document without a profile wins', [size(2), '---', yaml('pay')]],
  ['a sibling may start with a digit', [yaml('pay'), '  3ds:', '    failureRateThreshold: 20']],
  ['a name may be in brackets', [yaml('"[pay.v1]"')]],
  ['so may that of a property', [size(7, 'instances[pay.v1]')]],
  ['placeholders may stand elsewhere', ['name: @project.artifactId@', 'url: {{ .Values.host }}/a', yaml('pay')]],
  ['a variable may be set in the file', ['app.window=7', size('${app.window:2}')]],
])('%s', async (_, lines) => {
  expect((await pasted(lines.join('\n'))).suggestion).toContain('at 50 % of the last 7 calls');
});

test.each([
  [`${size(7)}\n${inTests}\n${size(2)}`, '\n# Ignored: the profile “test”'],
  [size('${WINDOW:7}'), '\n# Assumed unset: WINDOW'],
  ['permittedNumberOfCallsInHalfOpenState: 1', 'for 60 s, uses 1 trial call'],
])('the text offered for %j has %j', async (text, part) => {
  expect((await pasted(text)).suggestion).toContain(part);
});
