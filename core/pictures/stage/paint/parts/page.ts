/** What a lock protects: a page with its last writer's mark, and the highest fencing token that it has seen. */
import { type Box, textWidth, wrapLines } from '../../../shapes/shape.ts';
import { markOf } from '../pen.ts';
import { baseline, centreOf, drawTag, inset, middleOf, type Scene, writeFitting, writeStretched } from '../scene.ts';
import type { PartOf, StagePage } from '../../stage.ts';
import { indexAt, type Instant, valueAt } from '../../track.ts';
import type { NameLookup, PartKind } from './kind.ts';

type PagePart = PartOf<'page'>;

/** A lower room has everything in one row. */
const lowestPage = 54;
const fold = 12;
/** A taller room also shows the page that the last write has replaced. */
const lowestPair = 150;
/** A lower page has one line, without its note. */
const lowestNoted = 90;
const largest = { width: 150, height: 340 };
const pageShare = 0.55;

export const pagePart: PartKind<PartOf<'page'>> = {
  draw: drawStoredPage,
  describe: describePage,
  room: () => ({ weight: 3 }),
};

function drawStoredPage(scene: Scene, part: PagePart, body: Box): void {
  const room = inset(body, 0, Math.max(0, body.height - largest.height) / 2);
  const index = indexAt(part.value, scene.now);
  const [, , page] = part.value[index]!;
  if (room.height < lowestPage || (part.name && room.height < 130)) return drawSlip(scene, part, page, room);
  const height = pageHeight(part, room);
  const paper = inset({ ...room, height }, Math.max(0, room.width - largest.width) / 2, 0);
  const under = { ...paper, y: room.y + height, height: room.height - height };
  const before = part.value[index - 1]?.[2];
  const isLost = page.tone === 'harm';
  if (room.height > lowestPair && before?.by && before.by !== page.by && (isLost || !part.fence))
    drawReplaced(scene, before, isLost, { ...under, y: under.y + 14, height: under.height - 17 });
  else drawFence(scene, part, inset(under, 0, Math.max(0, under.height - 90) / 2));
  drawPaper(scene, page, paper);
  drawContent(scene, page, paper);
}

export function pageHeight({ fence }: PagePart, { height }: Box): number {
  if (height > lowestPair) return height * pageShare;
  if (!fence) return height;
  return height - (height > 110 ? 42 : 22);
}

export function drawPaper({ pen }: Scene, { tone }: Pick<StagePage, 'tone'>, { x, y, width, height }: Box): void {
  const [right, bottom, corner] = [x + width, y + height, Math.min(fold, height / 4, width / 10)];
  const look = tone === 'done' ? 'paper round' : `ground ${tone} round`;
  pen.layer();
  pen.polygon(look, [x, y], [right - corner, y], [right, y + corner], [right, bottom], [x, bottom]);
  pen.layer();
  pen.polygon(look, [right - corner, y], [right - corner, y + corner], [right, y + corner]);
}

const inkOf = ({ tone }: StagePage): string => (tone === 'harm' ? 'harm' : 'ink');

function drawContent(scene: Scene, page: StagePage, paper: Box): void {
  const { pen, stage } = scene;
  const { by, text, short, note } = page;
  const [x, width, ink] = [middleOf(paper), paper.width * 0.91, inkOf(page)];
  if (by === undefined) return pen.text('', centreOf(paper), text);
  const radius = Math.max(8, Math.min(22, paper.height / 6, paper.width / 4));
  if (note === undefined && text.length <= 4) return drawFigure(scene, page, paper);
  const size = scene.plan.sizes.text;
  const textY = paper.y + 2.9 * radius + size / 2;
  pen.mark(markOf(stage, by), [x, paper.y + 1.55 * radius], radius, ink);
  const wrapped = wrapLines(text, width * 1.1, size);
  const lines = wrapped.length === 2 && paper.height >= lowestNoted ? wrapped : [text];
  const lettering = { look: `strong ${ink}`, size, width };
  for (const [row, line] of lines.entries())
    writeFitting(scene, [line, short, ''], [x, baseline(textY + row * size, size), 'middle'], lettering);
  if (note === undefined || paper.height < lowestNoted) return;
  const noteY = textY + lines.length * size + 9;
  writeFitting(scene, [note, ''], [x, noteY, 'middle'], { look: ink, size: 13, width });
  const waves = 't6 0'.repeat(Math.max(0, Math.floor((width - 22) / 6)));
  for (let y = noteY + 21; y < paper.y + paper.height - 12; y += 16)
    pen.path(`line round thinly o3 ${ink}`, `M${Math.round(paper.x + 12)} ${Math.round(y)}q3 -5 6 0${waves}`);
}

