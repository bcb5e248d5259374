import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { designPairs, withoutAssumptions } from '../../../core/authoring/design/fixtures/pairs.ts';
import { sum } from '../../../core/collections/sum.ts';
import { measured, medianOf, repeated, type Measured } from './rounds.ts';
import { root } from './site.ts';

interface SearchCost {
  cpuMs: number;
  isBroken: boolean;
}

type Figures = Record<string, number>;

/** Each round has a process of its own, as `zootrope break` does. */
export async function benchDesigns(rounds: number, progress: (line: string) => void, against?: string) {
  async function measure(): Promise<Figures> {
    const ours = await outputOf<Figures>('design-costs.js', root);
    return { ...ours, ...(against && ofOther(await outputOf<Figures>('design-costs.js', against))) };
  }
  return { ...(await repeated(measure, rounds, progress)), ...(await benchPairs(progress, against)) };
}

/** It takes minutes and already spans 56 searches, so it has only one round. */
async function benchPairs(progress: (line: string) => void, against?: string): Promise<Record<string, Measured>> {
  async function search(kind: 'bug' | 'fix'): Promise<SearchCost[][]> {
    const costs: SearchCost[][] = [];
    for (const checkout of against ? [root, against] : [root]) {
      progress(`  searching each ${kind} of ${designPairs.length} pairs, in ${checkout}`);
      const names = readFileSync(`${checkout}/dist/core/machines/program/design-protocol.js`, 'utf8');
      const sources = designPairs.map((pair) =>
        names.includes("'assume'") ? pair[kind] : withoutAssumptions(pair[kind]),
      );
      costs.push(await outputOf('design-pairs.js', checkout, JSON.stringify(sources)));
    }
    return costs;
  }
  const bugs = await search('bug');
  const fixes = await search('fix');
  const isFoundByAll = (_: SearchCost, index: number): boolean => bugs.every((costs) => costs[index]!.isBroken);
  const [ours, theirs] = bugs.map((costs, side): Figures => ({
    'bugs found': costs.filter(({ isBroken }) => isBroken).length,
    'fixes flagged': fixes[side]!.filter(({ isBroken }) => isBroken).length,
    'median to a counterexample, ms of CPU': medianOf(costs.filter(isFoundByAll).map(({ cpuMs }) => cpuMs)),
    'searches of all fixes, s of CPU': sum(fixes[side]!.map(({ cpuMs }) => cpuMs)) / 1000,
  }));
  const figures = { ...ours, ...(theirs && { ...ofOther(theirs), ...cpuRatios(ours!, theirs) }) };
  return Object.fromEntries(Object.entries(figures).map(([name, value]) => [name, measured([value])]));
}

function ofOther(figures: Figures): Figures {
  return Object.fromEntries(Object.entries(figures).map(([name, value]) => [`other: ${name}`, value]));
}

function cpuRatios(ours: Figures, theirs: Figures): Figures {
  const names = Object.keys(ours).filter((name) => name.endsWith('of CPU'));
  return Object.fromEntries(names.map((name) => [`this / other: ${name.split(',')[0]}`, ours[name]! / theirs[name]!]));
}

async function outputOf<Output>(script: string, checkout: string, input = ''): Promise<Output> {
  const running = promisify(execFile)(process.execPath, [
    '--expose-gc',
    `${root}/e2e/scripts/bench/${script}`,
    checkout,
  ]);
  running.child.stdin!.end(input);
  return JSON.parse((await running).stdout) as Output;
}
