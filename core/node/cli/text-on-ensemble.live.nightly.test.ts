import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { pageFiles } from '../../../e2e/manual/read-page.ts';
import { editingRelay, errorReply } from '../../../e2e/servers/editing-relay.ts';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import type { Comparison } from '../../analysis/check/comparison.ts';
import { stepsOn } from '../../analysis/facts/steps.ts';
import { splitSettings } from '../../embedding/fence/figure-spec.ts';
import { parse, runParsed } from '../../authoring/language/index.ts';
import { roles } from '../../authoring/language/parse/faults.ts';
import { judgeRealRun } from '../../authoring/language/real-run.ts';
import { readTrace } from '../../trace/ndjson.ts';
import { errors } from '../../zk/errors.ts';
import { opCodes } from '../../zk/wire-codes.ts';
import { connect, type ZooKeeper } from '../client.ts';
import { startZootrope, zootrope } from '../fixtures/zootrope.ts';
import { otherSeeds, otherTicks, rerun, resultsOf } from '../../authoring/language/other-runs.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';

interface Report {
  expect: (boolean | null)[];
  untested: { code: string }[];
  assumed: { says: string }[];
  steps: { text: string }[];
  comparison: Comparison;
}

/** The manual's texts about ZooKeeper, except those that a page saves in a file: it runs them itself, often to show a mistake. */
function manualTexts(): string[] {
  const blocks = pageFiles().flatMap((page) => [
    ...readFileSync(page, 'utf8').matchAll(/(?:```(?:zootrope|text sentences)|<zootrope-figure.*)\n([^`<]+)/g),
  ]);
  const texts = blocks.map(([, block]) => splitSettings(block!).text.replace(/^#.*/gm, '').trim());
  return [...new Set(texts)].filter((text) =>
    Object.keys(parse(text).setup?.actors ?? {}).some((actor) => actor.endsWith('/session')),
  );
}

function hitsOnlyClients(text: string): boolean {
  const { script, setup } = parse(text);
  const clients = [...setup!.names, ...Object.values(roles)];
  return script.faults.every(
    ({ fault }) => !['drop', 'delay'].includes(fault.type) && fault.targets.every((name) => clients.includes(name)),
  );
}

/** The manual also shows texts whose answer depends on timing, so that a real server may disagree. */
function isRobust(text: string): boolean {
  const played = runParsed(parse(text).script, { draws: false });
  const metIn = ({ answers }: ReturnType<typeof resultsOf>) => answers.map(({ isMet }) => isMet).join();
  const budget = { recordsPerRun: played.run!.trace.records.length, least: 5 };
  return [otherTicks(played), otherSeeds(7, 19)]
    .flatMap((variations) => rerun(played.script, variations, () => undefined, budget))
    .every((other) => metIn(other) === metIn(resultsOf(played)));
}

/** Bo starts late enough that a busy machine can't put him first. */
const twoWriters =
  'ana takes /lock, works 3 s, writes the report\n3 s: bo takes /lock, works 1 s, writes the report\nsession timeout 6 s';
const lateWrite = `${twoWriters}\n2 s after ana holds the lock: pause ana for 14 s\nexpect no late write`;
const endless = 'ana and bo take /lock, work 2 min, write the report\nexpect no late write\nexpect bo writes';

describe.concurrent('a text on a real ZooKeeper', needs(javaZooKeeper), () => {
  let folder = '';
  let one: Ensemble;
  let three: Ensemble;
  let robustTexts: string[];
  let count = 0;
  let lastStart: Promise<unknown> = Promise.resolve();

  interface Ensemble {
    hosts: string;
    zk: ZooKeeper;
  }

  // This blocks the thread for longer than a session lasts, so it comes before any is opened.
  beforeAll(() => {
    robustTexts = sampleOf(manualTexts().filter(hitsOnlyClients), 12).filter(isRobust);
  }, 900_000);

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
    const config = { maxClientCnxns: 0, maxSessionTimeout: 300_000, forceSync: 'no' };
    const running = await Promise.all([startEnsemble({ servers: 1, config }), startEnsemble({ servers: 3, config })]);
    const opened = running.map(async ({ members }) => {
      const hosts = members.map(({ hostPort }) => hostPort).join(',');
      return { hosts, zk: await connect(hosts, { timeoutMs: 60_000 }) };
    });
    one = await opened[0]!;
    three = await opened[1]!;
    return async () => {
      await Promise.all([one.zk.close(), three.zk.close()]);
      await Promise.all(running.map(({ stop }) => stop()));
      rmSync(folder, { recursive: true });
    };
  });

  function saved(text: string): string {
    const file = join(folder, `${++count}.txt`);
    writeFileSync(file, text);
    return file;
  }

  const until = (condition: () => Promise<boolean>) => vi.waitUntil(condition, 60_000);

  /** Runs overlap, but start in turn: loading many commands at once would delay those that are running. */
  function start(text: string, { hosts, zk } = one) {
    const file = saved(text);
    const home = `/home-${count}`;
    const started = lastStart.then(async () => {
      await zk.create(home);
      // A run that used the path in its text would wait behind this holder forever.
      await zk.create(`${home}/lock`);
      await zk.create(`${home}/lock/lock-`, '', { mode: 'ephemeralSequential' });
      const { child, done } = startZootrope(
        'run',
        file,
        '--on',
        hosts + home,
        '--json',
        '--steps',
        '--out',
        `${file}.ndjson`,
      );
      await until(async () => child.exitCode !== null || (await zk.getAllChildrenNumber(home)) > 4);
      async function finish() {
        const { exit, stdout, stderr } = await done;
        await zk.sync(home);
        expect(await zk.getChildren(home), stderr).toEqual(['lock']);
        expect(await zk.exists(`${home}/lock`)).toMatchObject({ cversion: 1, version: 0 });
        return {
          exit,
          stderr,
          ...(JSON.parse(stdout) as Report),
          trace: readTrace(readFileSync(`${file}.ndjson`, 'utf8')),
        };
      }
      return { child, finish };
    });
    lastStart = started.catch(() => {});
    return started;
  }

  const run = async (text: string, on?: Ensemble) => (await start(text, on)).finish();

  async function expectAgreement(text: string, on?: Ensemble) {
    const result = await run(text, on);
    const { comparison, stderr, untested } = result;
    expect([comparison.agrees, stderr, untested], `${text}\n${JSON.stringify(comparison)}`).toEqual([true, '', []]);
    // A second end of one connection would make the client abandon its next, and lose a healthy session much later.
    expect(
      stepsOn(result.trace, 'opened').filter(({ from, to }) => from === to),
      text,
    ).toEqual([]);
    return result;
  }

  test('those of the manual give the simulation’s verdict, and never another when they are cut short', async () => {
    expect(robustTexts.length).toBeGreaterThan(8);
    for (const { trace, expect: answers } of await Promise.all(robustTexts.map((text) => expectAgreement(text)))) {
      for (let tenths = 1; tenths < 10; tenths++) {
        const records = trace.records.slice(0, (trace.records.length * tenths) / 10);
        const { judged } = judgeRealRun({ ...trace, records }, { draws: false });
        expect(
          judged!.map(({ holds, unknown }, at) => (unknown ? answers[at] : holds)),
          trace.header.text,
        ).toEqual(answers);
      }
    }
  }, 900_000);

  test('on three servers, however many the text has', async () => {
    const results = await Promise.all(
      [
        lateWrite,
        `${lateWrite}\n3 s after ana holds the lock: pause ana for 1 s`,
        `${twoWriters}\n3 servers\nwhen ana writes: partition ana for 14 s\nexpect ana expires\nexpect bo never expires`,
        `${twoWriters}\n1 s after ana holds the lock: expire ana\nexpect a write without the lock`,
        'ana stands for leader\n3 s: bo stands for leader\n3 servers\n4 s: kill ana\nexpect bo leads',
      ].map((text) => expectAgreement(text, three)),
    );
    expect(results.at(-1)!.comparison.events.map(({ text }) => text)).toContain('Ana stops acting as leader');
  });

  test('a fault that waits for the lock strikes before its holder knows', async () => {
    const faults = ['lose a reply to ana', 'pause ana for 14 s', 'expire ana', 'kill ana', 'cut ana'];
    const texts = faults.map(
      (fault) => `${twoWriters}\nwhen ana holds the lock: ${fault}\nexpect no false holder\nexpect no late write`,
    );
    const [lost] = await Promise.all(texts.map((text) => expectAgreement(text)));
    const replies = lost!.trace.records.filter(({ kind, actor }) => kind === 'arrive' && actor === 'ana/session');
    expect(JSON.stringify(replies)).not.toMatch(/"op":"create2?","path":"\/lock\//);
    expect(lost!.steps.filter(({ text }) => /joins the line|delet(es|ing)/.test(text))).toHaveLength(4);
  });

  test('the expiry of a session without znodes is not tested, and the granted timeout is reported', async () => {
    const text =
      'ana takes /lock, works 1 s\nsession timeout 2 s with minSessionTimeout 1 s\nwhen ana lets go: pause ana for 9 s\nexpect ana never expires';
    const result = await run(text);
    expect(result).toMatchObject({
      exit: 1,
      untested: [{ code: 'unobserved' }],
      comparison: { agrees: null, claims: [{ simulated: 'broken', real: 'unknown' }] },
    });
    expect(result.comparison.reasons.join()).toContain('granted a session timeout of 4 s, not 2 s');
    expect(JSON.stringify(result.assumed.map(({ says }) => says))).not.toMatch(/tickTime|network delay|server/);
  });

  test('without recursive watches, only what clients see is tested', async () => {
    const relay = await editingRelay(one.hosts, (frame) =>
      frame.readInt32BE(0) !== 0 && frame.readInt32BE(4) === opCodes.addWatch
        ? { refuse: errorReply(frame, errors.Unimplemented.code) }
        : { pass: frame },
    );
    const result = await run(`${lateWrite}\nexpect no false holder\nexpect ana expires`, {
      ...one,
      hosts: relay.hostPort,
    }).finally(relay.close);
    expect(result).toMatchObject({
      exit: 1,
      expect: [false, false, null],
      comparison: { claims: [{ real: 'broken' }, { real: 'unknown' }, { real: 'unknown' }] },
    });
  });

  test('a run that loses its observer has no verdict', async () => {
    const relay = await editingRelay(one.hosts, (pass) => ({ pass }));
    const { finish } = await start(endless, { ...one, hosts: relay.hostPort });
    relay.cut();
    expect(await finish().finally(relay.close)).toMatchObject({
      exit: 3,
      expect: [null, null],
      stderr: expect.stringContaining('lost its connection'),
    });
  });

  test.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('nor has one that gets %s', async (signal, exit) => {
    const { child, finish } = await start(endless);
    child.kill(signal);
    expect(await finish()).toMatchObject({
      exit,
      stderr: '',
      expect: [null, null],
      untested: [{ code: 'interrupted' }, { code: 'interrupted' }],
    });
  });

  test('what can’t be run is refused in one line, before anything connects', async () => {
    let frames = 0;
    const relay = await editingRelay(one.hosts, (pass) => {
      frames++;
      return { pass };
    });
    const refused = [
      ...manualTexts()
        .filter((text) => !hitsOnlyClients(text))
        .map((text) => [text, "\\d+: a live run can't inject"]),
      [`${twoWriters}\n1 s: restart the server for 2 s`, "4: a live run can't inject"],
      ['ana takes /lock, works 1 s\non Redis', '2: .* another lock service'],
      ['web calls api', '1: .* this scenario has none'],
    ];
    for (const [text, says] of refused) {
      const stderr = expect.stringMatching(`^zootrope: .*txt:${says}.*\n$`);
      expect(await zootrope('run', saved(text!), '--on', relay.hostPort)).toEqual({ exit: 2, stdout: '', stderr });
    }
    relay.close();
    expect(frames).toBe(0);
  });
});
