import { describe, expect, test } from 'vitest';
import { streams } from '../../simulator/sim/server/streams.ts';
import { drive } from '../fixtures/drive.ts';
import { flakyServiceMachine } from './flaky-service.ts';

const call = (name: string) => ({ type: 'call', call: name, from: 'breaker/call' });
const post = (type: string, name: string) => ({ type: 'post', to: 'breaker/call', message: { type, call: name } });

test('asks chance once, and lets so many go well before one fails', () => {
  const service = drive(flakyServiceMachine, { failing: 0.5 });
  expect([service.state(), service.effects()]).toEqual(['asking', [{ type: 'draw' }]]);
  // Of 0.8 the half is passed twice: ln 0.2 / ln 0.5 = 2.3.
  service.hear({ type: 'drawn', draw: 0.8 });
  expect(service.hear(call('a')).effects()).toEqual([post('answered', 'a')]);
  expect(service.hear(call('b')).effects()).toEqual([post('answered', 'b')]);
  expect(service.hear(call('c')).effects()).toMatchObject([post('refused', 'c'), { type: 'draw' }]);
});

test.each([0.01, 0.2, 0.9, 1])('of many calls a share of %d fails', { tags: 'nightly' }, (failing) => {
  const chance = streams(1)('draws');
  const service = drive(flakyServiceMachine, { failing });
  const drawn = () => service.hear({ type: 'drawn', draw: chance() });
  drawn();
  const calls = 4000;
  let failed = 0;
  for (let made = 0; made < calls; made++) {
    service.hear(call(String(made)));
    if (service.state() !== 'asking') continue;
    failed++;
    drawn();
  }
  expect(Math.abs(failed / calls - failing)).toBeLessThanOrEqual(4 * Math.sqrt((failing * (1 - failing)) / calls));
});

test('one that never fails asks nothing', () => {
  const service = drive(flakyServiceMachine, { failing: 0 });
  expect([service.state(), service.effects()]).toEqual(['well', []]);
});

test('while it hangs it keeps what it is asked, and answers the oldest late', () => {
  const service = drive(flakyServiceMachine, { failing: 0 }).hear({ type: 'hung' });
  expect(service.hear(call('a')).hear(call('b')).effects()).toEqual([]);
  service.hear({ type: 'broke' });
  expect(service.hear(call('c')).effects()).toMatchObject([post('refused', 'c')]);
  expect(service.hear({ type: 'thawed', calls: 1 }).effects()).toEqual([post('answered', 'a')]);
  expect(service.hear({ type: 'recovered' }).effects()).toEqual([post('answered', 'b')]);
  expect([service.state(), service.context()['held']]).toEqual(['well', []]);
});

test('of two instances one is lost: every second call fails, until it is well again', () => {
  const service = drive(flakyServiceMachine, { failing: 0 }).hear({ type: 'lostInstance' });
  const answers = () => ['a', 'b', 'c', 'd'].map((name) => service.hear(call(name)).effects());
  const [a, b, c, d] = answers();
  expect([a, c]).toMatchObject([[post('refused', 'a')], [post('refused', 'c')]]);
  expect([b, d]).toEqual([[post('answered', 'b')], [post('answered', 'd')]]);
  service.hear({ type: 'recovered' });
  expect(answers().flat()).toEqual(['a', 'b', 'c', 'd'].map((name) => post('answered', name)));
});

test('restarted, it is well and never answers what it was asked before', () => {
  const service = drive(flakyServiceMachine, { failing: 0 }).hear({ type: 'hung' }).hear(call('a'));
  expect(service.hear({ type: 'restarted' }).effects()).toEqual([]);
  expect([service.state(), service.context()['held']]).toEqual(['well', []]);
});

test('a connection it accepts while it is well and while it hangs; while it is down nobody listens', () => {
  const service = drive(flakyServiceMachine, { failing: 0 });
  const dialled = () => service.hear({ ...call('a'), type: 'connect' }).effects();
  expect(dialled()).toEqual([post('connected', 'a')]);
  service.hear({ type: 'hung' });
  expect([dialled(), service.context()['held']]).toEqual([[post('connected', 'a')], []]);
  service.hear({ type: 'broke' });
  expect(dialled()).toEqual([
    { type: 'post', to: 'breaker/call', message: { type: 'refused', call: 'a', of: 'connect' } },
  ]);
});

describe('a slow one', () => {
  const slow = () => drive(flakyServiceMachine, { failing: 0 }).hear({ type: 'slow', serviceMs: 1500 });
  const work = (id: string) => ({ type: 'work', id, forMs: 1500 });
  const worked = (id: string) => ({ type: 'worked', id });

  test('answers each call after its time', () => {
    const service = slow();
    expect(service.hear(call('a')).effects()).toEqual([work('a')]);
    expect(service.hear(call('b')).effects()).toEqual([work('b')]);
    expect(service.hear(worked('a')).effects()).toEqual([post('answered', 'a')]);
    expect(service.hear({ type: 'slow', serviceMs: 0 }).hear(call('c')).effects()).toEqual([post('answered', 'c')]);
  });

  test('that hangs answers what is done once it is well, and only then begins with the rest', () => {
    const service = slow().hear(call('a')).hear({ type: 'hung' }).hear(call('b'));
    expect(service.hear(worked('a')).effects()).toEqual([]);
    expect(service.hear({ type: 'recovered' }).effects()).toEqual([work('b'), post('answered', 'a')]);
  });

  test('that goes down breaks off what it is at work on', () => {
    const service = slow().hear(call('a'));
    expect(service.hear({ type: 'broke' }).effects()).toMatchObject([post('refused', 'a')]);
    expect(service.hear(worked('a')).effects()).toEqual([]);
  });
});

test('from a moment on it fails more often', () => {
  const service = drive(flakyServiceMachine, { failing: 0 });
  expect(service.hear({ type: 'fails', failing: 0.5 }).effects()).toEqual([{ type: 'draw' }]);
  service.hear({ type: 'drawn', draw: 0.1 });
  expect(service.hear(call('a')).effects()).toMatchObject([post('refused', 'a'), { type: 'draw' }]);
});
