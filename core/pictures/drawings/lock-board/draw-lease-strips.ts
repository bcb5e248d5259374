/** What stands in for a lease's boxes on a phone, so that the two timers get the whole width. */
import { timeLeftMs } from '../../stage/paint/parts/countdown.ts';
import { drawPaper } from '../../stage/paint/parts/page.ts';
import { seconds } from '../../stage/paint/pen.ts';
import { baseline, centreOf, type DrawBoxes, frameOf, type Scene, writeFitting } from '../../stage/paint/scene.ts';
import type { Box } from '../../shapes/shape.ts';
import { hasHappened } from '../../stage/track.ts';
import { type LeaseTerms, nameOf } from './data.ts';

/** The report's words leave the rest of its strip to a late save. */
export const wordsShare = 0.66;

/** @param rows the bars of the server, the holder and the successor. */
export function drawLeaseStrips(scene: Scene, board: LeaseTerms, rows: readonly Box[], drawBoxes: DrawBoxes): void {
  const { server, holder, successor, store } = board;
  const named = [server, holder, successor].map((id, index) => ({ id, y: centreOf(rows[index]!)[1] }));
  drawBoxes(named, ({ pen, now }, { id, y }) => {
    const { x } = frameOf(scene, id);
    pen.text('strong ink', [x, y], nameOf(scene, id), 14, 'start');
    const term = board.counted.find(({ who, fromMs, toMs }) => who === id && fromMs <= now.atMs && now.atMs < toMs);
    if (id !== holder || !term) return;
    const isOver = board.granted.some(({ who, toMs }) => who === id && toMs <= now.atMs);
    const left = seconds(timeLeftMs({ endsMs: term.dueMs, termMs: board.termMs }, now) ?? 0);
    pen.text(`strong ${isOver ? 'waits' : 'holds'}`, [x, y + 17], left, 14, 'start');
  });
  drawBoxes([{ id: store }], () => drawReport(scene, board));
}

function drawReport(scene: Scene, { store, writes }: LeaseTerms): void {
  const frame = frameOf(scene, store);
  const made = writes.filter((write) => hasHappened(write, scene.now));
  const [before, page] = [-2, -1].map((index) => made.filter(({ fate }) => fate !== 'refused').at(index));
  const last = made.at(-1);
  const whose = `${nameOf(scene, page?.who ?? '')}’s`;
  const tone = page?.fate === 'harmful' ? 'harm' : last?.fate === 'refused' ? 'holds' : 'ink';
  const erased = before && before.who !== page?.who ? ` erased ${nameOf(scene, before.who)}’s` : '';
  const text = {
    harm: `${whose} old report${erased}`,
    holds: `${whose} report stays: token ${last?.token} < ${page?.token}`,
    ink: page ? `The report: ${whose}` : 'No report yet',
  }[tone];
  drawPaper(scene, { tone: tone === 'harm' ? 'harm' : 'done' }, frame);
  const lettering = { look: `strong ${tone}`, size: frame.width < 350 ? 13 : 15, width: frame.width * wordsShare - 12 };
  writeFitting(scene, [text], [frame.x + 10, baseline(centreOf(frame)[1], lettering.size)], lettering);
}
