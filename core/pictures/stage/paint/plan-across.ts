/** Lays a stage out in columns, from left to right: the shared resources, the clients, and the services that the clients call. */
import { sum } from '../../../collections/sum.ts';
import type { Box } from '../../shapes/shape.ts';
import { stack } from './divide.ts';
import { phoneWidth } from './phone.ts';
import type { Stage, StageBox, StagePart } from '../stage.ts';

/** Clients share one column, unless they form a chain in which each calls the next. A panel that calls ZooKeeper counts as a client. */
export function columnsOf({ boxes, wires }: Stage): StageBox[][] {
  const isClient = ({ id, kind }: StageBox) =>
    kind === 'panel' && wires.some(({ between }) => between[0] === id && between[1] === 'zookeeper');
  const [resources = [], clients = [], services = []] = ['resource', 'client', 'service'].map((tier) =>
    boxes
      .filter((box) => (isClient(box) ? 'client' : box.tier) === tier)
      .sort((a, b) => Number(isClient(a)) - Number(isClient(b))),
  );
  const isChain = clients
    .slice(1)
    .every(({ id }, i) => wires.some(({ between }) => between[0] === clients[i]!.id && between[1] === id));
  return [resources, ...(isChain ? clients.map((box) => [box]) : [clients]), services].filter(
    (column) => column.length > 0,
  );
}

/** Whether every wire would join neighbouring columns, and no column would be overfull. */
export function suitsAcross(stage: Stage): boolean {
  const columns = columnsOf(stage);
  const placeOf = (id: string) => columns.findIndex((column) => column.some((box) => box.id === id));
  /** How many boxes fit in a column that contains this box. */
  const columnCapacity = (box: StageBox) => {
    if (box.kind === 'panel' && box.parts[0]?.is === 'countdown') return 4;
    if (box.kind === 'zookeeper')
      return box.servers.length > 0 ? 0 : stage.boxes.some(({ kind }) => kind === 'crowd') ? 2 : 1;
    return box.kind === 'card' && partsInBox(stage, box).length === 0 ? 4 : 2;
  };
  return (
    !(stage.isRecorded && stage.boxes.length > 2) &&
    stage.wires.length > 0 &&
    stage.wires.every(({ between }) => Math.abs(placeOf(between[0]) - placeOf(between[1])) === 1) &&
    columns.every((column) => column.every((box) => column.length <= columnCapacity(box)))
  );
}

/** If a stage has only a client and a service, the client's breaker is drawn as a switch in the wire between them. */
export function partInWire({ boxes }: Stage, box: StageBox): StagePart | undefined {
  const isAlone = boxes.length === 2 && boxes.some(({ tier }) => tier === 'service');
  return isAlone && box.kind === 'card' ? box.parts.find(({ is }) => is === 'breaker') : undefined;
}

/** @returns the parts that need room inside a card. When the stage is laid out in rows, heartbeats need none. */
export function partsInBox(stage: Stage, box: StageBox, isAcross = true): StagePart[] {
  const inWire = isAcross ? partInWire(stage, box) : undefined;
  return box.kind === 'card'
    ? box.parts.filter((part) => (isAcross || part.is !== 'heartbeats') && part !== inWire)
    : [];
}

/** Whether a story draws all the timers of a call. A stage with a crowd has room only for the call's stopwatch. */
export function hasTimers({ boxes, isStory }: Pick<Stage, 'boxes' | 'isStory'>): boolean {
  const isTimed = boxes.some((box) => box.kind === 'card' && box.parts[0]?.is === 'stopwatch');
  return isStory === true && isTimed && boxes.every(({ kind }) => kind !== 'crowd');
}

/** @returns the height in pixels of the band under the columns, which shows the timers of a call or a breaker's window of calls. */
export function windowHeight({ boxes, isStory }: Stage, width: number): number {
  if (hasTimers({ boxes, isStory })) return width < phoneWidth ? 112 : 152;
  const hasWindow = boxes.some((box) => box.kind === 'card' && box.parts.some((part) => 'window' in part));
  return hasWindow ? (width < phoneWidth ? 66 : 80) : 0;
}

/** The wires of a chain are too short for the labels of messages, so bands of this height above and under the boxes hold them. */
const labelBand = 30;
/** A card without parts is never taller than this. */
const tallestBareCard = 92;

/** @param head the height of ZooKeeper's heading, which has to stay clear of the rows of its clients. */
export function framesAcross(stage: Stage, room: Box, head: number): Map<string, Box> {
  const columns = columnsOf(stage);
  const isNarrow = room.width < phoneWidth;
  const widths = columns.map(([first]) => room.width * shareOf(stage, first!, columns.length, isNarrow));
  const wire = (room.width - sum(widths)) / Math.max(1, columns.length - 1);
  const band = columns.length > 3 && !stage.clock ? labelBand : 0;
  const hasZooKeeper = stage.boxes.some(({ kind }) => kind === 'zookeeper');
  const frames = new Map<string, Box>();
  // Of the two gaps between three columns, the one with more labels is wider: usually the service's, but the resource's in a story about writes.
  const wireWeights = isAboutWrites(stage) ? [1.18, 0.82, 0] : [0.82, 1.18, 0];
  let x = 0;
  for (const [index, boxes] of columns.entries()) {
    const areCards = boxes.length > 1 && boxes[0]!.kind === 'card';
    const top = areCards && hasZooKeeper ? head - 4 : band;
    const column = {
      x: stage.isMirrored ? room.width - x - widths[index]! : x,
      y: room.y + top,
      width: widths[index]!,
      height: room.height - top - band - windowHeight(stage, room.width),
    };
    const areBare = areCards && boxes.every((box) => box.kind === 'card' && partsInBox(stage, box).length === 0);
    for (const [place, row] of stack(column, boxes.map(heightWeight), isNarrow ? 4 : 8).entries()) {
      const height = areBare ? Math.min(tallestBareCard, row.height) : row.height;
      frames.set(boxes[place]!.id, { ...row, y: row.y + (row.height - height) / 2, height });
    }
    x += column.width + wire * (columns.length === 3 ? wireWeights[index]! : 1);
  }
  return frames;
}

