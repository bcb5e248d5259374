import { shortName } from '../../../text/short-name.ts';
import type { Tone } from '../../timeline/timeline.ts';
import { type Box, px, textWidth } from '../../shapes/shape.ts';
import { area, type Canvas, placeText, type Point, rect, type TextAnchor } from '../../shapes/canvas.ts';
import type { Pen } from './pen.ts';
import type { PlannedListing } from './listings/plan-code.ts';
import type { StageMoment } from './playback.ts';
import type { Sizes, StageSize } from './sizes.ts';
import type { Lifetime, Stage, StageBox, StageMessage, StageWire, Status, ZooKeeperBox } from '../stage.ts';
import { hasHappened, indexAt, type Instant } from '../track.ts';

/** Where the boxes go. It depends on the run and the size, never on the position, so no box moves while stepping. */
export interface StagePlan extends StageSize {
  frames: ReadonlyMap<string, Box>;
  /** The tiers are columns, not rows. */
  isAcross: boolean;
  /** Smaller type and less padding. */
  isTight: boolean;
  sizes: Sizes;
  /** From the middle of a wire to each of its two lanes. In rows, a wire has one lane, and this is 0. */
  lane: number;
  /** The size of a travelling call. */
  dotRadius: number;
  listings: PlannedListing[];
  showsCode: boolean;
  /** The room that is left free for the statechart. */
  chart?: Box;
  /** Where the chart doesn't fit beside the code, it takes the place of both cards and code. */
  hidesCards: boolean;
  /** The stage's drawing, unless this size calls for plain boxes. */
  drawing?: StoryDrawing | undefined;
}

/** A picture of the stage under construction. */
export interface Scene extends Canvas, StageMoment {
  stage: Stage;
  plan: StagePlan;
  pen: Pen;
  /** Where calls start and answers end, by the call's id, its first part, or the caller. Parts add theirs as they are drawn. */
  seats: Map<string, Point>;
  /** Where answers start, by the call's id. */
  slots: Map<string, Point>;
  /** Where calls enter the panel that is being drawn. */
  door: Point;
  /** A corner of the znode that holds the lock, if that is drawn. */
  lockSeat?: Point;
  /** The card whose code is spelled out, where there isn't room or attention for all. */
  openCard: string | undefined;
  /** Where the messages are, for pressing them. */
  pills: { message: StageMessage; box: Box }[];
}

/** Draws each box, and dims those that the reader isn't meant to look at. */
export type DrawBoxes = <Own extends { id: string }>(boxes: Own[], draw: (scene: Scene, box: Own) => void) => void;

/** @param head the height of a box's heading. */
type Frames = (room: Box, head: number) => Map<string, Box>;

/** The level line along which a handle moves. */
export interface HandleTrack {
  y: number;
  xOf: (atMs: number) => number;
}

/** What a drawing leaves out is done as on a plain stage. */
export interface StoryDrawing {
  /** When it is laid out in columns: at any width, or wherever plain columns would be wide enough. By default its wires must suit columns too. */
  columns?: 'always' | 'ifWide';
  frames: Frames;
  /** Without this, a stage in rows is drawn as plain boxes. */
  framesInRows?: Frames;
  draw?: (scene: Scene, drawBoxes: DrawBoxes) => void;
  /** Draws the messages, on top of everything. It is null if `draw` has drawn them. */
  drawTraffic?: ((scene: Scene) => void) | null;
  /** Draws the inside of ZooKeeper's box, under its heading. */
  drawInZooKeeper?: (scene: Scene, zookeeper: ZooKeeperBox) => void;
  /** Whether the messages on a wire travel without their labels. */
  hidesLabels?: (scene: Scene, wire: StageWire) => boolean;
  /** What to outline when a sentence points at a box, in place of its frame. */
  spotlightOf?: (scene: Scene, box: string) => Box | undefined;
  /** Where a handle stands that sets a time of the run, if the drawing has a time axis. */
  handleTrackOf?: (scene: Scene) => HandleTrack | undefined;
  /** Whether the real holder's padlock is left out. */
  hidesLock?: (now: Instant) => boolean;
  /** It says which messages were lost, so their crosses have no label and don't linger. */
  showsLosses?: boolean;
  /** What a screen reader hears about a box, or undefined for its `usual` words. */
  facts?: (box: StageBox, now: Instant, usual: () => (string | undefined)[]) => (string | undefined)[] | undefined;
}

