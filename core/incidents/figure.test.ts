import { expect, test } from 'vitest';
import type { Ephemeral } from './ephemeral.ts';
import { incidentFigure, type FigureWindow, incidentWindow } from './figure.ts';
import { incidentAccount } from './gate-evidence.ts';
import { incidentsIn } from './incident.ts';

function one(session: string, heldFromMs: number | undefined, fromMs: number, toMs: number, end: Ephemeral['end']) {
  const number = Number(session);
  const path = `/report/a__lock__000000000${number}`;
  const [timeoutMs, data] = [4000, undefined];
  return {
    path,
    kind: 'exclusive',
    number,
    leases: undefined,
    session,
    token: number,
    fromMs,
    heldFromMs,
    toMs,
    end,
    timeoutMs,
    data,
  } as const;
}

function draw(ephemerals: Ephemeral[], more: Partial<FigureWindow>) {
  const [incident] = incidentsIn([{ path: '/report', ephemerals, count: 2, isWhole: true, recordsHolders: true }]);
  const { aftermath } = more;
  const account = incidentAccount(incident!, aftermath ? [{ lost: incident!.lost!, aftermath }] : [], String);
  const view: FigureWindow = { fromMs: 0, toMs: 20_000, gaps: [], nameOf: String, account, ...more };
  const { lanes, bands } = incidentFigure(incident!, view);
  const spans = lanes.map(({ name, spans: all }) => [
    name,
    ...all.map(({ fromMs, toMs, says }) => `${fromMs / 1000}-${toMs / 1000} ${says}`),
  ]);
  return { spans, bands };
}

const gaps = [{ fromMs: 4000, toMs: 8000 }];

test('what happened in a gap is not drawn', () => {
  const { spans } = draw([one('1', 0, 0, 4000, 'unseen'), one('2', undefined, 2000, 10_000, 'released')], { gaps });
  expect(spans).toEqual([
    ['Lock', '0-4 1’s', '4-8 unknown'],
    ['1', '0-4 holds the lock'],
    ['2', '2-4 waits'],
  ]);
});

test('a session that held before and after a gap held throughout', () => {
  const { spans } = draw([one('1', 0, 0, 10_000, 'released')], { gaps });
  expect(spans[0]).toEqual(['Lock', '0-10 1’s']);
});

test('two holders are drawn only if the loser’s log shows that it kept working', () => {
  const both = [one('1', 0, 0, 8000, 'expired'), one('2', 8000, 2000, 18_000, 'released')];
  expect(draw(both, {}).bands).toEqual([]);
  const aftermath = { name: 'ana', session: '1', writes: [9000, 12_000], believesUntilMs: 12_000 };
  const { spans, bands } = draw(both, { aftermath });
  expect(spans[1]).toEqual(['1', '0-8 believes it holds the lock', '8-12 still believes it']);
  expect(bands).toMatchObject([{ between: ['1', '1'], fromMs: 8000, toMs: 12_000, harmsFromMs: 9000 }]);
});

test.each([
  ['a short harm after a long timeout', 40_000, 3000],
  ['a long one after a short timeout', 4000, 60_000],
])('%s fills much of the figure, and spans that extend beyond it are torn', (_what, timeoutMs, harmMs) => {
  const lostMs = 3_600_000;
  const both = [{ ...one('1', 0, 0, lostMs, 'expired'), timeoutMs }, one('2', lostMs, 2000, 2 * lostMs, 'released')];
  const [incident] = incidentsIn([
    { path: '/report', ephemerals: both, count: 2, isWhole: true, recordsHolders: true },
  ]);
  const untilMs = lostMs + harmMs;
  const aftermath = { name: 'ana', session: '1', writes: [untilMs], believesUntilMs: untilMs };
  const view = incidentWindow(incident!, { fromMs: 0, toMs: 2 * lostMs }, aftermath);
  expect(harmMs / (view.toMs - view.fromMs)).toBeGreaterThan(0.33);
  const account = incidentAccount(incident!, [{ lost: incident!.lost!, aftermath }], String);
  const { lanes } = incidentFigure(incident!, { ...view, gaps: [], nameOf: String, aftermath, account });
  expect(lanes[0]!.spans).toMatchObject([{ isTorn: { from: true, to: false } }, { isTorn: { from: false, to: true } }]);
  expect(lanes[1]!.notes).toMatchObject([{ text: 'ana writes' }]);
});
