/** Runs code as often as a verdict needs, and checks that the runs repeat. */
import { playCalls } from '../../../language/own-code/play-calls.ts';
import type { TextRun } from '../../../language/run.ts';
import { defaultSeed } from '../../../search/opponent.ts';
import { notTested, resultOf, type CallsResult } from '../result.ts';
import { searchCalls } from '../search.ts';
import type { CreateCaller, TryCallsOptions } from './options.ts';
import { VirtualRun } from './virtual-run.ts';

class SpoiledRun extends Error {}

const unrepeatable =
  'the run does not repeat, so your code keeps state between runs or has its own source of time or chance; create breakers, queues and caches inside the function that you give tryCalls';

/** Paths and error messages may contain ids from a counter, and the service ignores both. */
const behaviourOf = ({ run }: TextRun): string =>
  JSON.stringify(
    run!.trace.records.map((record) => [
      record.atMs,
      record.actor,
      record.kind === 'step' && [record.event.type, record.event['key'], 'error' in record.event],
    ]),
  );

export async function judgeCode(text: string, create: CreateCaller, options: TryCallsOptions): Promise<CallsResult> {
  const behaviours = new Map<string, string>();

  async function runText(variant: string, repeats: boolean): Promise<TextRun> {
    const added = variant.slice(text.trimEnd().length).trim().replaceAll('\n', '” and “');
    const remark = added && ` (the search added “${added}”)`;
    const played = await playCalls(variant, options.seed ?? defaultSeed, async (plan) => {
      for (let isFirst = true; ; isFirst = false) {
        const run = new VirtualRun(plan, options);
        const trace = await run.play(create);
        if (run.sandbox.failure !== undefined) throw new SpoiledRun(run.sandbox.failure + remark);
        // A module may draw random numbers as it loads, which it won't do again.
        if (!(isFirst && run.sandbox.work.hasImported)) return trace;
      }
    });
    const behaviour = behaviourOf(played);
    if ((behaviours.get(variant) ?? behaviour) !== behaviour) throw new SpoiledRun(unrepeatable);
    behaviours.set(variant, behaviour);
    if (repeats) await runText(variant, false);
    return played;
  }

  try {
    if (!options.search) return resultOf(await runText(text, true));
    const result = await searchCalls(text, runText);
    // A fault may have left state behind, and so misled the rest of the search.
    await runText(text, false);
    return result;
  } catch (error) {
    if (error instanceof SpoiledRun) return notTested(error.message);
    throw error;
  }
}
