import type { Stage, StageBox } from '../../frame/stage/stage.ts';
import type { Run } from '../run.ts';
import { keysLedger } from './ledger-keys.ts';
import { stockLedger } from './ledger-stock.ts';
import { triesLedger } from './ledger-tries.ts';

const builders = { tries: triesLedger, keys: keysLedger, stock: stockLedger };

/** @returns the stage with the ledger that its scene asks for. A column that has no actor in this run still gets its box. */
export function withLedger(stage: Stage, run: Run): Stage {
  if (!run.scene?.ledger) return stage;
  const { layout, price, names = {} } = run.scene.ledger;
  const ledger = builders[layout](run, stage, price);
  const missing = ledger.columns.flat().filter((id) => !stage.boxes.some((box) => box.id === id));
  return { ...stage, ledger, boxes: [...stage.boxes, ...missing.map((id) => emptyBox(id, names[id] ?? id))] };
}

function emptyBox(id: string, name: string): StageBox {
  return { id, name, kind: 'panel', tier: 'below', members: [], condition: [], status: [], parts: [] };
}
