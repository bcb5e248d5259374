/** In which order the search spends its budget. */

import { raceKinds, type ChangeKind, type RaceKind } from './variation.ts';

/** Adds a change of one of the kinds in `adds`: to the calm run, or to each run that a kind in `to` has changed. */
export interface RaceStagePart {
  adds: readonly ChangeKind[];
  to?: readonly ChangeKind[];
}

export interface SearchStage {
  parts: RaceStagePart[];
  /** It ends once this share of the budget is spent, so what it leaves goes to the later ones. */
  until: number;
  /** If its counterexample needs an unusually long fault, the next stage may still find a better one. */
  yieldsIfLong?: boolean;
  /**
   * It tries only the most promising pairs, which the last stage would seldom reach.
   * - `brief`: both faults are as short as they can be.
   * - `errorPaths`: the first only just leads to a call that the calm run never makes, and the second hits that call.
   */
  focus?: 'brief' | 'errorPaths';
}

const failures = raceKinds.filter((kind) => kind !== 'delay' && kind !== 'seed');
const losses: RaceKind[] = ['drop', 'fail', 'kill', 'halt'];
const withStart = (kinds: readonly ChangeKind[]): RaceStagePart[] => [
  { adds: kinds, to: ['start'] },
  { adds: ['start'], to: kinds },
];

/** The simplest first. */
export const stages: readonly SearchStage[] = [
  { parts: [{ adds: ['start'] }], until: 0.1 },
  { parts: [{ adds: ['seed'] }], until: 0.13 },
  { parts: [{ adds: ['delay'] }], until: 0.25 },
  { parts: [{ adds: failures }], until: 0.5 },
  { parts: [{ adds: ['start'], to: ['start', 'seed'] }], until: 0.53 },
  { parts: withStart(['delay']), until: 0.61, yieldsIfLong: true },
  { parts: withStart(failures), until: 0.71 },
  { parts: [{ adds: losses, to: losses }], until: 0.79, focus: 'brief' },
  { parts: [{ adds: raceKinds, to: raceKinds }], until: 0.9, focus: 'errorPaths' },
  { parts: [{ adds: raceKinds, to: raceKinds }], until: 1 },
];

export const isOfPairs = ({ parts }: SearchStage): boolean => parts[0]!.to !== undefined;
