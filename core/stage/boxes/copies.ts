/** A follower's copy of a znode, and the orders that are filled from it. */

import type { StageEntry, Status } from '../../frame/stage/stage.ts';
import { instantOf, type Track, valueAt } from '../../frame/stage/track.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Run } from '../run.ts';
import { toneAt, withHarms } from './harmed.ts';
import type { Member } from './members.ts';
import { believing } from './states.ts';
import { derived, trackOf } from './tracks.ts';
import { znodeLivesOf } from './tree.ts';

export interface Copy {
  path: string | undefined;
  belief: Track<Status>;
  uses: StageEntry[];
}

export function copyOf(run: Run, { address, input, steps }: Member): Copy {
  const path = textOf(input, 'path');
  const versions = znodeLivesOf(run.trace).flatMap((life) => (life.path === path ? life.versions : []));
  const stored = trackOf(versions, ({ zxid }) => zxid);
  const known = trackOf(steps, ({ from, effects }) => {
    const read = effects.find(({ type }) => type === 'knows');
    if (read) return { value: textOf(read, 'value') ?? '', zxid: numberOf(read, 'zxid') ?? 0 };
    return from === null ? null : undefined;
  });
  const uses = steps.flatMap((step): StageEntry[] => {
    const value = textOf(
      step.effects.find(({ type }) => type === 'uses'),
      'value',
    );
    if (value === undefined) return [];
    const zxid = valueAt(stored, step) ?? 0;
    const tone = zxid > (valueAt(known, step)?.zxid ?? 0) ? toneAt(run, step, 'waits') : 'holds';
    return [{ from: instantOf(step), label: value, status: [[step.atMs, step.seq, { text: '', tone }]] }];
  });
  const belief = derived([known, stored], (now): Status => {
    const copy = valueAt(known, now);
    if (!copy) return { text: 'hasn’t read it yet', tone: 'done' };
    const words = believing(copy.value);
    if (copy.zxid >= (valueAt(stored, now) ?? 0)) return { ...words, tone: 'holds' };
    return { ...words, tone: 'waits', isFalse: true };
  });
  return { path, belief: withHarms(run, participantOf(address), belief), uses };
}
