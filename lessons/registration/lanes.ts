import { amendLane } from '../kit/amend-lane.ts';
import type { Band } from '../../core/pictures/timeline/timeline.ts';
import type { BandOf } from '../../core/pictures/timeline/run-view.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { listingsOf } from '../../core/analysis/facts/holdings.ts';
import { noticeableMs } from '../../core/analysis/facts/beliefs.ts';
import { effectsIn, stepsOf } from '../../core/analysis/facts/steps.ts';
import { entry, registration } from '../../core/pictures/timeline/lanes/session.ts';

/** The story speaks of a znode that clients find, and of no list. */
export const anasZnode = amendLane(entry('ana', 'Ana’s znode', 'entry', 'new-ana'), ({ spans }) => ({
  spans: spans.map((span) =>
    span.look === 'ground' ? { ...span, label: 'clients find it', short: 'found', says: 'clients find it' } : span,
  ),
}));

/** The second process of a deploy. Before it starts, it is down, but nobody has killed it. */
export const newProcess = amendLane(registration('new-ana'), ({ spans, marks }) => ({
  name: 'New Ana',
  spans: spans.map((span) => (span.fromMs === 0 ? { ...span, says: 'hasn’t started' } : span)),
  marks: marks.filter(({ atMs }) => atMs > 0),
}));

/** What Ana believes, and when she gets a new session. A false belief has no label: the band needs the room. */
export const ana = amendLane(registration('ana'), ({ spans }, run) => {
  const steps = stepsOf(run.trace, 'ana/session');
  const opened = effectsIn(steps, 'connected');
  const notes = effectsIn(steps, 'expired').flatMap((expired) => {
    const next = opened.find(({ atMs }) => atMs >= expired.atMs);
    return next ? [{ atMs: next.atMs, text: 'new session' }] : [];
  });
  for (const { toMs } of faultIntervals(run.trace, 'kill', 'ana'))
    if (toMs < run.endMs) notes.push({ atMs: toMs, text: 'new session' });
  return { spans, ...(notes.length > 0 && { notes }) };
});

/** Ana has no znode. That does harm once she runs and counts on one. */
export const notFound: BandOf = (lanes, _harms, run) => {
  const harms = lanes.flatMap(({ spans }) => spans.filter(({ tone }) => tone === 'harm'));
  return listingsOf(run.trace).flatMap(({ toMs: fromMs }, at, listings): Band[] => {
    const toMs = Math.min(listings[at + 1]?.fromMs ?? Infinity, run.endMs);
    const harm = harms.find((span) => span.fromMs >= fromMs && span.fromMs < toMs);
    if (!harm && toMs - fromMs < noticeableMs) return [];
    const words = { label: 'nobody finds her', short: 'not found' };
    return [{ between: ['entry', 'ana'], fromMs, toMs, ...words, ...(harm && { harmsFromMs: harm.fromMs }) }];
  });
};
