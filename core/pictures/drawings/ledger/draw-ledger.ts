import { type Box, textWidth } from '../../shapes/shape.ts';
import { cross, hatch, type Point, type TextAnchor } from '../../shapes/canvas.ts';
import { drawPlate } from '../../stage/paint/draw-card.ts';
import { drawBook, drawShelfHeading } from '../../stage/paint/parts/shelf.ts';
import { drawKeyShape } from '../../stage/paint/parts/thing.ts';
import { markOf, mix } from '../../stage/paint/pen.ts';
import {
  arrowhead,
  baseline,
  boxesOfKind,
  centreOf,
  clamp,
  fitsIn,
  frameOf,
  inset,
  type Scene,
  writeFitting,
} from '../../stage/paint/scene.ts';
import { screenMsOf } from '../../stage/screen-clock.ts';
import type { StageBox } from '../../stage/stage.ts';
import { hasHappened, type Instant, valueAt } from '../../stage/track.ts';
import type { LedgerLine, LedgerMessage, LedgerRows, LedgerSlip, SlipContent, StageLedger } from './data.ts';
import { drawCustomer } from './draw-customer.ts';
import { drawSlip, drawSlipContent } from './draw-slip.ts';
import { overpassHeight, rowsIn } from './layout.ts';

/** How long a lost message is seen on its way. In the run, it is lost as it is sent. */
const doomedFlightMs = 300;

/** @returns the rows in the width of a box. */
function placeOf(scene: Scene, ledger: StageLedger, box: string, rows: LedgerRows): Box {
  const { x, width } = frameOf(scene, box);
  const column = frameOf(scene, ledger.columns[0]![0]!);
  return { ...rowsIn(ledger, column, scene.plan.sizes.head, rows), x, width };
}

export function drawLedgerBox(scene: Scene, ledger: StageLedger, box: StageBox): void {
  if (box.id in ledger.cards) return drawStackedCard(scene, ledger, box);
  const { sizes, isTight } = scene.plan;
  const frame = frameOf(scene, box.id);
  const slips = ledger.slips.filter((slip) => slip.box === box.id);
  const margin = isTight ? 3 : 8;
  drawPlate(scene, box, frame, box.kind === 'card');
  const head = { ...inset(frame, margin, 0), height: sizes.head };
  const hasShelf = slips.some(({ content }) => content[0]?.[2].shelf);
  drawName(scene, box.name, hasShelf ? drawShelfHeading(scene, head) : head, sizes.name);
  const body = inset(placeOf(scene, ledger, box.id, { row: 0, rows: ledger.rows }), margin, 2);
  if (ledger.customer?.box === box.id) drawCustomer(scene, ledger.customer, body);
  for (const slip of slips) {
    const content = contentOf(scene, ledger, box, slip.content);
    if (content) drawSlip(scene, content, inset(placeOf(scene, ledger, box.id, slip), margin, isTight ? 1.5 : 3));
  }
}

/** A phone has room for few labels. A payer's notes only number its tries, so they give way to what the services have found. */
function contentOf({ plan, now }: Scene, { layout }: StageLedger, box: StageBox, track: LedgerSlip['content']) {
  const content = valueAt(track, now);
  return content && plan.isTight && layout !== 'stock' && box.kind === 'card' ? { ...content, notes: [] } : content;
}

function drawName(scene: Scene, name: string, room: Box, size: number, anchor: TextAnchor[2] = 'start'): void {
  const [x, y] = centreOf(room);
  const spot: TextAnchor = [anchor === 'start' ? room.x + 3 : x, baseline(y + 1, size), anchor];
  const withoutArticle = name.replace(/^The (.)/, (_, initial: string) => initial.toUpperCase());
  writeFitting(scene, [name, withoutArticle], spot, { look: 'strong ink', size, width: room.width - 4 });
}

/** One of several cards in a column is its own slip. */
function drawStackedCard(scene: Scene, ledger: StageLedger, card: StageBox): void {
  const { pen, plan, stage, now } = scene;
  const frame = frameOf(scene, card.id);
  const name = (plan.isTight ? ledger.shortNames?.[card.id] : undefined) ?? card.name;
  const track = ledger.slips.find(({ box }) => box === card.id)!.content;
  const condition = valueAt(card.condition, now);
  const isDead = condition === 'dead';
  const isFrozen = condition === 'frozen';
  const halted = isDead ? 'crashed' : isFrozen ? 'frozen' : undefined;
  const own = contentOf(scene, ledger, card, track)!;
  const content: SlipContent = halted ? { ...own, text: halted, short: halted, tone: 'done' } : own;
  const look = isDead ? 'dashed' : content.tone === 'harm' ? 'ground harm' : 'lit';
  pen.rect(look, inset(frame, 0.75), plan.isTight ? 7 : 10);
  if (isFrozen) hatch(scene, 'frost', inset(frame, 3));
  // A low card has room for only one line.
  if (frame.height < 27) {
    const oneLine = { text: `${name}: ${content.text}`, short: content.text, tone: content.tone };
    return drawSlipContent(scene, oneLine, inset(frame, 2, 0));
  }
  const lines = frame.height >= 33 && track.some(([, , { notes }]) => notes) ? 3.1 : 2;
  const line = Math.min(plan.isTight ? 15 : 23, frame.height / lines);
  const padded = inset(frame, plan.isTight ? 4 : 7, (frame.height - line * lines) / 2);
  const inner = content.book ? drawHeldBook(scene, content, padded) : padded;
  const head = { ...inner, height: line - 1 };
  const hasMark = line >= 19 && fitsIn(name, head.width - 26, 15, true);
  const at: Point = [head.x + 11, centreOf(head)[1] + 1];
  if (hasMark && isDead) cross(scene, 'line thick round', at, 6);
  else if (hasMark) pen.mark(markOf(stage, card.id), at, 9);
  if (hasMark) drawName(scene, name, { ...head, x: head.x + 22, width: head.width - 22 }, 15);
  else drawName(scene, name, head, 13, 'middle');
  drawSlipContent(scene, content, { ...inner, y: inner.y + line, height: inner.height - line });
}

