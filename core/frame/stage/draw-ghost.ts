/** What another run shows at the same instant, on a dashed tag at the edge of the box where it differs. */
import { formatCount } from '../../text/count.ts';
import { type Box, touch } from '../figure/shape.ts';
import { textBox } from '../figure/sheet.ts';
import { centreOf, clamp, frameOf, type Scene, tagWidth } from './scene.ts';
import type { Stage, StageBox, StagePart, Status } from './stage.ts';
import { type Instant, instantAt, type Track, valueAt } from './track.ts';

const [mostTags, tagHeight] = [2, 19];

/** @returns what is worth comparing in a part. */
function readingsOf(part: StagePart, now: Instant): Status[] {
  if (part.is === 'count') return part.tone === 'calls' ? [] : countOf(part.count, part, now);
  if (part.is === 'bills') {
    const { length } = part.bills.filter(({ atMs, isSecond, isDropped }) => isSecond && !isDropped && atMs <= now.atMs);
    return length > 0 ? [{ text: `${length} billed twice`, tone: 'harm' }] : [];
  }
  if (part.is === 'breaker') return countOf(part.refused, { label: 'refused', tone: 'waits' }, now);
  if (part.is === 'page')
    return [valueAt(part.value, now) ?? []].flat().map((page) => ({ ...page, short: 'late write' }));
  if (part.is === 'value' || part.is === 'stock' || part.is === 'price') return [valueAt(part.value, now) ?? []].flat();
  if (part.is === 'entries') return part.entries.flatMap(({ status }) => valueAt(status, now) ?? []).filter(isHarm);
  const queue = part.is === 'queue' && !part.tone ? part : 'queue' in part ? part.queue : undefined;
  return queue ? countOf(queue.length, { label: 'queued', tone: 'waits' }, now) : [];
}

function countOf(
  count: Track<number>,
  { label, tone }: { label: string; tone: Status['tone'] },
  now: Instant,
): Status[] {
  const value = valueAt(count, now) ?? 0;
  return value > 0 ? [{ text: `${formatCount(value)} ${label}`, tone }] : [];
}

const isHarm = ({ tone }: Status): boolean => tone === 'harm';

function readingsIn(box: StageBox | undefined, now: Instant): Status[] {
  if (box?.kind === 'zookeeper') {
    const { length } = valueAt(box.pool?.queue ?? [], now) ?? '';
    return length > 1 ? [{ text: `${formatCount(length)} queued`, tone: 'waits' }] : [];
  }
  if (!box || box.kind === 'crowd') return [];
  const status = valueAt(box.status, now);
  return [
    ...box.parts.flatMap((part) => readingsOf(part, now)),
    ...(status && box.kind === 'panel' && isHarm(status) ? [status] : []),
  ];
}

/** @returns at most one difference for each box. Only harm and waiting matter, and harm comes first. */
export function ghostReadings(stage: Stage, ghost: Stage, atMs: number): (Status & { box: StageBox })[] {
  // The runs number their records differently.
  const now = instantAt(atMs);
  const differences = stage.boxes.flatMap((box) => {
    const own = readingsIn(box, now).map(({ text }) => text);
    const other = readingsIn(
      ghost.boxes.find(({ id }) => id === box.id),
      now,
    ).filter(({ text }) => text !== '' && !own.includes(text));
    const reading = other.find(isHarm) ?? other.find(({ tone }) => tone === 'waits');
    return reading ? [{ ...reading, box }] : [];
  });
  return differences
    .sort((a, b) => Number(isHarm(b)) - Number(isHarm(a)))
    .filter(({ text }, index, all) => all.findIndex((other) => other.text === text) === index)
    .slice(0, mostTags);
}

export function drawGhost(scene: Scene, ghost: Stage): void {
  const { stage, plan, pen, now, shapes, pills } = scene;
  const taken = shapes.flatMap((shape) =>
    shape.is === 'text' ? textBox(shape.text, shape.x, shape.y, shape.size, shape.anchor, false) : [],
  );
  taken.push(...pills.map(({ box }) => box));
  if (!plan.isAcross) taken.push(...plan.listings.map(({ frame }) => frame));
  for (const { box, text, short = text, tone } of ghostReadings(stage, ghost, now.atMs)) {
    const frame = frameOf(scene, box.id);
    const words = plan.width < 520 ? `unfixed: ${short}` : `without the fix: ${text}`;
    const free = placesAround(frame, tagWidth(words), plan.width).filter(
      (place) => place.y >= 0 && place.y + tagHeight <= plan.height && !taken.some((other) => touch(place, other)),
    );
    const tag = free.find((place) => ![...plan.frames.values()].some((other) => touch(place, other))) ?? free.at(-1);
    if (!tag) continue;
    taken.push(tag);
    pen.rect(`outlined ghostly ${tone}`, tag, 6);
    pen.text(`strong ${tone}`, centreOf(tag), words);
  }
}

/** Under the box, above it, or else on its edge. */
function placesAround(frame: Box, width: number, stageWidth: number): Box[] {
  return [frame.y + frame.height + 3, frame.y - tagHeight - 3, frame.y + frame.height - 8].flatMap((y) =>
    (frame.width > 2 * width ? [0.95, 0.05] : [0.5, 1, 0]).map((share) => {
      const x = clamp(frame.x + (frame.width - width) * share, 1, stageWidth - width - 1);
      return { x, y, width, height: tagHeight };
    }),
  );
}