/** The default export of a drawing's `paint.ts`. Without a type argument, it is any drawing's painter. */
export type DrawingPainter<Data = never> = (stage: Stage, data: Data) => StoryDrawing;

export function frameOf({ plan }: Pick<Scene, 'plan'>, id: string): Box {
  return plan.frames.get(id)!;
}

export function boxesOfKind<Kind extends StageBox['kind']>(
  { boxes }: Stage,
  kind: Kind,
): (StageBox & { kind: Kind })[] {
  return boxes.filter((box): box is StageBox & { kind: Kind } => box.kind === kind);
}

export function isAlive({ from, to }: Lifetime, now: Instant): boolean {
  return !hasHappened(to, now) && hasHappened(from, now);
}

/** Whether it is alive, or has ended so recently that it is still drawn. */
export function isShown({ from, to }: Lifetime, { now, since }: Scene): boolean {
  return hasHappened(from, now) && !hasHappened(to, since);
}

export function middleOf({ x, width }: Box): number {
  return x + width / 2;
}

export function centreOf(box: Box): Point {
  return [middleOf(box), box.y + box.height / 2];
}

export function inset({ x, y, width, height }: Box, across: number, down = across): Box {
  return { x: x + across, y: y + down, width: width - 2 * across, height: height - 2 * down };
}

export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

/** @returns the baseline that centres a text on `y`. */
export function baseline(y: number, size: number): number {
  return y + size * 0.34;
}

/** @returns the first text that fits, or else the last one cut short, but never within a number. */
export function fitting(texts: readonly (string | undefined)[], width: number, size: number, isBold = false): string {
  const given = texts.filter((text) => text !== undefined);
  let text = given.find((candidate) => textWidth(candidate, size, isBold) <= width);
  if (text !== undefined) return text;
  text = given.at(-1) ?? '';
  while (text !== '' && textWidth(`${text}…`, size, isBold) > width)
    text = text.replace(/(\d[\d.,]*|.)$/su, '').trimEnd();
  return text.length < 2 ? '' : `${text}…`;
}

interface Lettering {
  look: string;
  size: number;
  /** The most room that it may take. */
  width: number;
}

/** The site's face is narrower than `textWidth` assumes, so a text that seems this much too wide can be squeezed in unnoticed. */
const slack = 1.15;

/** Whether `writeFitting` would write the text whole. */
export function fitsIn(text: string, width: number, size: number, isBold = false): boolean {
  return textWidth(text, size, isBold) <= width * slack;
}

/** Writes a text at exactly the given width. */
export function writeStretched(canvas: Canvas, text: string, spot: TextAnchor, { look, size, width }: Lettering): void {
  const [x, y, anchor = 'start'] = spot;
  if (text !== '') canvas.shapes.push({ is: 'text', look, x: px(x), y: px(y), size, text, anchor, width: px(width) });
}

/** Cutting off the end of `worker-eu-1` would leave only what it shares with `worker-eu-2`. */
function withShortName(text: string | undefined, { boxes }: Stage): string | undefined {
  const names = boxes.map(({ name }) => name).sort((a, b) => b.length - a.length);
  const name = names.find((own) => text?.startsWith(own));
  const hasTwin = name && names.some((other) => other !== name && other.startsWith(name.slice(0, 5)));
  return hasTwin ? shortName(name, names) + text!.slice(name.length) : undefined;
}

