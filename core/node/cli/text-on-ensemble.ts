/** `zootrope run TEXT.txt --on HOST` */
import { proofOf, type Proof } from '../../fence/prove.ts';
import { sessionTimeoutOf } from '../../language/parse/settings.ts';
import { judgeRealRun, realSetupOf } from '../../language/real-run.ts';
import type { TextRun } from '../../language/run.ts';
import { timeNeeded } from '../../language/unjudged-run.ts';
import { playText } from '../live/play-text.ts';
import { readOnOption } from '../wire/servers.ts';
import { onEnsemble } from './on-ensemble.ts';
import type { Options } from './options.ts';

export async function proveOnEnsemble(text: string, simulated: Proof, options: Options): Promise<Proof> {
  const { script, setup, run } = simulated.played as Required<TextRun>;
  const namedMs = Math.max(0, ...script.expects.map(({ claim }) => timeNeeded(claim, setup)));
  const leastMs = setup.restMs === undefined ? namedMs : run.endMs;
  const trace = await onEnsemble(readOnOption(options.on!), options, {
    sessionTimeoutMs: sessionTimeoutOf(script.settings),
    isIsolated: true,
    headerIn: (environment) => ({ ...run.trace.header, text, vantage: 'client', ...environment }),
    play: (live) => playText(live, { script, setup: realSetupOf(script, setup), leastMs }),
  });
  return proofOf(judgeRealRun(trace, { draws: false }), trace.header.seed);
}
