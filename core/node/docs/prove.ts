import { run, type TextRun, type Simulate } from '../../language/index.ts';

/** Whether a line of a text is true, and why. */
export interface LineResult {
  line: number;
  text: string;
  /** In every run that was tried. */
  holds: boolean;
  says: string;
  /** The seeds of the runs in which it is not. */
  failed: readonly number[];
}

export interface Proof {
  /** The first run, which is the one to be shown. */
  played: TextRun;
  /** For each `expect`, in order; none for a text with mistakes. */
  expected: readonly LineResult[];
  /** Faults that wait for something that never happens. */
  idle: readonly LineResult[];
}

/** What chance decides in a run is when messages arrive, and whose news is read first. */
const seedsOf = (first: number, count: number) => [first, ...Array.from({ length: count - 1 }, (_, at) => 100 + at)];

interface Proving {
  seed?: number;
  /** How many runs have to agree with what is expected. */
  seeds?: number;
  simulate?: Simulate;
  /** Called before each seed's run, with the number of seeds that are done. */
  onSeed?: (done: number) => void;
}

/** Runs a text. */
export function prove(text: string, { seed = 7, seeds = 1, onSeed, ...options }: Proving = {}): Proof {
  const played = run(text, { ...options, seed });
  if (played.diagnostics.length > 0) return { played, expected: [], idle: [] };
  const isOpen = played.script.expects.length + played.script.faults.length === 0;
  const runs = seedsOf(seed, isOpen ? 1 : seeds).map((other, done) => {
    onSeed?.(done);
    return { seed: other, ...(other === seed ? played : run(text, { ...options, seed: other, draws: false })) };
  });
  const expected = played.script.expects.map(({ line, text: claim }, at) => {
    const failed = runs.filter(({ judged }) => !judged![at]!.holds);
    // What went wrong says more than what was right in the first run.
    const { says } = (failed[0] ?? played).judged![at]!;
    return { line, text: claim, holds: failed.length === 0, says, failed: failed.map((result) => result.seed) };
  });
  const idle = played.script.faults.flatMap(({ line, text: fault }) => {
    const failed = runs.filter((run) => run.idle!.some((planned) => planned.line === line)).map((run) => run.seed);
    const says = 'What it waits for never happens.';
    return failed.length === 0 ? [] : [{ line, text: fault, holds: false, says, failed }];
  });
  return { played, expected, idle };
}
