import { expect, test } from 'vitest';
import { HeroRun } from './hero-play.ts';

const frameMs = 50;

function runFor(screenMs: number): HeroRun {
  const run = new HeroRun();
  run.restart();
  for (let atMs = 0; atMs < screenMs; atMs += frameMs) run.advance(frameMs);
  return run;
}

/** The presses cover more than one round of the run, after which it starts again. */
test.each(Array.from({ length: 24 }, (_, nth) => nth * 850))(
  'a freeze after %i ms makes two holders, and the frozen one erases the other’s line within ten seconds',
  (pressMs) => {
    const run = runFor(pressMs);
    expect(run.play.holds('twoHolders') || run.play.holds('lost')).toBe(false);
    run.freezeHolder();
    const replies = new Set([run.reply]);
    for (let atMs = 0; run.advance(frameMs) === undefined; atMs += frameMs) {
      expect(atMs).toBeLessThan(10_000);
      replies.add(run.reply);
    }
    const culprit = String(run.play.number('culprit'));
    expect([...replies, run.reply]).toEqual([
      expect.stringContaining(`${culprit} is frozen`),
      expect.stringContaining('Two holders'),
      expect.stringContaining(`${culprit} woke, and erased ${run.play.number('victim')}’s line`),
    ]);
  },
);
