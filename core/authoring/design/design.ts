/** A design is an author's JavaScript. `loadDesign` makes these of it; the diagram, the search and the commands read them. */

import type { Actors } from '../../kernel/actor.ts';
import type { DesignClaim, DesignPlan, Disturbance } from '../../machines/program/design-protocol.ts';
import type { Gap, Verdict } from '../../text/verdict.ts';
import type { TraceRecord } from '../../trace/record.ts';
import type { InspectedCase } from './inspect-case.ts';

export interface Design<Case extends CaseRun = DesignCase> extends DesignJudgement {
  /** One, unless it calls `cases`. */
  cases: Case[];
}

/** What the runs as written show. Plain data. */
export interface DesignJudgement {
  /** The verdict on the whole design. The design passes only if this holds. */
  verdict: Verdict;
  /** In the order of their lines. A claim holds if it does so in every case that makes it. */
  claims: (DesignClaim & { statement: string; verdict: Verdict })[];
  /** What went wrong, including the false claims. */
  findings: DesignFinding[];
  /** The evidence that is missing, including that of the untested claims. */
  gaps: DesignGap[];
  /** What the author should know, but fails nothing. */
  warnings: DesignDiagnostic[];
  /** For each case in which a claim has held: which faults hit, who worked, and what put the claims at risk. */
  evidence: string[];
}

export interface DesignGap extends Gap {
  code: 'fault-hits-nothing' | 'after-the-end' | 'never-reached' | 'claim-untested' | 'real-run';
  line: number;
}

export interface DesignDiagnostic {
  line: number;
  /** One line, which names its case. */
  message: string;
}

/** A `mistake` is an error that only a real run has. */
export interface DesignFinding extends DesignDiagnostic {
  kind: 'claim' | 'hang' | 'mistake';
}

export interface CaseRun {
  /** Undefined without `cases`. */
  title: string | undefined;
  plan: DesignPlan;
  asWritten: DesignRun;
}

export interface DesignCase extends CaseRun {
  /**
   * Gives the same run as appending the `linesOf` these, and of the run's `knockOnFaults`, to the design.
   *
   * @param maxRecords a lower limit than usual, beyond which the run counts as `endless`.
   * @throws {ProgramError} if the code exceeds a limit of the sandbox, after which the design can't be run again.
   */
  run(disturbances: readonly Disturbance[], maxRecords?: number): DesignRun;
  /** For a replay. It frees the processes of the run before. */
  freshActors(): Actors;
  /** It frees the processes of the run before. */
  fieldReader(run: DesignRun): FieldReader;
  judge(run: UnjudgedDesignRun): DesignRun;
  /** The waiters of a disturbed run that would be reported as hanging, despite a loop or a fault elsewhere. Costs further runs. */
  hiddenHangs(run: DesignRun, disturbances: readonly Disturbance[]): Waiter[];
  /** Runs code, so it is only for a run that will be shown. */
  crashesIn(run: DesignRun): DesignCrash[];
  /** The claims that are true at every step of the run as written, such as `charges <= 1`, and not only at its end. */
  invariants(): DesignClaim[];
  /** Stays the same from one version to the next, as long as the claim on this line tests the same thing. */
  claimCodeAt(line: number): string;
  /** What the claims read, and which code has run so far. Call it between runs. */
  inspect(): InspectedCase | undefined;
  /** How the run as written goes on for a while without its `runUntil`. Undefined unless that has cut it short. */
  sequel(): DesignRun | undefined;
  /** The records of the run as written, had none of its faults happened. */
  withoutFaults(): TraceRecord[];
}

/** Gives a participant's fields after a record, each as `promised = 2`. It never goes back to an earlier record. */
export type FieldReader = (who: string, seq: number) => string[];

