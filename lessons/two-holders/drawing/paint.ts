import { cross } from '../../../core/pictures/shapes/canvas.ts';
import { mix } from '../../../core/pictures/stage/paint/pen.ts';
import { arrowhead, boxesOfKind, type Scene, type StoryDrawing } from '../../../core/pictures/stage/paint/scene.ts';
import { screenMsOf } from '../../../core/pictures/stage/screen-clock.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { valueAt } from '../../../core/pictures/stage/track.ts';
import type { Dashboard } from './data.ts';
import { drawDashboard, drawWrite, storedBy } from './draw-report.ts';
import { drawKeeper, drawWorker } from './draw-workers.ts';
import { countText, framesOf, wireOf } from './layout.ts';

export default function paintDashboard(stage: Stage, dashboard: Dashboard): StoryDrawing {
  const ids = stage.boxes.map(({ id }) => id);
  return {
    columns: 'always',
    frames: (room) => framesOf(ids, room),
    draw(scene, drawBoxes) {
      for (const { id } of boxesOfKind(stage, 'card'))
        for (const other of [ids[0]!, ids[3]!]) drawWire(scene, id, other);
      drawBoxes(boxesOfKind(stage, 'zookeeper'), drawKeeper);
      drawBoxes(boxesOfKind(stage, 'card'), (_, card) => drawWorker(scene, dashboard, card));
      drawBoxes(boxesOfKind(stage, 'panel'), (_, panel) => drawDashboard(scene, dashboard, panel));
      for (const write of dashboard.writes) drawWrite(scene, write);
    },
    drawTraffic: null,
    facts({ kind }, now, usual) {
      const orders = storedBy(dashboard, now).at(-1)?.orders ?? dashboard.first;
      const written = storedBy(dashboard, now).length > 0 ? usual() : [];
      return kind === 'panel' ? [`shows ${countText(orders)} orders`, ...written] : undefined;
    },
  };
}

/** A wire to ZooKeeper carries its heartbeats as dots. */
function drawWire(scene: Scene, worker: string, other: string): void {
  const { pen, now, stage } = scene;
  const [from, to] = wireOf(scene, worker, other);
  const index = stage.wires.findIndex(({ between }) => between[0] === worker && between[1] === other);
  const isCut = valueAt(stage.wires[index]?.state ?? [], now) === 'cut';
  pen.line(isCut ? 'dashed doubtful' : 'wire', from, to);
  if (isCut) return cross(scene, 'line round medium doubtful', mix(from, to, other === 'zookeeper' ? 0.5 : 0.88), 6);
  arrowhead(scene, 'tip', from, to, 7);
  const screenMs = screenMsOf(stage.clock!, now.atMs);
  for (const { wire, kind, isReply, onScreenMs: [leavesMs, arrivesMs] = [0, 0] } of stage.flights ?? [])
    if (wire === index && kind === 'heartbeat' && !isReply && leavesMs < screenMs && screenMs < arrivesMs)
      pen.dot('fill calls', mix(from, to, (screenMs - leavesMs) / (arrivesMs - leavesMs)), 4.5);
}
