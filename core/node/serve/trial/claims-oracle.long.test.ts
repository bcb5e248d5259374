import { describe, expect, test } from 'vitest';
import { sampledSeeds } from '../../../../e2e/suite/sampled.ts';
import { damages, judgeStory, type Damage, type JudgedStory, type Work } from './fixtures/lock-story.ts';

async function judgeAll(work: Work, runs: number, damage?: Damage): Promise<JudgedStory[]> {
  const judged: JudgedStory[] = [];
  for (const seed of sampledSeeds(runs)) judged.push(await judgeStory(work, seed, damage));
  return judged;
}

const isFalse = ({ truth, said }: JudgedStory): boolean => said !== "can't tell" && said !== truth;

describe.each<Work>(['writes', 'deletes', 'requests'])('a check of %s', (work) => {
  test('tells the truth about whole runs', async () => {
    const judged = await judgeAll(work, 1000);
    expect(new Set(judged.map(({ said }) => said))).toContain('held');
    expect(new Set(judged.map(({ said }) => said))).toContain('broke');
    expect(judged.filter(isFalse)).toEqual([]);
    expect(judged.filter(({ said }) => said === "can't tell")).toEqual([]);
  });

  test.each(damages)('never says the opposite of the truth: %s', async (damage) => {
    expect((await judgeAll(work, Math.floor(1000 / damages.length), damage)).filter(isFalse)).toEqual([]);
  });
});
