/** What each released spelling of a fault means, in the place where it was released. Add rows, but never change one. */
import { describe, expect, test } from 'vitest';
import { parseFaultSentence, faultsOf } from '../../authoring/language/parse/faults.ts';
import { tokenize } from '../../authoring/language/parse/tokens.ts';
import { readFault } from '../../node/serve/trial/fault-script.ts';
import { formatDecision, parseDecision } from './decision.ts';

describe('in a link, a trace header or --decide', () => {
  // Compared as JSON, because the order of the keys ends up in the trace.
  test.each([
    ['pause:ana@2000-8000', { type: 'pause', process: 'ana', fromMs: 2000, toMs: 8000 }],
    ['pause:ana,timers@3.5-16', { type: 'pause', process: 'ana', fromMs: 3.5, toMs: 16, first: 'timers' }],
    ['pause:ana,news@3-16', { type: 'pause', process: 'ana', fromMs: 3, toMs: 16, first: 'news' }],
    ['kill:server-1@2000', { type: 'kill', process: 'server-1', fromMs: 2000 }],
    ['kill:ana@6000-9000', { type: 'kill', process: 'ana', fromMs: 6000, toMs: 9000 }],
    ['partition:ana,server-1@2-8', { type: 'partition', between: ['ana', 'server-1'], fromMs: 2, toMs: 8 }],
    ['skew:server-1,1.1,-50@0', { type: 'skew', process: 'server-1', rate: 1.1, offsetMs: -50, fromMs: 0 }],
    ['skew:ana,2,0@1-2', { type: 'skew', process: 'ana', rate: 2, offsetMs: 0, fromMs: 1, toMs: 2 }],
    ['slowDisk:server-1,50@0', { type: 'slowDisk', process: 'server-1', fsyncMs: 50, fromMs: 0 }],
    ['slowDisk:server-1,0@1-2', { type: 'slowDisk', process: 'server-1', fsyncMs: 0, fromMs: 1, toMs: 2 }],
  ])('%s', (text, fault) => {
    const decision = parseDecision(text);
    expect('fault' in decision && JSON.stringify(decision.fault)).toBe(JSON.stringify(fault));
    expect(formatDecision(decision)).toBe(text);
  });

  test.each([
    ['drop:8', { type: 'drop', message: 8 }],
    ['twice:bo>server-1:exists:1', { type: 'twice', message: 'bo>server-1:exists:1' }],
    ['delay:120+0.5', { type: 'delay', message: 120, byMs: 0.5 }],
    ['serviceMs=8000@15000', { type: 'turn', knob: 'serviceMs', value: 8000, atMs: 15_000 }],
  ])('%s', (text, decision) => {
    expect(parseDecision(text)).toEqual(decision);
  });
});

describe('in a text, at 1 s and with two servers', () => {
  const fromMs = 1000.001;
  const span = { fromMs, toMs: fromMs + 2000 };
  const both = (fault: (server: string) => object) => [fault('server-1'), fault('server-2')];
  const allDown = both((process) => ({ type: 'kill', process, ...span }));

  test.each([
    ['pause ana for 2 s', [{ type: 'pause', process: 'ana', ...span }]],
    ['kill ana and bo', ['ana', 'bo'].map((process) => ({ type: 'kill', process, fromMs }))],
    ['kill ana for 2 s', [{ type: 'kill', process: 'ana', ...span }]],
    ['terminate ana', [{ type: 'kill', process: 'ana', fromMs }]],
    ["ana's work hangs", []],
    ['cut ana', [{ type: 'disconnect', process: 'ana', fromMs }]],
    ['cut ana for 2 s', [{ type: 'disconnect', process: 'ana', ...span }]],
    ['partition ana for 2 s', both((server) => ({ type: 'partition', between: ['ana', server], ...span }))],
    ['partition server-1 for 2 s', [{ type: 'partition', between: ['server-1', 'server-2'], ...span }]],
    ['expire ana', [{ type: 'expire', process: 'ana', fromMs }]],
    ['lose a reply to ana', [{ type: 'cut', between: ['ana', 'server-1'], fromMs: 1000, toMs: 601_000 }]],
    ['lose a request of ana', [{ type: 'cut', between: ['server-1', 'ana'], fromMs: 1000, toMs: 601_000 }]],
    ['restart the server for 2 s', allDown],
    ['crash the server for 2 s', allDown],
    ['fail over for 2 s', allDown.slice(1)],
    ['fail over to a stale replica for 2 s', allDown.slice(1)],
    ["the server's clock jumps 1 min ahead", both((process) => ({ type: 'skew', process, offsetMs: 60_000, fromMs }))],
    ["the server's clock jumps 1 s back", both((process) => ({ type: 'skew', process, offsetMs: -1000, fromMs }))],
  ])('%s', (text, faults) => {
    expect(JSON.stringify(faultsOf(parseFaultSentence(tokenize(text))!, 1000, 2))).toBe(JSON.stringify(faults));
  });
});

describe('in a script for serve', () => {
  /** The fault, its target and duration; then the delay, and the event that it waits for. */
  function meaningOf(text: string): string {
    const { type, targets, forMs, afterMs, event } = readFault(text, ['server-1', 'server-2']);
    return [type, ...targets, forMs, `+${afterMs}`, event?.who, event?.path, event?.lock].filter(Boolean).join(' ');
  }

  test.each([
    ['expire ana', 'expire ana +0'],
    ['2 s: expire client-2', 'expire client-2 +2000'],
    ['500 ms: pause 0x1a for 6 s', 'partition 0x1a 6000 +500'],
    ['partition ana for 6 s', 'partition ana 6000 +0'],
    ['2s: pause server-1 for 800ms', 'pause server-1 800 +2000'],
    ['0 s: cut server-2 for 1.5 s', 'disconnect server-2 1500 +0'],
    ['1 s: kill server-1', 'kill server-1 +1000'],
    ['kill server-2 for 5 s', 'kill server-2 5000 +0'],
    ['when ana holds /lock: lose a reply to ana', 'loseReply ana +0 ana /lock'],
    ['1 s after ana holds /lock: cut ana', 'disconnect ana +1000 ana /lock'],
    ['when ana writes /report: cut ana', 'disconnect ana +0 ana /report'],
    ['20 ms after somebody writes /report under /lock: expire them', 'expire them +20 somebody /report /lock'],
    ['when ana holds /lock: pause the next in line for 2 s', 'partition the next in line 2000 +0 ana /lock'],
    // A name or a path is anything without a space, and keeps its case.
    ['when Ana holds /Locks/a:b,c.: expire Ana', 'expire Ana +0 Ana /Locks/a:b,c.'],
    ['when the holds /a: cut the for 1 s', 'disconnect the 1000 +0 the /a'],
    ['lose a reply to web.example:8080', 'loseReply web.example:8080 +0'],
    ['expire one', 'expire one +0'],
    ['cut 5s', 'disconnect 5s +0'],
    ["pause ana's for 1 s", "partition ana's 1000 +0"],
    ['expire ana,bo', 'expire ana,bo +0'],
    ['cut server', 'disconnect server +0'],
  ])('%s', (text, meaning) => {
    expect(meaningOf(text)).toBe(meaning);
  });
});