/** Plain data. */
export interface DesignRun {
  plan: DesignPlan;
  /** Up to the end. Their times include `preludeMs`. */
  records: TraceRecord[];
  /** When the claims were judged, in the author's time. With `runUntil`, it can be long after the last record. */
  endMs: number;
  /**
   * - `finished`: nothing is left to happen, and nobody waits who isn't meant to.
   * - `hang`: somebody waits for ever, although nothing was lost. As written, also if `hiddenHangs` finds any.
   * - `stranded`: somebody waits for ever, after a lost message, a crash or a fault that never ends.
   * - `cutShort`: `runUntil` ended it while more was to happen.
   * - `endless`: it reached a limit.
   * - `mistake`: the code threw a TypeError or the like.
   */
  ending: 'finished' | 'hang' | 'stranded' | 'cutShort' | 'endless' | 'mistake';
  /** Present if it is `endless` or has a `mistake`. Only `claim.always` is judged then. */
  error?: (DesignDiagnostic & { who?: string }) | undefined;
  claims: ClaimResult[];
  /** Who still waits at the end, other than for a timer. */
  waiting: Waiter[];
  /** The lines of the author's message faults that hit nothing. */
  unusedFaults: number[];
  /** What an added message fault has done to the messages behind it on a connection to a store. */
  knockOnFaults: Disturbance[];
  /** By participant, the fields that changed and would survive a crash. */
  durableFields: Record<string, string[]>;
  /** Only on a `hang` in which the code keeps going. The run then ends after the loop's first rounds. */
  livelock?: Livelock;
  /** Only on a counterexample, whose diagram names what a crash has prevented. */
  asWritten?: DesignRun;
  /** Only on a run as written and on a counterexample. */
  crashes?: DesignCrash[];
  /** Only on a run as written: a sentence for each missed fault that no claim's verdict mentions. */
  missedFaults?: string[];
  /** Only on a counterexample. */
  cause?: DesignCause;
  /** Only on a run on a real ZooKeeper. `delayed` has the sends that a `fault.delay` hit. */
  real?: { delayed: number[] };
}

export interface Livelock {
  /** Those whose code loops. */
  who: string[];
  line: number;
  /** How often they went round before the run reached its limit, and how many records that took. */
  rounds: number;
  records: number;
  /** In the author's time. */
  shownUntilMs: number;
}

export interface DesignCrash {
  who: string;
  seq: number;
  /** What it had in the fields that were reset: `memory.votedFor = Ana`. */
  erased: string[];
  /** Present if the crash ended code of its own, and nothing runs in its place after the restart. */
  unresumed?: { line: number; restartSeq: number } | undefined;
}

/** How a counterexample differs from the run as written. */
export interface DesignCause {
  /** A sentence for each race, and for each restart that has nothing to do. */
  notes: string[];
  /** The records at which the racing events take effect. */
  racing: number[];
}

export interface UnjudgedDesignRun extends Pick<DesignRun, 'records' | 'endMs' | 'unusedFaults' | 'knockOnFaults'> {
  hasSetLength: boolean;
  isCutShort: boolean;
  failure: Pick<DesignRun, 'ending' | 'error'> | undefined;
}

export interface ClaimResult {
  claim: DesignClaim;
  /** The value of its function in this run, whether or not the run has tested it. */
  holds: boolean;
  /** What it read, if it is false or shows a bug: `Bank’s charges = 2`. */
  read: string;
  /** The record at which it became false, or at which a bug became true. Absent if it was so from the start. */
  seq?: number;
  /** Whether the reading that decided it depended on the time. */
  hasReadClock?: boolean;
  /** Present if the claim returns no boolean. It describes what it has returned in the run as written. */
  truthyValue?: string;
  /** Present if only the clock turned it, at this time after that record. It includes `preludeMs`. */
  atMs?: number;
  /** Only in a run as written, and if the claim is true. Its gaps and caveats call the claim “It”. */
  verdict?: Verdict;
  /** Likewise. A sentence on what `zk.lock` or `zk.semaphore` has done for the design. */
  reliance?: string;
}

export interface Waiter {
  who: string;
  line: number;
  /** The step at which it began to wait. */
  seq: number;
  /** The call that hasn't been answered, if it waits for one. */
  call?: { id: string; to: string; label: string };
  /** Where its chain of calls ends: at a request to ZooKeeper, or else at a promise. Absent if it ends at an unanswered call. */
  blocked?: { who: string; line: number; request: string | undefined };
}
