import { choose, type RunRequest } from '../../../lessons/kit/choose.ts';
import { faultTargets, type Model } from '../../../lessons/kit/model.ts';
import { decisionsInSentence } from '../../authoring/language/parse/convert-faults.ts';
import { isServer, serverNames } from '../../simulator/scenario/faults.ts';
import { asUsage } from '../../text/usage-error.ts';

/**
 * @param liveServers the size of the real ensemble, for a run on one.
 * @returns the link forms of all `--decide` options. A link form has no spaces, so anything else is a sentence.
 */
export function readDecisions(
  lesson: Model,
  request: RunRequest,
  decide: readonly string[],
  liveServers?: number,
): string[] {
  return decide.flatMap((text) => {
    if (!/\s/.test(text)) return [text];
    const { variant, knobs } = choose(lesson, request);
    const simulated = faultTargets(variant, knobs).filter(isServer);
    const servers = liveServers === undefined || simulated.length === 0 ? simulated : serverNames(liveServers);
    return asUsage('--decide: ', () => decisionsInSentence(text, servers));
  });
}
