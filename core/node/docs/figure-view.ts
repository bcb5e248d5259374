import { clockIn } from '../../language/parse/clock.ts';
import type { Theme } from '../../frame/figure/paint.ts';
import { timeIn } from '../../trace/time-in.ts';
import { staticView, type ResolvedRun, type StaticView, type ViewRequest } from '../views/index.ts';
import { readView } from '../views/static-view.ts';
import { UsageError } from '../wire/usage-error.ts';
import { SettingError, type FenceSpec } from './figure-spec.ts';

/** @param run undefined for a machine alone. @returns the view that the settings choose. @throws {SettingError} */
export function figureView({ settings }: FenceSpec, run: ResolvedRun | undefined, theme?: Theme): StaticView {
  const { view, machine, at, beat } = settings;
  if (at && beat) throw new SettingError(beat.line, 'set "at" or "beat", not both');
  if (at && timeIn(at.value) === undefined && !clockIn(at.value))
    throw new SettingError(at.line, `"at" takes a time, such as 12s, not "${at.value}"`);
  const request: ViewRequest = { view: view?.value, machine: machine?.value, theme };
  onLine(view?.line, () => readView(request));
  const whole = onLine((machine ?? view)?.line, () => staticView(run, request));
  const moment = at ?? beat;
  return moment
    ? onLine(moment.line, () => staticView(run, { ...request, at: moment.value }), at ? 'at' : 'beat')
    : whole;
}

/** @param name replaces the command line's option at the start of a message. */
export function onLine<T>(line: number | undefined, read: () => T, name = 'at'): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof UsageError ? new SettingError(line ?? 1, error.message.replace('--at', `"${name}"`)) : error;
  }
}
