import { expect, test } from 'vitest';
import { verdictOfCalls } from '../../../authoring/language/own-code/calls-verdict.ts';
import { storyOf } from '../../../authoring/language/own-code/story.ts';
import { wordsOf } from '../../../text/verdict.ts';
import { HttpAnswer } from '../http-answer.ts';
import { ServedRun, type ServedRequest } from './served-run.ts';

function served(text: string) {
  const run = new ServedRun(text, 7);
  let nowMs = 200;
  /** @returns the status, unless the service is down or takes longer than `timeoutMs`. */
  function send(named: Partial<ServedRequest> = {}, timeoutMs = 2000): number | undefined {
    let status: number | undefined;
    const request: ServedRequest = {
      method: 'POST',
      path: '/',
      answer: new HttpAnswer({ writeHead: (sent) => (status = sent), write() {}, end() {} }, {}),
      ...named,
    };
    const isDown = run.downForMs > 0;
    if (isDown) run.missed(request);
    const abort = isDown ? undefined : run.request(request);
    run.advanceTo((nowMs += timeoutMs));
    abort?.();
    return status;
  }
  return { run, send, verdict: (isClosed = false) => verdictOfCalls(run.judge(isClosed)) };
}

const outages = [
  'kill the bank',
  'pause the bank',
  'partition the bank for 1 min',
  'the bank takes 3 s',
  'the bank fails 100 % of calls',
];

test.each(['pays', 'calls'].flatMap((verb) => outages.map((fault) => [verb, fault])))(
  'shop %s: “%s” lasts until it is healed',
  (verb, fault) => {
    const { run, send, verdict } = served(`shop ${verb} the bank. expect shop succeeds`);
    expect(send()).toBe(200);
    const heal = run.addFaults(fault);
    expect(send({ key: 'a' })).not.toBe(200);
    expect(verdict()).toMatchObject({ status: 'holds' });
    heal();
    expect(send({ key: 'a' })).toBe(200);
    expect(verdict()).toMatchObject({ status: 'holds' });
  },
);

test('a fault’s time counts from now', () => {
  const { run, send } = served('app calls api');
  send();
  run.addFaults('1.5 s: kill api for 2 s');
  expect([send(), send(), send()]).toEqual([200, undefined, 200]);
});

test('a service with a capacity restarts no sooner than a call takes', () => {
  const { run, send } = served('app calls api. api serves 1 call at a time');
  const heal = run.addFaults('kill api');
  send({}, 99);
  expect(heal()).toBe(900);
});

test('healing cancels the loss of a message, unless it has happened', () => {
  const { run, send, verdict } = served('app calls api. expect at most 2 calls');
  const heal = run.addFaults('drop the next message from api to app');
  expect(send()).toBeUndefined();
  heal();
  expect(verdict().status).toBe('holds');
  run.addFaults('drop the next message from api to app')();
  expect(send()).toBe(200);
  expect(wordsOf(verdict())).toContain('healed before it happened');
});

test.each(['', 'expect 1 call', 'bo calls api', 'kill app', 'kill bo', 'when app succeeds: kill api', 5])(
  '%j is refused as a fault, and changes nothing',
  (fault) => {
    const { run, send } = served('app calls api');
    expect(() => run.addFaults(fault)).toThrow(expect.objectContaining({ name: 'UsageError' }) as Error);
    expect(send()).toBe(200);
  },
);

test('a pause that is never healed outlasts the run', () => {
  const { run, send, verdict } = served('shop pays the bank. expect no charge');
  run.addFaults('pause the bank');
  send();
  expect(verdict(true)).toMatchObject({ status: 'holds' });
});

test('two payments may be for one order, so the story has both', () => {
  const { run, send, verdict } = served('shop pays the bank');
  send();
  send();
  expect(wordsOf(verdict())).toContain('can’t tell how many orders');
  expect(storyOf(run.judge(true)).match(/Call \d: the bank charges/g)).toHaveLength(2);
});

test.each([
  ['at most 2 calls', 'a', 'broken'],
  ['at most 2 calls', undefined, 'unknown'],
  ['at most 1 call', undefined, 'broken'],
])('after a lost reply and a second charge, “%s” with the label %s is %s', (claim, label, status) => {
  const { send, verdict } = served(`shop pays the bank. lose a reply to shop. expect ${claim}`);
  send({ label });
  send({ label });
  expect(verdict().status).toBe(status);
});

