/** Above, Redis at its distance from the shop. Below, each page as a row of the waits that it is made of. */

import { range } from '../../../core/collections/range.ts';
import { type Box, textWidth } from '../../../core/pictures/shapes/shape.ts';
import { counted } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { limitMs, type PageLoad, pageLoad, pricesPerPage, visitors } from './latency.ts';
import { type FallacyRun, notesOf } from './run.ts';
import { centreOf, type FallacySheet, rightOf } from './sheet.ts';

const longestTripMs = 80;
const axisMs = 650;

export function drawLatency(sheet: FallacySheet, run: FallacyRun): void {
  const top = sheet.height * 0.32;
  const pitch = (sheet.height - top - 26) / visitors.length;
  const limitX = (limitMs / axisMs) * sheet.width;
  drawServers(sheet, run, top);
  sheet.text('', [limitX, top + 15], `${formatDuration(limitMs)} limit`);
  for (const [page, name] of visitors.entries()) {
    const y = top + 26 + page * pitch;
    sheet.rect('box', { x: 0, y, width: sheet.width, height: 22 }, 3);
    sheet.write('strong ink', [0, y + 34], `${name}’s page`, 'start');
    const load = pageLoad(run, page);
    if (load) drawLoad(sheet, load, y);
    sheet.layer();
    sheet.line('line ink', [limitX, y - 5], [limitX, y + 27]);
  }
}

function drawServers(sheet: FallacySheet, run: FallacyRun, height: number): void {
  const shop = { x: 0, y: 0, width: sheet.width * 0.29, height };
  const left = rightOf(shop);
  const size = { width: sheet.isWide ? 96 : 76, height: 37 };
  const nearest = sheet.isWide ? 60 : 46;
  const distance = nearest + (sheet.width - left - size.width - nearest) * (run.level / longestTripMs);
  sheet.panel(shop, 'Shop', 'lit');
  sheet.panel({ x: left + distance, y: 0, ...size }, 'Redis');
  for (const y of [22, 32]) sheet.line('wire', [left, y], [left + distance, y]);
  sheet.write(
    'strong ink',
    [left + distance / 2, 9],
    `${formatDuration(run.level)}${distance > 110 ? ' round trip' : ''}`,
  );
  for (const { from, sentMs, arrivedMs } of run.messages.filter((own) => own.arrivedMs > run.nowMs)) {
    const share = (run.nowMs - sentMs) / (arrivedMs - sentMs);
    if (from === 'shop') sheet.dot('fill calls', [left + distance * share, 22], 5);
    else sheet.dot('fill holds', [left + distance * (1 - share), 32], 5);
  }
  drawPage(sheet, run, shop);
  const stored = notesOf(run, 'stored').length;
  if (stored > 0) sheet.write('strong holds', [centreOf(shop), height - 14], `${stored} cached`);
}

/** The page that is loading, with a tag for each price that it has. */
function drawPage(sheet: FallacySheet, run: FallacyRun, shop: Box): void {
  const has = Number(notesOf(run, 'has').at(-1)?.value ?? 0);
  const pitch = (shop.width - 14) / pricesPerPage;
  const height = sheet.isWide ? 20 : 12;
  for (const price of range(pricesPerPage)) {
    const tag = { x: 8 + price * pitch, y: 33, width: pitch - 2, height };
    sheet.rect(price < has ? 'fill holds' : 'trough', tag, 2);
    if (sheet.isWide && price < has) sheet.text('strong onbar', [centreOf(tag), tag.y + height / 2], '$');
  }
  sheet.text('', [centreOf(shop), 43 + height], `${has} of ${pricesPerPage} prices`);
}

function drawLoad(sheet: FallacySheet, { tookMs, waits }: PageLoad, y: number): void {
  const pxPerMs = sheet.width / axisMs;
  for (const [at, { fromMs, toMs, prices }] of waits.entries()) {
    const width = (toMs - fromMs) * pxPerMs;
    const look = `${width > 6 ? 'ground' : 'fill'} ${toMs > limitMs ? 'harm' : 'calls'}`;
    sheet.rect(look, { x: fromMs * pxPerMs + 0.75, y, width: Math.max(width - 2, Math.min(width, 1)), height: 22 }, 2);
    const labels = prices > 1 ? [`all ${prices}`] : [`price ${at + 1}`, `#${at + 1}`];
    // The limit's line may cross the block, so its label takes the wider side.
    const sides = fromMs < limitMs && limitMs < toMs ? [fromMs, limitMs, toMs] : [fromMs, toMs];
    const [leftMs, rightMs] = limitMs - fromMs >= toMs - limitMs ? sides : sides.slice(-2);
    const label = labels.find((text) => textWidth(text, 13) < (rightMs! - leftMs!) * pxPerMs - 1) ?? '';
    sheet.text('ink', [((leftMs! + rightMs!) / 2) * pxPerMs, y + 11], label);
  }
  const cost = waits.length > 0 ? `${counted(waits.length, 'round trips')} =` : 'from the cache,';
  sheet.write(
    `strong ${tookMs > limitMs ? 'harm' : 'holds'}`,
    [sheet.width, y + 34],
    `${cost} ${formatDuration(tookMs)}`,
    'end',
  );
}
