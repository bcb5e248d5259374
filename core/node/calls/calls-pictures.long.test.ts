import { expect, test } from 'vitest';
import { verdictOfCalls } from '../../authoring/language/own-code/calls-verdict.ts';
import { seenSteps } from '../../authoring/language/own-code/seen-steps.ts';
import { summaryOf } from '../../text/verdict.ts';
import { callsPage, callsPicture } from './calls-pictures.ts';
import { HttpAnswer } from './http-answer.ts';
import { ServedRun } from './service/served-run.ts';

const failure = 'The test failed: oops.';

test.each([
  ['holds', 'expect 1 call'],
  ['unknown', '60 s: kill api for 1 s'],
  ['broken', 'expect 0 calls'],
])('a failed test’s figures carry one verdict if the service’s own is “%s”', (status, line) => {
  const run = new ServedRun(`app calls api. ${line}`, 7);
  const answer = new HttpAnswer({ writeHead() {}, write() {}, end() {} }, {});
  const logged = { method: 'GET', url: '/', headers: {}, body: '' };
  run.advanceTo(200);
  run.request({ method: 'GET', path: '/', answer, logged, signature: '', hasBody: false });
  run.advanceTo(1000);
  const played = run.judge(true, {}, 0);
  const verdict = verdictOfCalls(played);
  expect(verdict.status).toBe(status);
  const story = { steps: seenSteps(played), spans: [] };
  for (const figure of [callsPicture(played, story, failure)!, callsPage(played, story, failure)]) {
    const shows = (text: string): boolean => figure.includes(text.slice(0, 20));
    expect([shows(failure), shows(summaryOf(verdict))]).toEqual([status !== 'broken', status === 'broken']);
  }
});
