/** The places at which the boxes show harm, or a belief that a step has to stop for. */
import type { StageBox, StagePart, Status } from '../../frame/stage/stage.ts';
import type { Track } from '../../frame/stage/track.ts';

export interface BoxAlert {
  seq: number;
  box: StageBox;
  /** What the box shows from then on. */
  text: string;
  isFalse: boolean;
  isHarm: boolean;
}

export function alertsOf(boxes: readonly StageBox[]): BoxAlert[] {
  return boxes.flatMap((box) => {
    const harms = statusTracks(box).flatMap((track) => turns(track, ({ tone }) => tone === 'harm'));
    const beliefs = box.kind === 'card' ? turns(box.status, isNotable) : [];
    return [
      ...harms.map((turn) => ({ ...turn, box, isHarm: true })),
      ...beliefs.map((turn) => ({ ...turn, box, isHarm: false })),
    ];
  });
}

/** Asking and waiting are told with their messages. */
function isNotable({ tone, isFalse }: Status): boolean {
  return tone === 'holds' || tone === 'doubtful' || isFalse === true;
}

/** @returns the entries at which a test becomes true. */
function turns(track: Track<Status | null>, test: (status: Status) => boolean) {
  return track.flatMap(([, seq, status], index) => {
    if (!status || !test(status)) return [];
    const before = track[index - 1]?.[2];
    const isSame = before?.tone === status.tone && (status.tone === 'harm' || before.isFalse === status.isFalse);
    return isSame ? [] : [{ seq, text: status.text, isFalse: status.isFalse === true }];
  });
}

function statusTracks(box: StageBox): Track<Status | null>[] {
  if (box.kind === 'zookeeper') return [...box.znodes, ...box.servers].map(({ status }) => status);
  if (box.kind === 'crowd')
    return box.places.map((track) =>
      track.map(([atMs, seq, { tone }]) => [atMs, seq, { text: 'one is harmed', tone }]),
    );
  return [box.status, ...box.parts.flatMap(partTracks)];
}

function partTracks(part: StagePart): Track<Status | null>[] {
  if (part.is === 'value') return [part.value];
  if (part.is === 'entries')
    return part.entries.map(({ label, status }) =>
      status.map(([atMs, seq, { text, tone }]) => [atMs, seq, { text: text || label, tone }]),
    );
  const first = part.is === 'count' ? part.count.find(([, , count]) => count > 0) : undefined;
  return first && part.is === 'count'
    ? [[[first[0], first[1], { text: `${first[2]} ${part.label}`, tone: part.tone }]]]
    : [];
}
