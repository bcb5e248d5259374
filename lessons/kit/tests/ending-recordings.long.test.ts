import { existsSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sessionsOf } from '../../../core/analysis/facts/sessions.ts';
import { replay } from '../../../core/kernel/replay.ts';
import { readSetting } from '../../../core/node/cli/options.ts';
import { readTrace, writeTrace } from '../../../core/trace/ndjson.ts';
import { lessons } from '../../index.ts';
import { choose } from '../choose.ts';
import { gistOf, readRecording, recordingsFolder, simulatedEndings } from '../fixtures/ending-recordings.ts';
import { actorsIn, play, verdicts } from '../run.ts';
import { recordedTake } from '../source/finished/recorded-take.ts';

const recorded = lessons.filter((lesson) => existsSync(recordingsFolder(lesson)));

test.each(recorded)('$id has its ending’s own runs on a real ZooKeeper (else: npm run record)', (lesson) => {
  const endings = simulatedEndings(lesson);
  expect(readdirSync(recordingsFolder(lesson))).toHaveLength(endings.length);
  for (const { script, simulated } of endings) {
    const recording = readRecording(lesson, script.variant)!;
    const text = writeTrace(recording.trace);
    const trace = readTrace(text);
    expect(trace.header).toMatchObject({ world: 'live', ensemble: expect.stringMatching(/^Apache ZooKeeper \d/) });
    expect(gistOf(lesson, script, trace)).toEqual(gistOf(lesson, script, simulated));
    expect(writeTrace(replay(trace, actorsIn(lesson, trace)))).toBe(text);

    const { quotes, command } = recordedTake(lesson, recording, script);
    expect(quotes.length).toBeGreaterThanOrEqual(2);
    for (const { line } of quotes) expect([...sessionsOf(trace).owners.keys()]).toContain(/0x\w+/.exec(line)![0]);
    expect(JSON.stringify(recording)).not.toMatch(/127\.0\.0\.1|localhost|zootrope-ensemble/);

    // The command repeats this experiment, and exits with 0.
    const knobs = (command.match(/(?<=--set )\S+/g) ?? []).map(readSetting);
    const choices = choose(lesson, { variant: /\/(\S+)/.exec(command)![1], knobs });
    const unmet = verdicts(choices.variant, trace).filter(({ verdict }) => verdict !== 'holds');
    expect(play(lesson, choices).records, command).toEqual(simulated.records);
    expect(unmet, command).toEqual([]);
  }
});
