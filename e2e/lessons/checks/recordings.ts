import { readdirSync } from 'node:fs';
import { expect } from 'vitest';
import { sessionsOf } from '../../../core/analysis/facts/sessions.ts';
import { replay } from '../../../core/kernel/replay.ts';
import { readSetting } from '../../../core/node/cli/options.ts';
import { readTrace, writeTrace } from '../../../core/trace/ndjson.ts';
import { choose } from '../../../lessons/kit/choose.ts';
import { gistOf, readRecording, recordingsFolder } from '../../../lessons/kit/fixtures/ending-recordings.ts';
import type { LessonRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { actorsIn, verdicts } from '../../../lessons/kit/run.ts';
import { pickedRun } from '../../../lessons/kit/source/finished/picked-run.ts';
import { recordedTake } from '../../../lessons/kit/source/finished/recorded-take.ts';

export function expectCurrentRecordings({ lesson, beats, simulate, play }: LessonRuns): void {
  const endings = beats().find((beat) => beat.kind === 'end')!.runs;
  expect(readdirSync(recordingsFolder(lesson))).toHaveLength(endings.length);
  for (const { script } of endings) {
    const simulated = pickedRun(lesson, script, {}, simulate).trace;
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
    expect(play(choices).records, command).toEqual(simulated.records);
    expect(unmet, command).toEqual([]);
  }
}
