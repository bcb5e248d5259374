import type { Finding } from '../../core/check/verdict.ts';
import type { Figure } from '../../core/frame/figure/figure.ts';
import type { ToldIndex } from '../../core/frame/narration/moments.ts';
import type { Decision } from '../../core/scenario/decision.ts';
import type { Knobs } from '../../core/trace/record.ts';
import type { RunOutcome } from '../../lessons/kit/outcome/outcome.ts';
import type { KnobGrip, ReaderTurn } from '../../lessons/kit/story/story.ts';
import type { Stroke } from '../../lessons/kit/story/fifty-runs.ts';

/** What the page asks of its worker. Lessons hold functions, so both sides look them up by id. */
export interface RunJob {
  lesson: string;
  variant: string;
  knobs: Knobs;
  decisions: readonly Decision[];
  /** One seed is a run to look at, or to save; `read` is one that was recorded; `check` runs many, and only decides the claims. */
  task:
    | { kind: 'run' | 'save'; seed: number }
    /** The figure of one run. */
    | { kind: 'draw'; seed: number }
    | { kind: 'read'; ndjson: string }
    | { kind: 'check'; seeds: readonly number[] }
    /**
     * For a story: the reader has changed its run. The figure ends at `endMs`, so that the axis stays as it is.
     * `oneLess` has the knob that was turned one step lower.
     */
    | { kind: 'try'; endMs: number; answers: ReaderTurn['answers']; oneLess: Knobs }
    /** For a story: what its reader is looking for. */
    | { kind: 'find'; endMs: number; answers: ReaderTurn['answers']; grip: KnobGrip }
    /** The lesson's run at full size, with an answer for each part of it. */
    | { kind: 'full-size' }
    /** For a story: this many runs of a variant, the least dangerous first. */
    | { kind: 'strokes'; runs: number };
}

export type ClaimFinding = Finding & { id: string; statement: string };

export interface RunResult {
  index: ToldIndex;
  /** Which machine runs at each address. */
  machines: Record<string, string>;
  figure: Figure;
  findings: ClaimFinding[];
  outcome: RunOutcome;
  /** It reaches its lesson's goal: there is something to break. */
  isWell: boolean;
}

export type RunReply =
  | { kind: 'run'; run: RunResult }
  | { kind: 'saved'; ndjson: string }
  | { kind: 'drawn'; figure: Figure }
  | { kind: 'checked'; seed: number; findings: ClaimFinding[]; last: boolean }
  | { kind: 'tried'; figure: Figure; html: string; isSought: boolean; isHarmed: boolean; knobs: Knobs }
  | { kind: 'part'; figure: Figure; findings: ClaimFinding[]; last: boolean }
  | { kind: 'stroke'; variant: string; stroke: Stroke }
  | { kind: 'failed'; why: string };
