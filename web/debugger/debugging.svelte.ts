import { chainOf } from '../../core/pictures/stage/why.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import type { DebuggedRun } from '../../core/pictures/debugger/debugged-run.ts';
import { Cursor } from './cursor.svelte.ts';

export type ViewName = 'stage' | 'timeline' | 'messages' | 'steps';

/** What the cursor is in until the first run is ready. */
const emptyStage: Stage = { boxes: [], wires: [], steps: [{ atMs: 0, seq: -1, text: '', focus: '', messages: [] }] };

/** The debugger's state, which a page may read and set. */
export class Debugging {
  view = $state<ViewName>('stage');
  /** The box that shows its state machine. */
  flipped = $state<string>();
  readonly run: DebuggedRun | null | undefined;
  readonly stage = $derived.by(() => this.run?.stage ?? emptyStage);
  readonly cursor = new Cursor(() => this.stage);
  #asked = $state.raw<{ seq: number; within: Stage }>();
  readonly chain = $derived.by(() =>
    this.#asked?.within === this.stage ? chainOf(this.run!.why, this.#asked.seq) : null,
  );

  constructor(runOf: () => DebuggedRun | null | undefined) {
    this.run = $derived(runOf());
  }

  /** Lists the causes of a record in place of the steps, until the run is replaced. Null brings the steps back. */
  showCauses = (seq: number | null): void => {
    this.#asked = seq === null ? undefined : { seq, within: this.stage };
  };
}