/** @returns how tall a box is, relative to a plain box in the same column. */
function heightWeight(box: StageBox): number {
  if (box.kind === 'card' && box.parts[0]?.is === 'countdown' && box.listing.lines.length > 0) return 1.7;
  if (box.kind === 'card' && box.parts[0]?.is === 'stopwatch') return 2;
  if (box.kind === 'crowd') return 2.8;
  return box.kind === 'panel' && box.parts.some(({ is }) => is === 'slots') ? 1.9 : 1;
}

/** A column's share of the width, by its tier. The wires get the rest. */
type TierShares = Record<StageBox['tier'], number>;

interface ColumnShares {
  wide: TierShares;
  /** On a phone, if they differ. */
  narrow?: TierShares;
}

const hasRounds = (box: StageBox): boolean => box.kind === 'panel' && box.parts[0]?.is === 'rounds';
const hasCache = (box: StageBox): boolean => box.kind === 'card' && box.parts[0]?.is === 'cache';
const hasQueue = (box: StageBox): boolean => box.kind === 'panel' && box.parts.some((part) => 'queue' in part);
const hasHerd = (box: StageBox): boolean => box.kind === 'zookeeper' && box.pool?.herd !== undefined;
const hasPage = (box: StageBox): boolean => box.kind === 'panel' && box.parts.some(({ is }) => is === 'page');
const isAboutWrites = ({ isMirrored, boxes }: Stage): boolean => isMirrored === true && boxes.some(hasPage);
const hasNamedPages = (box: StageBox): boolean =>
  box.kind === 'panel' && box.parts.some((part) => part.is === 'page' && part.name !== undefined);

/** For a stage that draws the timers of a call. */
const timerShares: ColumnShares = {
  wide: { resource: 0.2, client: 0.3, service: 0.16 },
  narrow: { resource: 0.24, client: 0.34, service: 0.24 },
};

const plainShares: ColumnShares = {
  wide: { resource: 0.19, client: 0.22, service: 0.26 },
  narrow: { resource: 0.21, client: 0.3, service: 0.26 },
};

/** Stages of three columns in which something needs more room than `plainShares` gives it. The first row that suits is used. */
const specialShares: (ColumnShares & { suits: (stage: Stage) => boolean })[] = [
  { suits: ({ boxes }) => boxes.some(hasRounds), wide: { resource: 0.21, client: 0.23, service: 0.42 } },
  { suits: hasTimers, ...timerShares },
  {
    suits: isAboutWrites,
    wide: { resource: 0.25, client: 0.26, service: 0.28 },
    narrow: { resource: 0.31, client: 0.3, service: 0.27 },
  },
  {
    suits: ({ boxes }) => boxes.some(hasCache),
    wide: { resource: 0.17, client: 0.27, service: 0.28 },
    narrow: { resource: 0.22, client: 0.3, service: 0.28 },
  },
  {
    suits: ({ boxes, clock }) => clock !== undefined && boxes.some(hasQueue),
    wide: { resource: 0.17, client: 0.21, service: 0.36 },
    narrow: { resource: 0.24, client: 0.22, service: 0.38 },
  },
  {
    suits: ({ boxes }) => boxes.some(hasNamedPages),
    wide: plainShares.wide,
    narrow: { resource: 0.27, client: 0.3, service: 0.27 },
  },
];

/** With more than three columns, each gets an equal part of the width, and fills this much of it. */
const chainFill: TierShares = { resource: 0.55, client: 0.88, service: 0.75 };

/** @returns a column's share of the width. */
function shareOf(stage: Stage, box: StageBox, columns: number, isNarrow: boolean): number {
  const shareIn = ({ wide, narrow = wide }: ColumnShares) => (isNarrow ? narrow : wide)[box.tier];
  if (columns > 3) return chainFill[box.tier] / columns;
  if (columns === 3) return shareIn(specialShares.find(({ suits }) => suits(stage)) ?? plainShares);
  if (hasTimers(stage)) return shareIn(timerShares);
  // The remaining cases have two columns. A pool of workers needs nearly the whole width.
  if (stage.boxes.some(hasHerd)) return box.tier === 'service' ? 0.4 : 0.48;
  const isWide = box.kind === 'crowd' || stage.steps.length > 0;
  return (isWide ? 0.33 : box.tier === 'client' ? 0.29 : 0.27) + (isNarrow ? 0.045 : 0);
}
