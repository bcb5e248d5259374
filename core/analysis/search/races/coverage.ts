import { sum } from '../../../collections/sum.ts';
import type { CostedSteps } from './fairly.ts';

/** Shares of all sweeps, from 0 to 1. */
export interface CoverageGaps {
  untried: number;
  /** Tried with only some of their times. */
  unfinished: number;
}

/** How far one stage got. A sweep varies one start, or one fault at one place, on top of a base run. */
export class StageCoverage {
  /** The runs that it is to add a change to. */
  bases = 0;
  #begunBases = 0;
  #sweeps = 0;
  #begunSweeps = 0;
  #finishedSweeps = 0;

  /** @returns the sweeps of one base, which are counted as they begin and finish. */
  begin(sweeps: readonly CostedSteps[][]): CostedSteps[][] {
    this.#begunBases++;
    this.#sweeps += sweeps.flat().length;
    return sweeps.map((group) => group.map((sweep) => this.#counted(sweep)));
  }

  *#counted(sweep: CostedSteps): CostedSteps {
    this.#begunSweeps++;
    yield* sweep;
    this.#finishedSweeps++;
  }

  /** A base that wasn't begun counts like an average one. */
  static gapsOf(stages: readonly StageCoverage[]): CoverageGaps {
    const all = sum(stages.map((each) => (each.#sweeps * each.bases) / Math.max(1, each.#begunBases)));
    const begun = sum(stages.map((each) => each.#begunSweeps));
    const finished = sum(stages.map((each) => each.#finishedSweeps));
    return { untried: all === 0 ? 0 : 1 - begun / all, unfinished: all === 0 ? 0 : (begun - finished) / all };
  }
}
