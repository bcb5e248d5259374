/** A store of one value, at which each client's write meets the others', and the parcel that is addressed from it. */

import type { Step } from '../../../../../analysis/facts/steps.ts';
import type { RivalWrite, StagePart, Status } from '../../../stage.ts';
import { stampText } from '../../../../../text/stamp.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { fieldOf, numberOf, textOf } from '../../../../../trace/fields.ts';
import { participantOf } from '../../../../../trace/participant-of.ts';
import { type Cast, type Member, membersOf } from '../../cast.ts';
import { derived, latest, openTrack, put, trackOf } from '../../open-tracks.ts';
import type { BoxRole } from '../../roles.ts';
import { judged, toneAt } from '../harmed.ts';
import { laneStatusOf, machineStatusOf } from '../states.ts';

type Ruling = Status & { note: string };

const fates = ['kept', 'dropped', 'refused'] as const;

const writerOf = ({ event }: Step): string => participantOf(textOf(event, 'from') ?? '');

export function rivalParts(feed: Feed, cast: Cast, { input, steps }: Member): StagePart[] {
  const clock = textOf(input, 'clock');
  const writers = membersOf(feed, cast).filter(({ machine }) => machine === 'clock' || machine === 'editor');
  const slots = writers.map(({ address }) => ({ by: participantOf(address), write: openTrack<RivalWrite>(feed) }));
  const ruling = openTrack<Ruling>(feed);
  const order: string[] = [];
  judged(feed, steps).forEach((step) => {
    const slot = slots.find(({ by }) => by === writerOf(step));
    const fate = fates.find((type) => type === step.effects[0]?.type);
    if (!slot || !fate) return;
    if (!order.includes(slot.by)) order.push(slot.by);
    const rival = slots.find((other) => other !== slot && latest(other.write)?.fate === 'kept')?.write;
    const held = rival && latest(rival)!;
    const write = { ...writeAt(cast, step, clock, fate), place: order.indexOf(slot.by) + 1 };
    const keepsBoth = fate === 'kept' && (fieldOf(step.effects[0], 'stored') as string[]).length > 1;
    if (held && fate === 'kept') {
      write.tone = keepsBoth ? 'waits' : 'holds';
      put(rival, step, keepsBoth ? { ...held, tone: 'waits' } : { ...held, fate: 'replaced' });
    }
    if (held) put(ruling, step, rulingOn(write, held, clock, latest(slot.write)));
    put(slot.write, step, write);
  });
  return [{ is: 'rivals', slots, ruling }];
}

function writeAt(
  cast: Cast,
  step: Step,
  clock: string | undefined,
  fate: RivalWrite['fate'],
): Omit<RivalWrite, 'place'> {
  const id = textOf(step.event, 'id') ?? '';
  const replaces = numberOf(step.event, 'replaces') ?? 0;
  const version = fate === 'kept' ? replaces + 1 : replaces;
  const text = cast.scene?.writes?.[writerOf(step)];
  return {
    ...(text === undefined ? { text: id } : { text, note: id }),
    tone: fate === 'kept' ? 'done' : toneAt(cast, step, 'waits'),
    fate,
    atMs: step.atMs,
    orderedBy: clock === undefined ? (fate === 'kept' ? 'version' : 'expects') : 'stamp',
    stamp: clock === undefined ? `v${version}` : fullStamp(cast, clock, step.event['stamp']),
    ...(clock === undefined && { expects: `v${replaces}` }),
  };
}

/** Stamps that stand side by side spell out their zeros. A vector has each writer's initial and count: `A1 B0`. */
function fullStamp(cast: Cast, clock: string, stamp: unknown): string {
  const text = stampText(clock, stamp);
  if (clock === 'hybrid') return text.includes('#') ? text : `${text} #0`;
  if (clock !== 'vector') return text;
  const nodes = Object.keys(cast.actors).filter((id) => cast.actors[id]!.machine.id === 'clock');
  return nodes.map((id) => `${cast.nameOf(id)[0]}${numberOf(fieldOf(stamp, 'vector'), id) ?? 0}`).join(' ');
}

/** @param earlier the same client's previous try. */
function rulingOn(write: RivalWrite, held: RivalWrite, clock: string | undefined, earlier?: RivalWrite): Ruling {
  const { stamp, expects, fate, tone } = write;
  if (expects !== undefined) {
    const note = earlier?.fate === 'refused' ? `${earlier.expects} was refused` : 'version check';
    return { text: `still ${expects}? ${fate === 'kept' ? 'yes' : 'no'}`, note, tone };
  }
  if (fate === 'kept' && tone === 'waits') return { text: 'conflict', note: 'neither is later', tone };
  if (stamp === held.stamp) return { text: `${stamp} = ${stamp}`, note: 'a tie', tone };
  const text = `${stamp} ${fate === 'kept' ? '>' : '<'} ${held.stamp}`;
  const isSameTime = clock === 'hybrid' && stamp.split('#')[0] === held.stamp.split('#')[0];
  return { text, note: isSameTime ? 'the count decides' : 'higher stamp wins', tone };
}

/** A parcel has its address on it once it has left, if the scene says what the writes stand for. */
export function shipmentParts(feed: Feed, cast: Cast, member: Member, role: BoxRole): StagePart[] {
  const addresses = new Map<unknown, string | undefined>();
  feed.steps(textOf(member.input, 'store') ?? '').forEach((step) => {
    addresses.set(step.event['id'], cast.scene?.writes?.[writerOf(step)]);
  });
  const label = trackOf(feed, member.steps, ({ to, event }) => {
    const text = to === 'shipped' ? addresses.get(event['id']) : undefined;
    return text === undefined ? undefined : { text, short: text, note: textOf(event, 'id') };
  });
  const state = laneStatusOf(feed, cast, role, member, machineStatusOf(feed, cast, member));
  const value = derived(feed, [state, label], () => latest(state) && { ...latest(state)!, ...latest(label) });
  return [{ is: 'value', on: 'parcel', value }];
}