/** @returns the room that is left beside it. */
function drawHeldBook({ pen, plan }: Scene, { book, tone }: SlipContent, room: Box): Box {
  const height = Math.min(plan.isTight ? 21 : 36, room.height - 6);
  const width = height * 0.7;
  const box = { x: room.x + room.width - width - 1, y: centreOf(room)[1] - height / 2, width, height };
  drawBook(pen, box, book === 'real' ? 'holds' : tone, book === 'phantom');
  return { ...room, width: room.width - width - 2 };
}

/** The wire from the customer to the column of servers, with the number of her taps so far. */
export function drawTaps(scene: Scene, { customer, cards, columns }: StageLedger): void {
  const { pen, now } = scene;
  const phone = frameOf(scene, customer!.box);
  const server = frameOf(scene, Object.keys(cards)[0]!);
  const taps = customer!.taps.filter((tap) => hasHappened(tap, now)).length;
  const tone = taps > 0 ? 'calls' : 'done';
  const [fromX] = centreOf(phone);
  const corner: Point = [server.x + 12, phone.y - overpassHeight + 2];
  const tip: Point = [corner[0], server.y - 1];
  pen.line(`line round ${tone}`, [fromX, phone.y], [fromX, corner[1]], corner, [tip[0], tip[1] - 4]);
  arrowhead(scene, `fill ${tone}`, corner, tip, 8);
  if (taps === 0) return;
  // The wire ends at the first server, which gets only the first tap.
  const texts = taps === 1 ? ['1 tap'] : [`${taps} taps, one per shop`, '1 tap each'];
  const x = tip[0] + 8;
  const width = frameOf(scene, columns.at(-1)![0]!).x - x;
  writeFitting(scene, texts, [x, baseline((corner[1] + tip[1]) / 2, 13)], { look: 'strong calls', size: 13, width });
}

/** Each request for a parcel runs down beside the servers, and has an arrowhead of its own. */
export function drawShipping(scene: Scene, { shipping = [] }: StageLedger): void {
  for (const [index, request] of shipping.entries()) {
    if (!hasHappened(request, scene.now)) continue;
    const [server, service] = [frameOf(scene, request.from), frameOf(scene, request.to)];
    const x = server.x - 9 - index * 4;
    const y = server.y + server.height - 9;
    const tip: Point = [service.x, service.y + (service.height * (index + 1)) / (shipping.length + 1)];
    scene.pen.line('line round calls', [server.x, y], [x, y], [x, tip[1]], [tip[0] - 4, tip[1]]);
    arrowhead(scene, 'fill calls', [x, tip[1]], tip, 7);
  }
}

/** A dotted wire shows where a payer's request will go, until one has gone there. */
export function drawIdleWires(scene: Scene, ledger: StageLedger): void {
  const payers = boxesOfKind(scene.stage, 'card').map(({ id }) => id);
  const services = ledger.columns
    .flat()
    .filter((id) => ![...payers, ledger.customer?.box].includes(id) && !(id in ledger.cards));
  const begun = ledger.lines.filter(({ request }) => hasHappened(request.from, scene.now));
  for (const { box, row } of ledger.slips.filter((slip) => payers.includes(slip.box)))
    for (const to of services) {
      if (begun.some(({ caller, service }) => caller.box === box && caller.row === row && service.box === to)) continue;
      const { start, end } = laneBetween(placeOf(scene, ledger, box, { row }), placeOf(scene, ledger, to, { row }), 0);
      scene.pen.line('wire dotted', start, end);
    }
}

