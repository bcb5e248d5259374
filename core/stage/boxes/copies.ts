/** A follower's copy of a znode, and the orders that are filled from it. */

import type { Tone } from '../../frame/figure/figure.ts';
import type { StageEntry, Status } from '../../frame/stage/stage.ts';
import { instantOf, type Track, valueAt } from '../../frame/stage/track.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import type { StagedRun } from '../roles.ts';
import type { Member } from './members.ts';
import { derived, trackOf } from './tracks.ts';
import { znodeLivesOf } from './tree.ts';

export interface Copy {
  path: string | undefined;
  belief: Track<Status>;
  uses: StageEntry[];
}

/** An old value does harm from its first use on, unless the follower catches up later. */
export function copyOf({ trace }: StagedRun, { input, steps }: Member): Copy {
  const path = textOf(input, 'path');
  const versions = znodeLivesOf(trace).flatMap((life) => (life.path === path ? life.versions : []));
  const stored = trackOf(versions, ({ zxid }) => zxid);
  const known = trackOf(steps, ({ from, effects }) => {
    const read = effects.find(({ type }) => type === 'knows');
    if (read) return { value: textOf(read, 'value') ?? '', zxid: numberOf(read, 'zxid') ?? 0 };
    return from === null ? null : undefined;
  });
  const newestKnown = Math.max(0, ...known.map(([, , copy]) => copy?.zxid ?? 0));
  const uses = steps.flatMap((step): StageEntry[] => {
    const value = textOf(
      step.effects.find(({ type }) => type === 'uses'),
      'value',
    );
    if (value === undefined) return [];
    const zxid = valueAt(stored, step) ?? 0;
    let tone: Tone = zxid > (valueAt(known, step)?.zxid ?? 0) ? 'waits' : 'holds';
    if (zxid > newestKnown) tone = 'harm';
    return [{ from: instantOf(step), label: value, status: [[step.atMs, step.seq, { text: '', tone }]] }];
  });
  const harmful = uses.filter(({ status }) => status[0]![2].tone === 'harm');
  const hasHarmed = trackOf(
    harmful.map(({ from }) => from),
    () => true,
  );
  const belief = derived([known, stored, hasHarmed], (now): Status => {
    const copy = valueAt(known, now);
    if (!copy) return { text: 'hasn’t read it yet', tone: 'done' };
    const words = { text: `believes: ${copy.value}`, short: copy.value.slice(0, 14) };
    if (copy.zxid >= (valueAt(stored, now) ?? 0)) return { ...words, tone: 'holds' };
    return { ...words, tone: valueAt(hasHarmed, now) ? 'harm' : 'waits', isFalse: true };
  });
  return { path, belief, uses };
}
