import { trialOutcome, type Trial } from '../serve/trial/trial.ts';
import { type Incident, incidentsIn } from '../../incident/incident.ts';
import type { Aftermath } from '../../incident/aftermath.ts';
import { capitalizeName, type NameOf } from '../../incident/names.ts';
import { incidentHeadline } from '../../incident/headline.ts';
import type { Headline } from '../../incident/wording.ts';
import { claimLine } from './report.ts';
import type { Options } from './options.ts';
import { saveText } from './out-file.ts';
import { incidentPage } from './incident-output.ts';

/**
 * Prints how a trial ended, and draws it with `--out`.
 *
 * @returns the exit status.
 * @throws {UsageError} after printing, if the picture cannot be written.
 */
export function reportTrial(trial: Trial, { out, json }: Options): number {
  const outcome = trialOutcome(trial);
  const page = out === undefined ? undefined : trialPage(trial);
  let failure: Error | undefined;
  try {
    if (out !== undefined && page !== undefined) saveText(out, page);
  } catch (error) {
    failure = error as Error;
  }
  if (json) process.stdout.write(`${JSON.stringify(outcome)}\n`);
  else {
    const lines = outcome.claims.map((claim) => claimLine(claim, process.stdout.isTTY));
    for (const { fault, atMs, failed = 'its time did not come' } of outcome.faults)
      if (atMs === undefined) lines.push(`This fault did not happen: ${fault} (${failed})`);
    if (out !== undefined && !failure)
      lines.push(page === undefined ? 'No lock was used, so there is no picture' : `The picture: ${out}`);
    process.stdout.write(lines.map((line) => `${line}\n`).join(''));
  }
  if (failure) throw failure;
  return outcome.passed ? 0 : 1;
}

/** @returns the lock that a claim is about, or else the one with the worst incident, as `zootrope open` draws it; undefined if there was none. */
export function trialPage(trial: Trial): string | undefined {
  const { observer, claims, plan, ensemble } = trial;
  const expired = new Set(plan.all.flatMap((status) => status.expired ?? []));
  // A client whose session a fault ended was not silent before, so there is no countdown to draw.
  const queues = observer.queues().map((queue) => ({
    ...queue,
    ephemerals: queue.ephemerals.map((ephemeral) =>
      expired.has(ephemeral.session) ? { ...ephemeral, timeoutMs: undefined } : ephemeral,
    ),
  }));
  const checked = claims.find(({ violations }) => violations.length > 0) ?? claims[0];
  const incident = incidentsIn(queues).find(({ path }) => checked === undefined || path === checked.lock);
  if (!incident) return undefined;
  const aftermath = lateWritesIn(incident, trial);
  const isForced = !aftermath && incident.lost !== undefined && expired.has(incident.lost.ephemeral.session);
  const { nameOf } = observer;
  const headline = isForced ? forcedExpiry(incident, nameOf) : incidentHeadline(incident, { nameOf, aftermath });
  const notes = plan.all.flatMap(({ fault, atMs }) =>
    atMs === undefined ? [] : [`Fault at ${new Date(atMs).toISOString().slice(11, 23)}: ${fault}`],
  );
  const history = { queues, fromMs: 0, toMs: ensemble.dateMs(), transactions: 0, gaps: [], notes };
  return incidentPage({ incident, nameOf, headline, aftermath }, history);
}

function forcedExpiry({ path, lost, successor }: Incident, nameOf: NameOf): Headline {
  const passed = successor ? ` ${capitalizeName(nameOf(successor.ephemeral.session))} got it after that.` : '';
  const text = `${capitalizeName(nameOf(lost!.ephemeral.session))} lost ${path} while holding it: a fault ended its session.${passed}`;
  return { text, topic: successor ? 'overlapping-holders' : 'absent-holder' };
}

/** A client that writes after the lock has passed to another still believes that it holds it. */
function lateWritesIn({ path, lost }: Incident, { observer, claims }: Trial): Aftermath | undefined {
  if (!lost) return undefined;
  const { session } = lost.ephemeral;
  // The same client, though on a new session.
  const name = observer.nameOf(session);
  const writes = claims
    .filter(({ lock }) => lock === path)
    .flatMap(({ violations }) => violations)
    .filter((violation) => violation.atMs >= lost.toMs && observer.nameOf(violation.session) === name)
    .map(({ atMs }) => atMs);
  return writes.length === 0 ? undefined : { name, session, writes, believesUntilMs: writes.at(-1)!, clock: 'leader' };
}
