import type { PlacedDiagram } from '../../pictures/statechart/diagram.ts';
import { clockIn } from '../../authoring/language/parse/clock.ts';
import { UsageError } from '../../text/usage-error.ts';
import { timeIn } from '../../trace/time-in.ts';
import { type FenceSpec, SettingError } from './figure-spec.ts';
import { type MachineFile, machineFile } from './machine-file.ts';
import { readView, type ViewRequest } from './view-request.ts';

/** @returns the view that the settings choose, without its moment. @throws {SettingError} */
export function requestIn({ settings }: FenceSpec): ViewRequest {
  const { view, machine, at, beat } = settings;
  if (at && beat) throw new SettingError(beat.line, 'set "at" or "beat", not both');
  if (at && timeIn(at.value) === undefined && !clockIn(at.value))
    throw new SettingError(at.line, `"at" takes a time, such as 12s, not "${at.value}"`);
  const request: ViewRequest = { view: view?.value, machine: machine?.value };
  onLine(view?.line, () => readView(request));
  return request;
}

/** Shows a view without the settings' moment first, so that each mistake is reported on its own line. @throws {SettingError} */
export function figureView<View>(spec: FenceSpec, show: (request: ViewRequest) => View): View {
  const { at, beat } = spec.settings;
  const request = requestIn(spec);
  const whole = onLine(lineOfView(spec), () => show(request));
  const moment = at ?? beat;
  return moment ? onLine(moment.line, () => show({ ...request, at: moment.value }), at ? 'at' : 'beat') : whole;
}

export function lineOfView({ settings }: FenceSpec): number | undefined {
  return (settings.machine ?? settings.view)?.line;
}

/** @param isAlone the fence has no run. @returns undefined unless the fence names a file. @throws {SettingError} */
export function ownMachineOf(
  { settings }: FenceSpec,
  isAlone: boolean,
  readMachine?: (named: MachineFile) => PlacedDiagram,
): PlacedDiagram | undefined {
  const { machine, view, at } = settings;
  const named = machineFile(machine?.value);
  // In a run, a name such as `api.v2` is a participant's.
  if (!machine || !named || (!isAlone && !named.file.startsWith('.'))) return undefined;
  if (!readMachine)
    throw new SettingError(
      machine.line,
      `the element can't read ${named.file}, since it runs in a browser; use a fence, or "zootrope figure --machine FILE"`,
    );
  if (!isAlone) throw new SettingError(machine.line, 'a machine from a file has no run; give it a fence of its own');
  if (at) throw new SettingError(at.line, '"at" does not apply to a machine without a run');
  onLine(view?.line, () => readView({ view: view?.value, machine: machine.value }));
  return onLine(machine.line, () => readMachine(named));
}

function onLine<T>(line: number | undefined, read: () => T, name?: string): T {
  try {
    return read();
  } catch (error) {
    throw asSettingError(error, line, name);
  }
}

/** Gives a UsageError its line. @param name replaces the command line's option at the start of a message. */
export function asSettingError(error: unknown, line = 1, name = 'at'): unknown {
  return error instanceof UsageError ? new SettingError(line, error.message.replace('--at', `"${name}"`)) : error;
}
