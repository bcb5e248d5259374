import { sum } from '../../../collections/sum.ts';
import type { CostedSteps } from './fairly.ts';

/** How far one stage got. A sweep varies one start, or one fault at one place, on top of a base run. */
export class StageCoverage {
  /** The runs that it is to add a change to. */
  bases = 0;
  #begunBases = 0;
  #sweeps = 0;
  #finishedSweeps = 0;

  /** @returns the sweeps of one base, which are counted as they finish. */
  begin(sweeps: readonly CostedSteps[][]): CostedSteps[][] {
    this.#begunBases++;
    this.#sweeps += sweeps.flat().length;
    return sweeps.map((group) => group.map((sweep) => this.#counted(sweep)));
  }

  *#counted(sweep: CostedSteps): CostedSteps {
    yield* sweep;
    this.#finishedSweeps++;
  }

  /** @returns the share of the stages' sweeps that are unfinished. A base that wasn't begun counts like an average one. */
  static untriedShare(stages: readonly StageCoverage[]): number {
    const all = sum(stages.map((each) => (each.#sweeps * each.bases) / Math.max(1, each.#begunBases)));
    return all === 0 ? 0 : 1 - sum(stages.map((each) => each.#finishedSweeps)) / all;
  }
}
