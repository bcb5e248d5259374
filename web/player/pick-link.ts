/** A reader's pick in a lesson's address: `#17?option=corrected&from=2000&for=50000`. People store these links. */
import { draggedValue } from '../../lessons/kit/source/finished/pick.ts';
import type { BeatScript, ReaderPick } from '../../lessons/kit/story/story.ts';

/** For a beat without an axis. No story is longer. */
const latestMs = 600_000;

export function formatPick({ option, value, timing }: ReaderPick): string {
  const fields = Object.entries({ option, value, from: timing?.fromMs, for: timing?.forMs });
  return String(
    new URLSearchParams(fields.flatMap(([name, given]) => (given === undefined ? [] : [[name, String(given)]]))),
  );
}

/** Where a run's cursor is. */
export interface LinkedMoment {
  /** Infinity at the run's end. */
  atMs: number;
  /** One millisecond of a run can hold several pictures. This is how far the cursor is from that time's own, in time on screen. */
  shiftMs: number;
}

/** @param suffix tells apart the runs of one figure. @returns `at=9200`, `at=9200&shift=-300` or `at=end`. */
export function formatMoment({ atMs, shiftMs }: LinkedMoment, suffix = ''): string {
  return `at${suffix}=${atMs === Infinity ? 'end' : atMs}${shiftMs === 0 ? '' : `&shift${suffix}=${shiftMs}`}`;
}

export function momentInLink(query: string, suffix = ''): LinkedMoment | undefined {
  const parameters = new URLSearchParams(query);
  const at = parameters.get(`at${suffix}`) ?? '';
  if (!/^(\d{1,9}|end)$/.test(at)) return undefined;
  return { atMs: at === 'end' ? Infinity : Number(at), shiftMs: Number(parameters.get(`shift${suffix}`)) || 0 };
}

/** @returns undefined if the beat's controls couldn't have made this pick. Other parameters are ignored. */
export function parsePick(script: BeatScript, query: string): ReaderPick | undefined {
  const parameters = new URLSearchParams(query);
  const number = (name: string): number => Number(parameters.get(name) || NaN);
  const pick: ReaderPick = {};
  if (parameters.has('option')) pick.option = parameters.get('option')!;
  if (parameters.has('value')) pick.value = number('value');
  if (parameters.has('from') || parameters.has('for')) pick.timing = { fromMs: number('from'), forMs: number('for') };
  const hasOption = pick.option === undefined || script.options.some(({ id }) => id === pick.option);
  return hasOption && allowsValue(script, pick) && allowsTiming(script, pick) ? pick : undefined;
}

const isWithin = (value: number, min: number, max: number): boolean =>
  Number.isInteger(value) && value >= min && value <= max;

function allowsValue({ values, drag }: BeatScript, { value }: ReaderPick): boolean {
  if (value === undefined) return true;
  if (values) return values.steps.some((step) => step.value === value);
  return drag?.target === 'knob' && isWithin(value, drag.min, drag.max);
}

function allowsTiming(script: BeatScript, pick: ReaderPick): boolean {
  const { fault, drag, axisMs = latestMs } = script;
  if (!pick.timing) return true;
  if (!fault) return false;
  const { fromMs, forMs } = pick.timing;
  const longestMs = drag?.target === 'length' ? drag.max : fault.timing.forMs;
  if (script.switch) return isWithin(fromMs, 0, axisMs) && isWithin(forMs, 0, longestMs);
  if (!drag || drag.target === 'knob') return false;
  const fixed = drag.target === 'length' ? 'fromMs' : 'forMs';
  return pick.timing[fixed] === fault.timing[fixed] && isWithin(draggedValue(script, pick)!, drag.min, drag.max);
}