export function drawLedgerLine(scene: Scene, ledger: StageLedger, line: LedgerLine): void {
  if (hasHappened(line.until, scene.now)) return;
  const caller = placeOf(scene, ledger, line.caller.box, line.caller);
  const service = placeOf(scene, ledger, line.service.box, line.service);
  // The stock's entry repeats the label of a request that has arrived.
  const isEntered = scene.plan.isTight && ledger.layout === 'stock' && hasHappened(line.request.to, scene.now);
  drawMessage(scene, isEntered ? { ...line.request, labels: [] } : line.request, laneBetween(caller, service, -1));
  if (!line.reply) return;
  // Slanted lines cross, so their replies stay only if something went wrong.
  const isClutter =
    centreOf(caller)[1] !== centreOf(service)[1] && !line.reply.fate && hasHappened(line.reply.to, scene.now);
  // The payer's slip repeats an ordinary reply's label.
  const labels = scene.plan.isTight && ledger.layout !== 'stock' ? [] : line.reply.labels;
  if (!isClutter) drawMessage(scene, { ...line.reply, labels }, laneBetween(service, caller, 1));
}

interface Lane {
  start: Point;
  end: Point;
  /** -1 for the upper lane, which has its label above it, and 1 for the lower. */
  side: number;
  /** Of its row. */
  height: number;
}

function laneBetween(from: Box, to: Box, side: number): Lane {
  const offset = side * clamp(from.height * 0.13, 4, 24);
  const port = (own: Box, other: Box): Point => [
    own.x < other.x ? own.x + own.width : own.x,
    centreOf(own)[1] + offset,
  ];
  return { start: port(from, to), end: port(to, from), side, height: from.height };
}

/** @returns how much of its way a message has come, from 0 to 1. */
function progressOf({ stage, now }: Scene, { from, to, fate }: LedgerMessage): number {
  if (!to) return 0;
  const sinceSent = ({ atMs }: Instant) => screenMsOf(stage.clock!, atMs) - screenMsOf(stage.clock!, from.atMs);
  const takesMs = fate === 'lost' ? doomedFlightMs : sinceSent(to);
  return takesMs > 0 ? clamp(sinceSent(now) / takesMs, 0, 1) : 1;
}

function drawMessage(scene: Scene, message: LedgerMessage, { start, end, side, height }: Lane): void {
  if (!hasHappened(message.from, scene.now)) return;
  const { pen, plan } = scene;
  const part = progressOf(scene, message);
  const fate = part === 1 ? message.fate : undefined;
  const length = Math.abs(end[0] - start[0]);
  const radius = clamp(Math.min(height, length) / 11, plan.isTight ? 4.5 : 7, 13);
  // Low rows leave no room for “lost” beside the line, so it takes the place of the rest of the line.
  const isLow = height < (plan.isTight ? 44 : 64);
  const reach = {
    lost: isLow && length > 40 ? 0.16 : 0.5,
    late: 1 - radius / length,
    refused: 1 - 4 / length,
    arrives: 1,
  };
  const tip = mix(start, end, part * reach[message.fate ?? 'arrives']);
  pen.line(`line ${part < 1 ? 'calls' : 'done'}`, start, tip);
  if (part < 1) pen.dot('fill calls', tip, radius);
  else if (fate === 'late') pen.dot('hollow ink', tip, radius);
  else if (fate === 'lost') cross(scene, 'line thick round ink', tip, isLow ? radius - 1 : radius);
  else arrowhead(scene, 'fill done', start, tip, Math.min(8, length / 2));
  if (fate === 'refused') pen.line('line thick round ink', [tip[0], tip[1] - 7], [tip[0], tip[1] + 7]);
  if (fate === 'lost' && isLow) {
    if (length <= 40) return;
    const [x, y] = mix(start, end, 0.63);
    return drawLabel(scene, message, true, [x, y + side * 2], length * 0.72);
  }
  if (fate === 'lost') pen.line('wire dotted', tip, end);
  const [x, y] = mix(start, end, 0.5);
  const offset = Math.max(plan.isTight || isLow ? 9.5 : 12, radius + 4) + (fate === 'lost' ? radius - 1 : 0);
  // In a lower row, a reply's label would touch that of the next row's request.
  if (height >= (plan.isTight && !fate ? 41 : 36) && start[1] === end[1])
    drawLabel(scene, message, fate !== undefined, [x, y + side * offset], length);
  else if (side < 0 && start[1] !== end[1] && !plan.isTight) {
    // Beside its start, on the side that it slants away from.
    const at: Point = [mix(start, end, 0.22)[0], start[1] + Math.sign(start[1] - end[1]) * 7];
    drawLabel(scene, message, false, at, length / 2);
  }
}

const keyWidth = 30;

function drawLabel(scene: Scene, message: LedgerMessage, hasMetFate: boolean, [x, y]: Point, length: number): void {
  const fateLabels = hasMetFate ? message.fateLabels : undefined;
  const beside = message.hasKey ? keyWidth : 0;
  const size = length > 150 ? 15 : 13;
  const text = (fateLabels ?? message.labels).find((own) => textWidth(own, size) <= length * 1.06 - beside - 2) ?? '';
  scene.pen.text(fateLabels ? 'strong ink' : 'ink', [x - beside / 2, y], text, size);
  const keyX = x + (textWidth(text, size) * 0.92 - beside) / 2 + 4;
  if (message.hasKey) drawKeyShape(scene.pen, 'fill holds', [keyX, y], 1.2);
}
