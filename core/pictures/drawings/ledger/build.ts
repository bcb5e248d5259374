import type { StageBox } from '../../stage/stage.ts';
import type { DrawingBuilder } from '../../stage/read/drawing-builder.ts';
import { withShortWaits } from './build-clock.ts';
import { keysLedger } from './build-keys.ts';
import { programKeysLedger } from './build-program-keys.ts';
import { programTriesLedger } from './build-program-tries.ts';
import { stockLedger } from './build-stock.ts';
import { triesLedger } from './build-tries.ts';
import type { StageLedger } from './data.ts';

export interface LedgerOptions {
  layout: StageLedger['layout'];
  /** In dollars. */
  price: number;
  /** For columns that have no actor in some run. They still get a box. */
  names?: Readonly<Record<string, string>>;
}

const ledgers = { tries: triesLedger, keys: keysLedger, stock: stockLedger };
const programLedgers: Partial<typeof ledgers> = { tries: programTriesLedger, keys: programKeysLedger };

/** It declines a run that lacks the layout's machines, or that has a box for which the layout has no column. */
const builder: DrawingBuilder<StageLedger, LedgerOptions> = {
  stream(stage, run, { layout, price, names = {} }, _speed, usual) {
    const isProgram = run.trace.header.program !== undefined;
    const data = (isProgram ? programLedgers : ledgers)[layout]?.(run, stage, price);
    if (!data) return undefined;
    const placed = data.columns.flat();
    if (stage.boxes.some(({ id }) => !placed.includes(id))) return undefined;
    const missing = placed.filter((id) => !stage.boxes.some((box) => box.id === id));
    const boxes = [...stage.boxes, ...missing.map((id) => emptyBox(id, names[id] ?? id))];
    const timed = { ...usual(stage), boxes };
    return { stage: isProgram ? { ...timed, clock: withShortWaits(timed), flights: [] } : timed, data };
  },
};
export default builder;

function emptyBox(id: string, name: string): StageBox {
  return { id, name, kind: 'panel', tier: 'resource', members: [], condition: [], status: [], parts: [] };
}
