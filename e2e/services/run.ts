/**
 * Runs the trials of the lock services on real Redis, etcd and PostgreSQL servers, and prints the machine's times beside theirs:
 *
 *   npm run services [-- CLIENT… TROUBLE… --runs N --record]
 *
 *   CLIENT, TROUBLE   only these, such as `etcd` or `stale-failover`; all unless given
 *   --runs N          how often; once unless given. Each time takes about two minutes
 *   --record          rewrites the entries of lessons/extras/services/measured.json that it ran. Those of `cut-off` stay: they were
 *                     measured with dropped packets, which is closer to a real cut than a relay
 *
 * Exit status: 0 they agree, 1 they differ or the servers can't be had, 2 bad usage.
 */
import { parseArgs } from 'node:util';
import { announce } from '../servers/finding.ts';
import { cases, type Case } from './cases.ts';
import { agreementOf } from './compare.ts';
import { findTools } from './find-tools.ts';
import { runRealTrials, type RealRun } from './real-trials.ts';
import { record } from './record.ts';
import { tableOf } from './table.ts';

/** @throws what is wrong with the arguments. */
function ordersOf(args: string[]): { chosen: Case[]; times: number; records: boolean } {
  const options = { runs: { type: 'string' }, record: { type: 'boolean' } } as const;
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const times = Number(values.runs ?? 1);
  if (!Number.isInteger(times) || times < 1)
    throw new Error(`--runs takes a whole number from 1, not "${values.runs}"`);
  const known = new Set<string>([...cases.map(({ client }) => client), ...cases.map(({ trouble }) => trouble)]);
  const unknown = positionals.find((word) => !known.has(word));
  if (unknown !== undefined) throw new Error(`"${unknown}" can't be run here. These can: ${[...known].join(', ')}`);
  const isChosen = (trial: Case, key: keyof Case) =>
    positionals.includes(trial[key]) || !cases.some((other) => positionals.includes(other[key]));
  const chosen = cases.filter((trial) => isChosen(trial, 'client') && isChosen(trial, 'trouble'));
  if (chosen.length === 0) throw new Error(`"${positionals.join(' ')}" can't be run here: see docs/fidelity/others.md`);
  return { chosen, times, records: values.record === true };
}

async function main({ chosen, times, records }: ReturnType<typeof ordersOf>): Promise<number> {
  const { found: tools, missing } = findTools();
  if (!tools) throw new Error(missing);
  const runs: RealRun[] = [];
  for (let time = 1; time <= times; time++) {
    announce(`${chosen.length} trials side by side, run ${time} of ${times}`);
    runs.push(...(await runRealTrials(chosen, tools)));
  }
  const trials = chosen.map(({ client, trouble }) =>
    runs.filter((run) => run.client === client && run.trouble === trouble),
  );
  const differing = runs.map(agreementOf).filter((agreed) => !agreed.order || !agreed.times).length;
  console.log(
    Object.entries(tools.versions)
      .map((pair) => pair.join(' '))
      .join(', '),
  );
  console.log(`Seconds after the trouble began; - is not within 46 s.\n\n${tableOf(trials)}\n`);
  console.log(
    `${runs.length - differing} of ${runs.length} runs agree with the machine, in order and within a second.`,
  );
  if (records) record(trials, tools.versions);
  return differing === 0 ? 0 : 1;
}

function ordersOrComplaint(): ReturnType<typeof ordersOf> | undefined {
  try {
    return ordersOf(process.argv.slice(2));
  } catch (error) {
    console.error((error as Error).message);
    return undefined;
  }
}

const orders = ordersOrComplaint();
process.exitCode = orders ? await main(orders) : 2;