/** Writes the first text that fits. @returns its width. */
export function writeFitting(
  canvas: Canvas & { stage?: Stage },
  texts: readonly (string | undefined)[],
  spot: TextAnchor,
  { look, size, width }: Lettering,
): number {
  const isBold = look.includes('strong');
  const shortest = canvas.stage?.keepsNames ? withShortName(texts.findLast(Boolean), canvas.stage) : undefined;
  const text = fitting([...texts, shortest], width * slack, size, isBold);
  const estimate = textWidth(text, size, isBold);
  if (estimate > width) writeStretched(canvas, text, spot, { look, size, width });
  else if (text !== '') placeText(canvas, look, text, size, spot);
  return Math.min(estimate, width);
}

/** Writes on a filled tag, which ends, starts or is centred at `x`. @returns its width. */
export function drawTag(canvas: Canvas, text: string, tone: Tone | 'ink', spot: TextAnchor, size = 13): number {
  const [x, y, anchor = 'start'] = spot;
  const width = tagWidth(text, size);
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  const height = size + 4;
  rect(canvas, tone === 'waits' ? 'fill waits' : `solid ${tone}`, { x: left, y: y - height / 2, width, height }, 4);
  const look = tone === 'waits' ? 'strong onwaits' : 'strong onpill';
  writeStretched(canvas, text, [left + width / 2, baseline(y, size), 'middle'], { look, size, width: width - 12 });
  return width;
}

export function tagWidth(text: string, size = 13): number {
  return textWidth(text, size) + 12;
}

/** Writes a status, centred on the spot's height. A false belief goes on a tag. @returns its width. */
export function drawStatus(canvas: Canvas, status: Status, spot: TextAnchor, width: number, size: number): number {
  const { text, short, tone, isFalse, belief } = status;
  const texts = [text, belief && short && text.replace(belief, () => short), short];
  if (isFalse) return drawTag(canvas, fitting(texts, width - 12, size), tone, spot, size);
  const hasRoom = tone !== 'done' && textWidth(text, size) <= width;
  const look = tone === 'holds' || tone === 'harm' || hasRoom ? `strong ${tone}` : tone;
  return writeFitting(canvas, texts, [spot[0], baseline(spot[1], size), spot[2]], { look, size, width });
}

export function dot(canvas: Canvas, look: string, [x, y]: Point, radius: number): void {
  rect(canvas, look, { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius }, radius);
}

/** An arrowhead that ends at `tip` and points away from `from`. */
export function arrowhead(canvas: Canvas, look: string, [fromX, fromY]: Point, [x, y]: Point, size: number): void {
  const length = Math.sqrt((x - fromX) * (x - fromX) + (y - fromY) * (y - fromY)) || 1;
  const [dx, dy] = [(size * (x - fromX)) / length, (size * (y - fromY)) / length];
  area(canvas, look, [x, y], [x - dx - dy * 0.6, y - dy + dx * 0.6], [x - dx + dy * 0.6, y - dy - dx * 0.6]);
}

export function curve(canvas: Canvas, look: string, ...points: readonly [Point, Point, Point]): void {
  const [from, control, to] = points.map(([x, y]) => `${px(x)} ${px(y)}`);
  canvas.shapes.push({ is: 'path', look, d: `M${from}Q${control} ${to}` });
}

/** A bar that is filled to a share of its width. */
export function drawMeter(canvas: Canvas, tone: Tone, box: Box, share: number): void {
  rect(canvas, 'trough', box, box.height / 2);
  rect(canvas, `fill ${tone}`, { ...box, width: box.width * clamp(share, 0, 1) }, box.height / 2);
}

/** Whether a card has started a session after `since`, and by `now`. */
export function hasNewSession({ sessions }: ZooKeeperBox, card: string, since: Instant, now: Instant): boolean {
  return sessions.some(({ owner, from }) => owner === card && hasHappened(from, now) && !hasHappened(from, since));
}

export function conditionOf({ stage }: Scene, id: string): StageBox['condition'] {
  return stage.boxes.find((box) => box.id === id)?.condition ?? [];
}

/** @returns since when a box has been frozen, hung or dead; undefined while it runs. */
export function stoppedMsOf(scene: Scene, id: string): number | undefined {
  const condition = conditionOf(scene, id);
  const [sinceMs, , value] = condition[indexAt(condition, scene.now)] ?? [];
  return value ? sinceMs : undefined;
}
