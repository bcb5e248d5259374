/** A close-up is the stage of a story about one client's session. It has room for what each session owns and has asked for. */
import type { Box } from '../../shapes/shape.ts';
import { stack } from './divide.ts';
import { phoneWidth } from './phone.ts';
import type { Stage, StageBox, StageCloseUp, ZooKeeperBox } from '../stage.ts';
import { indexAt, type Instant } from '../track.ts';

export function closeUpOf({ boxes }: Stage): StageCloseUp | undefined {
  return boxes.find((box): box is ZooKeeperBox => box.kind === 'zookeeper')?.closeUp;
}

/** Until then, a close-up leaves out what only explains a cut: the chart of patience, and the other servers. */
export function hasBeenCut({ wires }: Stage, now: Instant): boolean {
  return wires.some(({ state }) => state.slice(0, indexAt(state, now) + 1).some(([, , own]) => own === 'cut'));
}

/** Shares of the stage's width. ZooKeeper gets the rest. */
const wide = { panel: 0.17, panelWire: 0.05, card: 0.22, wire: 0.15, chartCard: 0.33, chartWire: 0.19 };
const narrow = { panel: 0.19, panelWire: 0.035, card: 0.255, wire: 0.135, chartCard: 0.33, chartWire: 0.17 };

/** A card with only a price tag is no taller than this. */
const priceHeight = 224;

/** Leaves room for the tag on the lower card. */
const cardGap = 16;

const hasPrice = (box: StageBox): boolean => box.kind === 'card' && box.parts.some(({ is }) => is === 'price');
const looksUp = (box: StageBox): boolean => box.kind === 'panel' && box.parts.some(({ is }) => is === 'lookups');
const hasChart = (box: StageBox): boolean =>
  box.kind === 'card' && box.parts.some((part) => part.is === 'patience' && part.isCharted === true);

/** From left to right: what the client serves, the client, ZooKeeper, and those who look the client up there. */
export function closeUpFrames({ boxes }: Stage, room: Box): Map<string, Box> {
  const shares = room.width < phoneWidth ? narrow : wide;
  const placeOf = (box: StageBox) => (looksUp(box) ? 3 : ['resource', 'client', 'service'].indexOf(box.tier));
  const widthOf = (box: StageBox) => {
    if (box.kind === 'zookeeper') return 0;
    return box.kind === 'panel' ? shares.panel : hasChart(box) ? shares.chartCard : shares.card;
  };
  const wireAfter = (box: StageBox) => {
    if (box.kind !== 'card') return shares.panelWire;
    return hasChart(box) ? shares.chartWire : shares.wire;
  };
  const cards: StageBox[] = boxes.filter(({ tier }) => tier === 'client');
  const row = boxes.filter((box) => cards.indexOf(box) < 1).sort((a, b) => placeOf(a) - placeOf(b));
  const rest = row.reduce((left, box) => left - widthOf(box) - wireAfter(box), 1 + wireAfter(row.at(-1)!));
  const frames = new Map<string, Box>();
  let x = room.x;
  for (const box of row) {
    const width = room.width * (box.kind === 'zookeeper' ? rest : widthOf(box));
    const height = Math.min(room.height, hasPrice(box) ? priceHeight : Infinity);
    frames.set(box.id, { x, y: room.y + (room.height - height) / 2, width, height });
    x += width + room.width * wireAfter(box);
  }
  if (cards.length < 2) return frames;
  // Two processes of one client share its column.
  const cells = stack(
    frames.get(cards[0]!.id)!,
    cards.map(() => 1),
    cardGap,
  );
  for (const [index, { id }] of cards.entries()) frames.set(id, cells[index]!);
  return frames;
}
