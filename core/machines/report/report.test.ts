import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { reportMachine } from './report.ts';

const answer = (type: string) => ({ type: 'post', to: 'bo', message: { type } });

test.each([
  [false, 0, ['bo#1'], [{ type: 'saved', dropped: ['ana#1'] }, answer('written')]],
  [true, 0, ['bo#1'], [answer('refused')]],
  [true, 1, ['ana#1', 'bo#2'], [{ type: 'saved', dropped: [] }, answer('written')]],
])('with checksVersions: %s, a second save from version %i', (checksVersions, version, lines, effects) => {
  const report = drive(reportMachine, { checksVersions });
  report.hear({ type: 'write', from: 'ana', lines: ['ana#1'], version: 0 });
  report.hear({ type: 'write', from: 'bo', lines, version });
  expect(report.effects()).toMatchObject(effects);
});
