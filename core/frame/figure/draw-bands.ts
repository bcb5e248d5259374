import { formatRoughDuration } from '../../text/duration.ts';
import type { Band, Figure } from './figure.ts';
import type { Box } from './shape.ts';
import { line, lanePosition, rect, write, x, type Sheet, type TextAnchor } from './sheet.ts';

/** Bands between two lanes: amber by default, and vermilion once they do harm. One that lasts to the end stays open. */
export function drawBands(sheet: Sheet, { bands, endMs }: Figure): void {
  for (const band of bands) {
    const box = bandBox(sheet, band);
    if (!box) continue;
    const right = box.x + box.width;
    const harmful = band.harmsFromMs === undefined ? right : x(sheet, Math.min(band.harmsFromMs, sheet.nowMs));
    const { tone = 'waits' } = band;
    if (harmful > box.x) rect(sheet, `band ${tone}`, { ...box, width: harmful - box.x });
    if (right > harmful) rect(sheet, 'band harm', { ...box, x: harmful, width: right - harmful });
    const edge = (at: number, tone: string) => {
      line(sheet, `line ${tone}`, [at, box.y], [at, box.y + box.height]);
      sheet.lines.push({ x: at - 2, y: box.y, width: 4, height: box.height });
    };
    edge(box.x, harmful > box.x ? tone : 'harm');
    if (band.toMs <= sheet.nowMs && band.toMs !== endMs) edge(right, right > harmful ? 'harm' : tone);
  }
}

export function nameBands(sheet: Sheet, { bands, endMs }: Figure): void {
  for (const band of bands) {
    const box = bandBox(sheet, band);
    if (!box) continue;
    const isHarm = band.harmsFromMs !== undefined && band.harmsFromMs <= sheet.nowMs;
    const length = formatRoughDuration(Math.min(band.toMs, sheet.nowMs) - band.fromMs);
    // A band that is still open gets no duration, which would only measure the figure.
    const lasts = band.toMs === endMs;
    const endings = !lasts ? [` for ${length}`] : isHarm && sheet.nowMs >= endMs ? [' from here on', ''] : [''];
    const texts = endings.flatMap((ending) => [band.label, band.short].map((text) => text && text + ending));
    const size = sheet.plan.isWide ? 16 : 14;
    const wording = { size, look: `strong ${isHarm ? 'harm' : (band.tone ?? 'waits')}` };
    const y = box.y + box.height / 2 + size * 0.36;
    const inside: TextAnchor[] = [[box.x + box.width / 2, y, 'middle']];
    const beside: TextAnchor[] = [
      [box.x - 8, y, 'end'],
      [box.x + box.width + 8, y],
    ];
    // Drawn over the previous band, the label would seem to belong to that one.
    if (bands.some(({ toMs }) => toMs === band.fromMs)) beside.shift();
    const { left, right } = sheet.plan.axis;
    const around = { ...box, x: left, width: right - left };
    if (write(sheet, texts, inside, { ...wording, within: box })) continue;
    if (write(sheet, texts, beside, { ...wording, within: around })) continue;
    // A bare duration only makes sense inside the band.
    if (!lasts) write(sheet, [length], inside, { ...wording, within: box });
  }
}

function bandBox(sheet: Sheet, { between, fromMs, toMs }: Band): Box | undefined {
  const [upper, lower] = between.map((id) => lanePosition(sheet, id)).sort((a, b) => (a?.y ?? 0) - (b?.y ?? 0));
  if (!upper || !lower || fromMs >= sheet.nowMs) return undefined;
  const [left, y] = [x(sheet, fromMs), upper.y + upper.height];
  return { x: left, y, width: x(sheet, Math.min(toMs, sheet.nowMs)) - left, height: lower.y - y };
}
