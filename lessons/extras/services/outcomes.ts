import type { Times } from './cells.ts';
import { type ClientId, clients, runTrial, type ServiceTrial, trialText, type TroubleId, troubles } from './trials.ts';

/** The runs of one trial, simulated or real. */
export interface TrialRuns extends Times {
  client: ClientId;
  trouble: TroubleId;
}

/** A simulated run shows more than its times. */
export interface Simulated extends TrialRuns {
  trials: readonly ServiceTrial[];
}

export function runsIn<R extends TrialRuns>(all: readonly R[], client: ClientId, trouble: TroubleId): R | undefined {
  return all.find((candidate) => candidate.client === client && candidate.trouble === trouble);
}

/** Runs every trial that has a text, except `killed-restart`, which has no column in the tables. */
export function simulateTrials(): Simulated[] {
  return clients.flatMap((client) =>
    troubles
      .filter((trouble) => trouble !== 'killed-restart' && trialText(client, trouble))
      .map((trouble) => runsOf(client, trouble)),
  );
}

/** Most trials hardly depend on chance, so only those whose first two runs differ get more. */
function runsOf(client: ClientId, trouble: TroubleId): Simulated {
  const under = (seeds: readonly number[]) => seeds.map((seed) => runTrial(client, trouble, seed));
  const runs = under([1, 2]);
  const [first = 0, second = 0] = runs.map(({ nextMs }) => nextMs ?? 0);
  if (Math.abs(first - second) > 300) runs.push(...under([3, 4, 5, 6, 7, 8, 9, 10]));
  return {
    client,
    trouble,
    nextMs: runs.map((run) => run.nextMs),
    toldMs: runs.map((run) => run.toldMs),
    trials: runs,
  };
}
