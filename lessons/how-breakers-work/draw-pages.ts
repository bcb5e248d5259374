/** Above the app, two of its pages as a visitor would find them now. Only one of them needs the service. */
import type { Box } from '../../core/pictures/shapes/shape.ts';
import { divide } from '../../core/pictures/stage/paint/divide.ts';
import { drawPlainBoxes } from '../../core/pictures/stage/paint/draw-boxes.ts';
import { polar } from '../../core/pictures/stage/paint/pen.ts';
import { framesAcross } from '../../core/pictures/stage/paint/plan-across.ts';
import {
  boxesOfKind,
  centreOf,
  clamp,
  frameOf,
  inset,
  isAlive,
  middleOf,
  type Scene,
  type StoryDrawing,
} from '../../core/pictures/stage/paint/scene.ts';
import type { CardBox, Stage } from '../../core/pictures/stage/stage.ts';
import { type Instant, valueAt } from '../../core/pictures/stage/track.ts';

const pages = { home: 'Home page', reviews: 'Reviews page' };
type Page = keyof typeof pages;
/** `stuck`: it waits for a thread. `waiting`: it has one, and waits for the service. */
type PageState = 'loaded' | 'stuck' | 'waiting' | 'sorry';

const spoken: Record<PageState, string> = {
  loaded: 'loads',
  stuck: 'doesn’t load, for lack of a thread',
  waiting: 'waits for the service',
  sorry: 'says sorry',
};
/** A healthy call takes 2 s. */
const overdueMs = 2200;

export function pagesDrawing(stage: Stage): StoryDrawing {
  const app = boxesOfKind(stage, 'card')[0]!;
  return {
    frames(room, head) {
      const height = clamp(room.height * 0.29, 52, 130);
      const below = height + clamp(room.height * 0.07, 12, 30);
      const [home, reviews] = divide({ ...room, height }, [1, 1], room.width * 0.04);
      const frames = framesAcross(stage, { ...room, y: room.y + below, height: room.height - below }, head);
      return frames.set('home', home!).set('reviews', reviews!);
    },
    draw(scene, drawBoxes) {
      const states = pagesAt(app, scene.now);
      const { x, y, width } = frameOf(scene, app.id);
      for (const [index, page] of (['home', 'reviews'] as const).entries()) {
        const frame = frameOf(scene, page);
        const [bottom, toX] = [frame.y + frame.height, x + width * (index === 0 ? 0.5 : 0.85)];
        const [fromX, level] = [index === 0 ? toX : middleOf(frame), (bottom + y) / 2];
        scene.pen.line('wire round', [fromX, bottom], [fromX, level], [toX, level], [toX, y]);
        drawPage(scene, page, states[page], frame);
      }
      drawPlainBoxes(scene, drawBoxes);
    },
    facts(box, now, usual) {
      if (box !== app) return undefined;
      const { home, reviews } = pagesAt(app, now);
      return [...usual(), `the home page ${spoken[home]}`, `the reviews page ${spoken[reviews]}`];
    },
  };
}

/** The home page needs a thread for only a moment, so it adds no load. But it has to queue for one like any other request. */
function pagesAt({ status, parts }: CardBox, now: Instant): Record<Page, PageState> {
  const lastCall = valueAt(status, now);
  if (lastCall?.isAiling) return { home: 'stuck', reviews: 'stuck' };
  const isRefusing = parts.some((part) => part.is === 'breaker' && valueAt(part.state, now)?.position !== 'closed');
  const isOverdue = parts.some(
    (part) =>
      part.is === 'threads' && part.jobs.some((job) => isAlive(job, now) && now.atMs - job.from.atMs > overdueMs),
  );
  const hasFailed = lastCall?.tone === 'done' && lastCall.short !== undefined;
  return { home: 'loaded', reviews: isRefusing ? 'sorry' : isOverdue ? 'waiting' : hasFailed ? 'sorry' : 'loaded' };
}

function drawPage(scene: Scene, page: Page, shown: PageState, frame: Box): void {
  const { pen, plan } = scene;
  const bar = 24;
  const body = inset({ ...frame, y: frame.y + bar, height: frame.height - bar }, 10, frame.height > 80 ? 10 : 4);
  pen.rect(shown === 'stuck' ? 'ground harm' : 'paper', inset(frame, 0.75), 8);
  pen.line('hair', [frame.x + 1, frame.y + bar], [frame.x + frame.width - 1, frame.y + bar]);
  pen.text('strong ink', [frame.x + 10, frame.y + bar / 2 + 1], pages[page], plan.sizes.text + 1, 'start');
  if (shown === 'loaded') {
    pen.tick('line round medium holds', [frame.x + frame.width - 17, frame.y + bar / 2 + 1], 6);
    (page === 'home' ? drawGoods : drawReviews)(scene, body);
  } else if (shown === 'sorry') pen.text('ink', centreOf(body), 'Sorry, no reviews', 15);
  else drawSpinner(scene, body, shown === 'stuck' ? 'harm' : 'waits', shown === 'stuck' ? 'Won’t load' : 'Loading…');
}

function drawGoods({ pen }: Scene, body: Box): void {
  for (const tile of divide(body, [1, 1, 1], 8)) {
    const caption = tile.height > 40 ? 12 : 0;
    pen.rect('under holds', { ...tile, height: tile.height - caption }, 4);
    if (caption > 0)
      pen.rect('trough', { ...tile, y: tile.y + tile.height - 6, width: tile.width * 0.7, height: 6 }, 3);
  }
}

function drawReviews({ pen }: Scene, body: Box): void {
  const rows = Math.max(1, Math.floor(body.height / 22));
  for (let row = 0; row < rows; row++) {
    const y = body.y + ((row + 0.5) * body.height) / rows;
    for (let star = 0; star < 5; star++) {
      const corner = (_: unknown, at: number) => polar([body.x + 7 + star * 14, y], at % 2 ? 3 : 7, at / 10);
      pen.polygon(star < 5 - (row % 3) ? 'fill holds' : 'trough', ...Array.from({ length: 10 }, corner));
    }
    pen.bar('trough', body.x + 78, y - 3, (body.width - 78) * (row % 2 ? 0.7 : 1), 6);
  }
}

function drawSpinner({ pen, now }: Scene, body: Box, tone: string, words: string): void {
  const radius = Math.min(22, body.height / 2 - 2);
  const [x, y] = centreOf(body);
  const centre = [x - 48, y] as const;
  const spokes = 8;
  const lead = Math.floor(now.atMs / 125);
  for (let spoke = 0; spoke < spokes; spoke++) {
    const look = `line round medium ${tone} o${Math.max(1, 5 - ((lead + spokes - spoke) % spokes))}`;
    pen.line(look, polar(centre, radius * 0.5, spoke / spokes), polar(centre, radius, spoke / spokes));
  }
  pen.text(`strong ${tone}`, [centre[0] + radius + 10, y], words, 17, 'start');
}
