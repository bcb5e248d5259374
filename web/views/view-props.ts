import type { NarratedIndex } from '../../core/frame/narration/moments.ts';

/** The props of every view in `registry.ts`. A view uses only those that it needs. */
export interface ViewProps {
  index: NarratedIndex;
  /** The participants that have a lane. */
  names: readonly string[];
  nowMs: number;
  endMs: number;
  selected: string | null;
  /** The records to highlight: the causal chain that the reader asked for. */
  lit: ReadonlySet<number>;
  onselect: (name: string | null) => void;
  onseek: (atMs: number) => void;
}
