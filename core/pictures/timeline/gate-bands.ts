/** Shows the account of a gate on a timeline. */
import { gateWords, isPartial } from '../../analysis/check/gate-story.ts';
import { type GateAccount, unexplainedIn } from '../../analysis/facts/gate/account.ts';
import type { Band } from './timeline.ts';

/**
 * A false belief gets a band on its own lane, since those who hold the gate meanwhile have done nothing wrong. Only where nothing
 * shows who was wrong does a band lie between the claimants.
 *
 * @param laneOf the id of a process's lane.
 */
export function gateBands(account: GateAccount, laneOf = (who: string): string => who): Band[] {
  const { holds, it } = gateWords(account.gate.kind);
  const mistakes = account.falseBeliefs.map((belief): Band => ({
    between: [laneOf(belief.who), laneOf(belief.who)],
    fromMs: belief.fromMs,
    toMs: belief.toMs,
    isAtLeast: isPartial(belief),
    label: `${belief.who} thinks it still ${holds}`,
    short: `${belief.who} is wrong`,
  }));
  const excesses = unexplainedIn(account).map((excess): Band => ({
    between: [laneOf(excess.beliefs[0]!.who), laneOf(excess.beliefs.at(-1)!.who)],
    fromMs: excess.fromMs,
    toMs: excess.toMs,
    isAtLeast: isPartial(excess),
    label: `${excess.beliefs.length} claim ${it}`,
  }));
  return [...mistakes, ...excesses];
}
