import { formatDuration } from '../../core/text/duration.ts';
import type { DraggedAttack } from '../../lessons/kit/exercise/attack.ts';
import type { ExerciseTake } from '../../lessons/kit/exercise/take.ts';
import type { StripControl } from '../player/strip-frame.ts';

/** The attack as the timeline's top row. @param dragged where the reader has put it. */
export function attackControl(take: ExerciseTake, dragged: DraggedAttack | undefined): StripControl | undefined {
  const attack = dragged ?? take.attack;
  if (!attack) return undefined;
  const { label, value, max, step } = attack;
  const place =
    attack.drags === 'message'
      ? { ends: ['0', String(max)] as const, widest: `${max} of ${max}` }
      : { originMs: attack.originMs };
  const control = {
    label,
    isSetting: attack.drags === 'message',
    handle: { value, min: 0, max, step, ...place, invites: !dragged },
  };
  if (value === 0) return { ...control, text: 'not yet' };
  if (attack.drags === 'message') return { ...control, text: `${value} of ${max}` };
  if (attack.drags === 'time') return { ...control, text: `at ${formatDuration(value)}` };
  return { ...control, text: formatDuration(value), bar: { fromMs: attack.originMs, toMs: attack.originMs + value } };
}
