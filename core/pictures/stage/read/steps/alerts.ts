/** The places at which a card takes on a belief that a step has to stop for. */
import type { StageBox, Status } from '../../stage.ts';
import { stateOf } from '../boxes/states.ts';
import type { StageCast } from './cast.ts';

export interface BoxAlert {
  seq: number;
  box: StageBox;
  /** What the card shows from then on. */
  status: Status;
}

export function alertsOf({ run, boxes }: StageCast): BoxAlert[] {
  /** Asking and waiting are told with their messages, and have no stance. */
  function stanceOf(seq: number, { text, belief, isFalse }: Status): string | undefined {
    if (isFalse) return 'mistaken';
    if (belief !== undefined) return 'holds';
    const record = run.trace.records[seq];
    const state = record?.kind === 'step' ? stateOf(run, record) : undefined;
    return state?.text === text && ['holds', 'doubtful'].includes(state.tone) ? state.tone : undefined;
  }
  return boxes.flatMap((box) => {
    if (box.kind !== 'card') return [];
    // A change of colour alone is no news.
    const changes = box.status.filter(([, , { text, isFalse }], at) => {
      const before = box.status[at - 1]?.[2];
      return text !== before?.text || isFalse !== before.isFalse;
    });
    const stances = changes.map(([, seq, status]) => stanceOf(seq, status));
    return changes.flatMap(([, seq, status], at) =>
      stances[at] && stances[at] !== stances[at - 1] ? [{ seq, box, status }] : [],
    );
  });
}
