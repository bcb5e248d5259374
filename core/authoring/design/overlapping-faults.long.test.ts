/**
 * Generated designs with several faults must agree with a model of those faults. For a thorough run:
 *
 *   ZOOTROPE_SEED=$RANDOM ZOOTROPE_DESIGNS=1000 npx vitest run core/authoring/design/overlapping-faults
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { preludeMs } from '../../machines/program/design-protocol.ts';
import { type GeneratedFault, generatedFaults, periodsOf } from '../../simulator/sim/fixtures/generated-faults.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { DesignRun } from './design.ts';
import { designSequence } from './diagram/design-sequence.ts';
import { designOf } from './fixtures/design-of.ts';

const numRuns = Number(process.env['ZOOTROPE_DESIGNS'] ?? sampled(60, 6));
const [faultsEndMs, workEndMs] = [15_000, 18_000];
const participants = ['app', 'db'];

/** A partition has no target of its own, since there is only one link. */
const generated = generatedFaults(participants, ['kill', 'pause', 'partition'], faultsEndMs).map((faults) =>
  faults.map((fault) => (fault.kind === 'partition' ? { ...fault, who: 'app' } : fault)),
);

function codeOf({ who, kind, fromMs, toMs }: GeneratedFault): string {
  const forMs = toMs - fromMs;
  const args = {
    kill: `${who}, { restartAfter: ${forMs} }`,
    pause: `${who}, ${forMs}`,
    partition: `app, db, ${forMs}`,
  };
  return `at(${fromMs}, () => fault.${kind}(${args[kind as keyof typeof args]}));`;
}

async function runOf(faults: readonly GeneratedFault[]): Promise<DesignRun> {
  const design = await designOf(`
    const app = participant('App', { onRestart: loop });
    const db = participant('Db', { put() {} });
    async function loop() {
      while (Date.now() < ${workEndMs}) {
        await sleep(730);
        db.put().catch(() => {});
      }
    }
    at(0, app, loop);
    ${faults.map(codeOf).join('\n')}
    runUntil('20s');`);
  return design.cases[0]!.asWritten;
}

const idOf = ({ plan }: DesignRun, who: string): string => plan.columns[participants.indexOf(who)]!.id;

/** What the participants do, at the author's times. The narrator's steps follow the order of the lines, and are left out. */
function activityOf(run: DesignRun): { atMs: number; who: string; kind: string }[] {
  return run.records.flatMap(({ kind, actor, atMs }) => {
    const who = participants.find((name) => idOf(run, name) === participantOf(actor));
    return who && ['step', 'send', 'arrive'].includes(kind) ? [{ atMs: atMs - preludeMs, who, kind }] : [];
  });
}

test('a participant does nothing while it is dead or frozen, and works again afterwards', { timeout: 0 }, async () => {
  const property = fc.asyncProperty(generated, async (faults) => {
    const activity = activityOf(await runOf(faults));
    for (const who of participants) {
      const own = activity.filter((each) => each.who === who);
      for (const { fromMs, toMs } of [...periodsOf(faults, who, 'kill'), ...periodsOf(faults, who, 'pause')])
        expect(own.filter(({ atMs }) => atMs > fromMs && atMs < toMs)).toEqual([]);
      expect(own.at(-1)!.atMs).toBeGreaterThan(workEndMs - 1000);
    }
  });
  await fc.assert(property, { numRuns });
});

test('nothing that is sent into a partition arrives before the last one ends', { timeout: 0 }, async () => {
  const property = fc.asyncProperty(generated, async (faults) => {
    const { records } = await runOf(faults);
    for (const { atMs, cause } of records.filter(({ kind }) => kind === 'arrive')) {
      const [sentMs, arrivedMs] = [records[cause!]!.atMs - preludeMs, atMs - preludeMs];
      const partitions = periodsOf(faults, 'app', 'partition');
      expect(partitions.filter(({ fromMs, toMs }) => sentMs > fromMs && arrivedMs < toMs)).toEqual([]);
    }
  });
  await fc.assert(property, { numRuns });
});

test('the order of the lines changes nothing that the participants do', { timeout: 0 }, async () => {
  const property = fc.asyncProperty(generated, async (faults) => {
    expect(activityOf(await runOf(faults.toReversed()))).toEqual(activityOf(await runOf(faults)));
  });
  await fc.assert(property, { numRuns });
});

test(
  'the diagram has one band for each time that a participant is dead, frozen or cut off',
  { timeout: 0 },
  async () => {
    const property = fc.asyncProperty(generated, async (faults) => {
      const run = await runOf(faults);
      const sequence = designSequence([run]);
      const bands = (who: string, look: string) =>
        sequence.periods.filter((period) => period.column === idOf(run, who) && period.look === look);
      for (const who of participants)
        expect(bands(who, 'outage')).toHaveLength(
          periodsOf(faults, who, 'kill').length + periodsOf(faults, who, 'pause').length,
        );
      expect(bands('app', 'partition')).toHaveLength(periodsOf(faults, 'app', 'partition').length);
      expect(JSON.stringify(sequence)).not.toMatch(/NaN|undefined|Infinity|\[object/);
    });
    await fc.assert(property, { numRuns });
  },
);