/** A short value, such as a price, fills the page beside its writer's mark. */
function drawFigure({ pen, stage }: Scene, page: StagePage, paper: Box): void {
  const [[x, y], size] = [centreOf(paper), Math.round(Math.min(paper.width * 0.32, paper.height * 0.7))];
  const radius = Math.max(7.5, size * 0.3);
  pen.mark(markOf(stage, page.by!), [paper.x + radius * 1.5, y], radius, inkOf(page));
  pen.text(`strong ${inkOf(page)}`, [x + radius * 1.15, y], page.text, size);
}

/** The page before lies under the present one. It is struck out if it should have stayed. */
function drawReplaced(scene: Scene, before: StagePage, isLost: boolean, paper: Box): void {
  const { pen, stage, plan } = scene;
  const [x, middle] = centreOf(paper);
  const hasMark = paper.height > 100;
  const textY = middle + (hasMark ? 26 : 3);
  const lettering = { look: isLost ? 'strong ink struck' : '', size: plan.sizes.text, width: paper.width - 10 };
  pen.rect(isLost ? 'line ghostly harm' : 'dashed', paper, 3);
  if (hasMark) pen.mark(markOf(stage, before.by!), [x, middle - 16], 18, 'done');
  writeFitting(scene, [before.text, before.short, ''], [x, textY, 'middle'], lettering);
  writeFitting(scene, [before.note, ''], [x, textY + 17, 'middle'], { ...lettering, look: '', size: 13 });
  if (paper.width > 56) drawTag(scene, isLost ? 'erased' : 'before', isLost ? 'harm' : 'done', [x, paper.y, 'middle']);
}

function drawSlip(scene: Scene, part: PagePart, page: StagePage, room: Box): void {
  const fenceWidth = part.fence && !part.name && room.width > 130 ? Math.min(100, room.width * 0.55) : 0;
  const paper = inset({ ...room, width: room.width - fenceWidth }, part.name && room.width < 70 ? -4 : 0, 0);
  const isNamed = part.name !== undefined && room.height >= 36;
  const isRefused = fenceWidth === 0 && valueAt(part.refusal, scene.now);
  const [x, y] = [paper.x + (page.by ? 28 : 8), centreOf(paper)[1] + (isNamed ? 9 : 0)];
  const size = page.text.length <= 4 ? 17 : 13;
  const lettering = { look: page.by ? `strong ${inkOf(page)}` : '', size, width: paper.x + paper.width - x - 4 };
  const whole = page.note && `${page.text}, ${page.note}`;
  drawPaper(scene, isRefused ? { ...page, tone: 'holds' } : page, paper);
  if (isNamed)
    writeStretched(scene, part.name!, [paper.x + (paper.width < 74 ? 2 : 6), y - 13], {
      look: '',
      size: 13,
      width: Math.min(paper.width - 4, textWidth(part.name!, 12)),
    });
  if (page.by) scene.pen.mark(markOf(scene.stage, page.by), [paper.x + 14, y], 8, inkOf(page));
  if (isRefused && page.by) writeFitting(scene, ['kept', ''], [x, baseline(y, size)], lettering);
  else if (page.by ?? !isNamed)
    writeFitting(scene, [whole, page.text, page.short, ''], [x, baseline(y, size)], lettering);
  if (fenceWidth > 0) drawFence(scene, part, { ...room, x: paper.x + paper.width + 4, width: fenceWidth - 4 });
}

/** The remembered token, and the comparison that turned the last write away. */
function drawFence(scene: Scene, { fence, refusal }: PagePart, room: Box): void {
  const [highest, refused] = [valueAt(fence ?? [], scene.now), valueAt(refusal, scene.now)];
  if (highest === undefined) return;
  const [x, middle] = centreOf(room);
  const [isTall, isLow] = [room.height > 60, room.height < 40];
  const lettering = { look: isTall ? '' : 'strong ink', size: 13, width: room.width };
  const texts = ['highest token', 'highest', 'max'].map((words) => (isTall ? words : `${words} ${highest}`));
  if (!isLow || !refused)
    writeFitting(scene, texts, [x, baseline(isLow ? middle : room.y + 13, 13), 'middle'], lettering);
  if (isTall) scene.pen.text('strong ink', [x, middle], String(highest), 30);
  if (!refused) return;
  const why = refused.token === undefined || room.width < 92 ? '' : `${refused.token} < ${highest}: `;
  drawTag(scene, `${why}refused`, 'holds', [x, isLow ? middle : room.y + room.height - 10, 'middle']);
}

function describePage({ name, value, fence, refusal }: PagePart, now: Instant, nameOf: NameLookup): string {
  const [page, refused] = [valueAt(value, now), valueAt(refusal, now)];
  const checks = [fence && `highest token ${valueAt(fence, now)}`, refused && `${nameOf(refused.by)} was refused`];
  return [name, page?.text, page?.note, ...checks].filter(Boolean).join(', ');
}
