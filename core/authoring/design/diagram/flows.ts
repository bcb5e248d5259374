/** A participant that serves several calls at once says for whom it acts. */
import { groupBy } from '../../../collections/group-by.ts';
import { columnsOf } from '../../../pictures/sequence/sequence.ts';
import type { DesignCall } from './calls.ts';
import type { DraftRow } from './draft.ts';
import type { DiagramSource } from './source.ts';

/** @param rows in their final order. A row that continues the one above it needs no words. */
export function nameFlows(source: DiagramSource, calls: readonly DesignCall[], rows: readonly DraftRow[]): void {
  const served = calls.filter(({ request }) => request.handled && !request.sent.scope?.isQuiet);
  const groups = [...groupBy(served, ({ request }) => request.due.who).values()].flatMap(overlapping);
  const names = new Map(groups.flatMap((group) => namesOf(source, group)));
  const servers = new Map(served.map(({ request }) => [request.message.call, request.due.who]));
  /** By participant, the call that its latest row belongs to. */
  const current = new Map<string | undefined, string>();
  for (const { row, points, call, isStatus } of rows) {
    if (isStatus || row.look === 'phase' || row.look === 'caption') continue;
    const { task = '' } = points[0].scope ?? {};
    // A prompt request opens its call, and so explains itself.
    const isOpening = row.look === 'request' && row.course !== 'arrives';
    const switched = (call && !isOpening ? [task, call] : [task]).find(
      (id) => names.has(id) && current.get(servers.get(id)) !== id,
    );
    const name = switched && names.get(switched);
    if (name && !row.text.includes(name) && !columnsOf(row).map(source.nameOf).includes(name))
      row.text =
        row.text.endsWith(')') && !row.text.endsWith('()')
          ? `${row.text.slice(0, -1)}, for ${name})`
          : `${row.text} (for ${name})`;
    for (const id of [task, call ?? task]) current.set(servers.get(id), id);
  }
}

function overlapping(calls: DesignCall[]): DesignCall[][] {
  const groups: DesignCall[][] = [];
  let busyUntil = -1;
  for (const call of calls.sort((a, b) => a.request.handled!.seq - b.request.handled!.seq)) {
    if (call.request.handled!.seq > busyUntil) groups.push([]);
    groups.at(-1)!.push(call);
    busyUntil = Math.max(busyUntil, call.end?.seq ?? Infinity);
  }
  return groups.filter(({ length }) => length > 1);
}

/** @returns for each call's task, the first description that tells some of the calls apart. */
function namesOf({ nameOf }: DiagramSource, group: readonly DesignCall[]): [task: string, name: string][] {
  const messages = group.map(({ request }) => request.message);
  const names = [
    group.map(({ request }) => nameOf(request.message.scope.origin ?? request.sent.who)),
    messages.map(({ scope }) => `try ${scope.attempt?.number ?? 1}`),
    messages.map(({ label }) => label),
    messages.map((_, index) => `request ${index + 1}`),
  ].find((each) => new Set(each).size > 1)!;
  return messages.map(({ call }, index) => [call, names[index]!]);
}
