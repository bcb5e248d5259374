/** The columns of a sequence diagram: their order, and the settings under their names. */
import { expiriesOf, sessionsOf } from '../../../analysis/facts/sessions.ts';
import { stepsOn } from '../../../analysis/facts/steps.ts';
import { checksTokens, writesOf } from '../../../analysis/facts/writes.ts';
import type { Sequence } from '../sequence.ts';
import type { StageBox } from '../../stage/stage.ts';
import { formatDuration } from '../../../text/duration.ts';
import { numberOf } from '../../../trace/fields.ts';
import type { SequenceSource } from './entry.ts';
import { contendersOf } from './locks.ts';
import { workOf } from './work.ts';

export function columnsFor(source: SequenceSource, written?: (column: string) => string[]): Sequence['columns'] {
  return inOrder(source).map((box) => {
    const settings = [...new Set([...settingsOf(source, box), ...(written?.(box.id) ?? [])])];
    return { id: box.id, name: box.name, ...(settings.length > 0 && { settings: settings.join(', ') }) };
  });
}

/** Calls go from left to right. A lock service, or else a store, stands among its clients, so that few arrows cross another lifeline. */
function inOrder(source: SequenceSource): StageBox[] {
  const { cast } = source;
  const { boxes, wires } = source.stage;
  const depths = new Map(boxes.map(({ id }) => [id, 0]));
  // No chain of calls is longer than the number of boxes.
  for (let round = 0; round < boxes.length; round++)
    for (const [caller, callee] of wires.map(({ between }) => between))
      depths.set(callee, Math.max(depths.get(callee)!, depths.get(caller)! + 1));
  const ordered = boxes.toSorted((a, b) => depths.get(a.id)! - depths.get(b.id)!);
  const callersOf = ({ id }: StageBox): StageBox[] =>
    ordered.filter((box) => wires.some(({ between }) => between[0] === box.id && between[1] === id));
  const grantors = [...cast.boxesWith('lockService'), ...cast.boxesWith('leaseGrantor')];
  const isGrantor = (box: StageBox): boolean => box.kind === 'zookeeper' || grantors.includes(box);
  const isShared = (box: StageBox): boolean => callersOf(box).length > 1;
  const hasLock = contendersOf(source).length > 0;
  const stores = cast.boxesWith('resource');
  const [shared, another] = ordered.filter(
    (box) => (hasLock || stores.size === 0 ? isGrantor(box) : stores.has(box)) && isShared(box),
  );
  if (!shared || another) return ordered;
  const callers = callersOf(shared);
  const others = ordered.filter((box) => box !== shared);
  return others.toSpliced(others.indexOf(callers[Math.floor(callers.length / 2)]!), 0, shared);
}

/** Only those that decide something in this run. */
function settingsOf(source: SequenceSource, box: StageBox): string[] {
  const { run, cast, tries } = source;
  const { trace } = run;
  const own = [...tries].filter(([{ from }]) => cast.boxOf(from) === box);
  const limit = own.find(([, { number = 1 }]) => number > 1)?.[1].limit;
  const timeouts = new Set(
    own.flatMap(([{ sent }, { timeout }]) => (timeout ? formatDuration(timeout.atMs - sent.atMs) : [])),
  );
  const [workMs, otherWork] = new Set(workOf(source).flatMap(({ column, forMs }) => (column === box.id ? forMs : [])));
  const speed = stepsOn(trace, 'slow').find(({ actor, atMs }) => atMs === 0 && cast.boxOf(actor) === box);
  const expiry = box.kind === 'zookeeper' && expiriesOf(trace)[0];
  const store = cast.addressesOf('resource').find((address) => cast.boxOf(address) === box);
  const isContested =
    store !== undefined && writesOf(trace, store).some((write) => !write.isAccepted || write.lateAfter);
  return [
    limit !== undefined && `${limit} tries`,
    timeouts.size === 1 && !trace.header.ownCode?.onDemand && `${[...timeouts][0]} timeout`,
    workMs !== undefined && otherWork === undefined && `works ${formatDuration(workMs)}`,
    speed && `takes ${formatDuration(numberOf(speed.event, 'serviceMs') ?? 0)}`,
    expiry && `${formatDuration(sessionsOf(trace).leaseMs.get(expiry.who) ?? 0)} session timeout`,
    isContested && (checksTokens(trace, store) ? 'checks tokens' : 'checks no lock'),
  ].filter((setting) => typeof setting === 'string');
}
