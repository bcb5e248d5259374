/** Sets the real runs of a design beside its simulation. */

import { compareRuns, type Answer, type Comparison, type KeyEvent } from '../../../analysis/check/comparison.ts';
import { groupBy } from '../../../collections/group-by.ts';
import { expiriesOf } from '../../../analysis/facts/sessions.ts';
import { preludeMs, type DesignClaim } from '../../../machines/program/design-protocol.ts';
import { roundToMicros } from '../../../simulator/scenario/faults.ts';
import type { Trace } from '../../../trace/record.ts';
import type { DesignRun } from '../design.ts';
import { hangsOf, inCase, nameOf } from '../findings.ts';
import type { RealCase } from './judge-real-case.ts';
import { storyEventsIn, withoutNumbers } from './story.ts';

export function joinComparisons(parts: readonly Comparison[]): Comparison {
  const answers = parts.map(({ agrees }) => agrees);
  const notable = parts.filter(({ agrees }) => parts.length === 1 || agrees !== true);
  return {
    agrees: answers.includes(false) ? false : answers.includes(null) ? null : true,
    says:
      notable.length > 0
        ? notable.map(({ says }) => says).join(' ')
        : 'The real run agrees with the simulation in every case.',
    claims: parts.flatMap(({ claims }) => claims),
    events: parts.flatMap(({ events }) => events),
    reasons: [...new Set(parts.flatMap(({ reasons }) => reasons))],
  };
}

/** @param trace of this case alone. */
export function compareCase(each: RealCase, trace: Trace): Comparison {
  const { simulated, asWritten: real } = each;
  const expected: Trace = {
    header: { ...trace.header, world: 'sim', vantage: 'omniscient' },
    records: simulated.records,
  };
  const [simulatedEvents, realEvents] = keyEvents(simulated, real);
  const { says, claims, events, ...rest } = compareRuns(
    verdictsOf(each),
    { trace: expected, events: [...simulatedEvents, ...expiries(simulated, expected)] },
    { trace, events: [...realEvents, ...expiries(real, trace)] },
  );
  const authorsTime = (atMs: number | null) => (atMs === null ? null : roundToMicros(atMs - preludeMs));
  return {
    ...rest,
    says: inCase(each, says),
    claims: claims.map((claim) => ({ ...claim, text: inCase(each, claim.text) })),
    events: events.map(({ text, simulatedMs, realMs }) => ({
      text: inCase(each, text),
      simulatedMs: authorsTime(simulatedMs),
      realMs: authorsTime(realMs),
    })),
  };
}

function verdictsOf({ plan, simulated, asWritten: real, isStopped }: RealCase): Comparison['claims'] {
  const answerOf = (holds: boolean | undefined): Answer =>
    holds === undefined ? 'unknown' : holds ? 'holds' : 'broken';
  const row = (text: string, holdsIn: (run: DesignRun) => boolean | undefined) => ({
    text,
    simulated: answerOf(holdsIn(simulated)),
    real: answerOf(holdsIn(real)),
  });
  const claimRow = (made: DesignClaim) => ({
    line: made.line,
    ...row(made.text, ({ claims }) => claims.find(({ claim }) => claim === made)?.holds),
  });
  const implied = [
    row('Nobody waits for ever.', (run) => (isStopped && run === real ? undefined : hangsOf(run).length === 0)),
    row('No assertion fails.', ({ claims }) => !claims.some(({ claim }) => claim.isAssertion)),
    row('The code runs to its end.', ({ error }) => !error),
  ];
  return [
    ...plan.claims.map(claimRow),
    ...implied.filter((each) => each.simulated === 'broken' || each.real === 'broken'),
  ];
}

/** @returns for both runs, the turning points, and whatever happens more often in one of them. */
function keyEvents(...runs: [DesignRun, DesignRun]): [KeyEvent[], KeyEvent[]] {
  const events = runs.flatMap(({ plan, records }, side) =>
    records
      .flatMap((record) => storyEventsIn(plan, record))
      .map((event) => ({ ...event, side, text: `${nameOf(plan, event.who)} ${event.text}` })),
  );
  const sides: [KeyEvent[], KeyEvent[]] = [[], []];
  for (const [pattern, alike] of groupBy(events, ({ text }) => withoutNumbers(text))) {
    const isBalanced = 2 * alike.filter(({ side }) => side === 0).length === alike.length;
    if (isBalanced && !alike[0]!.isKey) continue;
    const text = alike.every((event) => event.text === alike[0]!.text) ? alike[0]!.text : pattern;
    for (const { side, atMs } of alike) sides[side]!.push({ text, atMs });
  }
  return sides;
}

/** A real run sees an expiry only if it deletes a znode. */
function expiries({ plan, records }: DesignRun, trace: Trace): KeyEvent[] {
  return expiriesOf(trace)
    .filter(({ record: { session, atMs } }) =>
      records.some((each) => each.kind === 'znode' && each.owner === session && each.atMs >= atMs),
    )
    .map(({ who, record }) => ({ text: `${nameOf(plan, who)}’s session expires`, atMs: record.atMs }));
}