test('charges that are still under way count', () => {
  const { send, verdict } = served('shop pays the bank. the bank takes 30 s. expect 2 charges');
  send();
  send();
  expect(verdict().status).toBe('holds');
});

test.each([
  ['2 calls', [], 'holds', 'holds'],
  ['app succeeds', [], 'holds', 'holds'],
  ['no failed call', [], 'unknown', 'unknown'],
  ['no failed call', ['a', 'a'], 'holds', 'holds'],
  ['no failed call', ['a', 'b'], 'unknown', 'broken'],
  ['nobody waits longer than 1 s', ['a', 'a'], 'broken', 'broken'],
  ['nobody waits longer than 1 s', ['a', 'b'], 'unknown', 'unknown'],
])('after a failure and a success, “%s” with labels %j is %s, and %s once closed', (claim, labels, open, closed) => {
  const { send, verdict } = served(`app calls api. kill api for 1 s. expect ${claim}`);
  expect([send({ label: labels[0] }), send({ label: labels[1] })]).toEqual([undefined, 200]);
  expect([verdict().status, verdict(true).status]).toEqual([open, closed]);
});

test.each([
  ['Bo', 'holds'],
  ['ana', 'broken'],
  ['billing-1', 'unknown'],
  [undefined, 'unknown'],
])('with a request from %s, a claim about Bo is %s', (caller, status) => {
  const { send, verdict } = served('ana and bo call api. expect bo succeeds');
  send({ sender: caller });
  expect(verdict().status).toBe(status);
});

test('after ten minutes it takes no more requests, and keeps its verdict', () => {
  const { send, verdict } = served('app calls api. expect 1 call');
  send({}, 700_000);
  expect(verdict().status).toBe('holds');
  expect(send).toThrow('at most 10 min');
});

test.each([
  ['expect 2 charges', 'holds'],
  ['expect 1 charge', 'broken'],
  ['expect shop succeeds', 'holds'],
  ['expect shop always succeeds', 'unknown'],
  ['expect at most 1 call', 'broken'],
  ['expect at least 2 calls', 'holds'],
  ['expect at most 2 calls', 'unknown'],
  ['expect at least 3 calls', 'unknown'],
  ['expect 1 call before 1 s', 'holds'],
  ['expect no failed call', 'unknown'],
  ['expect no failed call after 2 s', 'holds'],
  ['expect nobody waits longer than 1 s', 'unknown'],
])('if attempts may have been refused unseen, “%s” is %s', (line, status) => {
  const { run, send } = served(`shop pays the bank. 1 s: kill the bank for 1 s. ${line}`);
  send({ label: 'a' });
  send({ label: 'b' });
  expect(verdictOfCalls(run.judge(true, { seesRefusals: false }))).toMatchObject({ status });
});

test('a call whose second page fails is not taken for a success', () => {
  const { run, send, verdict } = served('app calls api. expect no failed call');
  send({ label: 'list' });
  run.addFaults('api fails the next call with 503');
  expect([send({ label: 'list' }), verdict(true).status]).toEqual([503, 'unknown']);
  expect([send({ label: 'list' }), verdict(true).status]).toEqual([200, 'holds']);
});

test.each(['app calls api', 'app pays api'])('%s: healing releases a reply that another has overtaken', (text) => {
  const { run, send } = served(text);
  const heal = run.addFaults('delay the next message from api to app by 5 min');
  let status: number | undefined;
  const answer = new HttpAnswer({ writeHead: (sent) => (status = sent), write() {}, end() {} }, {});
  run.request({ method: 'POST', path: '/', answer });
  run.advanceTo(500);
  expect([send(), status]).toEqual([200, undefined]);
  heal();
  send();
  expect(status).toBe(200);
});

test.each([
  ['stripe returns 500', 'stripe fails the next call with 500'],
  ['stripe fails with 429', 'stripe fails the next call with 429'],
  ['cut stripe', 'drop the next message from stripe to billing'],
  ['lose a request from billing', 'drop the next message from billing to stripe'],
])('every fault that the refusal of “%s” offers works', async (sentence, nearest) => {
  const add = (fault: string) => served('billing pays stripe').run.addFaults(fault);
  const refusal = await Promise.resolve(sentence)
    .then(add)
    .then(() => '', String);
  const offered = [...refusal.matchAll(/"([^"]+)"/g)].map(([, fault]) => fault!);
  expect(offered).toContain(nearest);
  for (const fault of offered) expect(() => add(fault)).not.toThrow();
});
