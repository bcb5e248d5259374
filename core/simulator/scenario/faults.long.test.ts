/** Walks over every row of the catalogue, so a new fault is tested without a test of its own. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { choose } from '../../../lessons/kit/choose.ts';
import { play } from '../../../lessons/kit/run.ts';
import twoHolders from '../../../lessons/two-holders/lesson.ts';
import { run } from '../../authoring/language/index.ts';
import { decisionsInSentence, formatFaultSentence } from '../../authoring/language/parse/convert-faults.ts';
import { parseFaultSentence } from '../../authoring/language/parse/faults.ts';
import { tokenize } from '../../authoring/language/parse/tokens.ts';
import { connect } from '../../node/client.ts';
import { liveFaults } from '../../node/live/faults.ts';
import { readFault } from '../../node/serve/trial/fault-script.ts';
import { startTrial } from '../../node/serve/trial/trial.ts';
import { readConnectString } from '../../node/wire/servers.ts';
import { formatDecision, parseDecision, type FaultDecision } from './decision.ts';
import {
  allFaultKinds,
  canInject,
  classifyTarget,
  describeRefusal,
  expandFault,
  faultKinds,
  serverNames,
  simulatedFaults,
} from './faults.ts';

test.each([...simulatedFaults])('%s: its link form round-trips, and its wordings name the target', (type, row) => {
  const decision = parseDecision(row.link.example) as FaultDecision;
  expect([decision.fault.type, formatDecision(decision)]).toEqual([type, row.link.example]);
  const branch = row.branch({ who: 'Ana', other: 'Bo', when: 'at 2 s' }, decision.fault);
  for (const wording of [...row.caption('Ana', 'Bo'), row.action('Ana'), branch]) expect(wording).toContain('Ana');
});

const examples = allFaultKinds.flatMap((kind) =>
  (faultKinds[kind].sentences ?? []).map(({ example }) => [example, kind] as const),
);

describe.each(examples)('%s', (example, kind) => {
  const sentence = parseFaultSentence(tokenize(example))!;
  const target = classifyTarget(kind, sentence.targets[0]!);
  const servers = faultKinds[kind].needsServers === 'several' ? 3 : 1;
  const faults = expandFault(sentence, 1000, serverNames(servers));
  const textOn = (setting: string) => `${setting}\nana takes the lock, works 2 s\n1 s: ${example}\nshow 3 s`;

  async function startServers() {
    const trial = await startTrial({ host: '127.0.0.1', port: 0, servers, tickTimeMs: 200, maxConnections: 0 }, {});
    onTestFinished(trial.stop);
    return trial;
  }

  test('parses, and is formatted as a sentence with the same meaning', () => {
    expect(sentence.type).toBe(kind);
    const [time, again] = formatFaultSentence(sentence, 1500).split(': ');
    expect([time, parseFaultSentence(tokenize(again!))]).toEqual(['1.5 s', sentence]);
  });

  test('is injected into a text on ZooKeeper', () => {
    const { diagnostics, run: view } = run(textOn(servers === 1 ? 'on ZooKeeper' : '3 servers'), { draws: false });
    expect(diagnostics).toEqual([]);
    const injected = view!.trace.records.flatMap((record) =>
      record.kind === 'fault' && record.change === 'begins' ? [record.fault.type] : [],
    );
    expect(injected).toEqual(faults.map(({ type }) => type));
  });

  test('is injected or refused by a lock service', () => {
    const { diagnostics } = run(textOn('on Redis'), { draws: false });
    expect(diagnostics.map(({ line }) => line)).toEqual(canInject('lockService', kind, target) ? [] : [3]);
  });

  test('becomes link forms for --decide, or is refused', () => {
    const decide = () => decisionsInSentence(`1 s: ${example}`, serverNames(servers)).map(parseDecision);
    if (target === 'work') expect(decide).toThrow(`a lesson can't inject "${example}"`);
    else if (target === 'message') expect(decide).toThrow(`"${example}" works only in a scenario`);
    else expect(decide()).toMatchObject(faults.map((fault) => ({ fault })));
  });

  test('is injected or refused by a live run', async () => {
    const trial = await startServers();
    const addresses = readConnectString(trial.connectString).servers;
    const injectInto = () => liveFaults(faults, addresses).then((live) => live.close());
    if (canInject('live', kind, target) || faults.length === 0) await expect(injectInto()).resolves.toBeUndefined();
    else await expect(injectInto()).rejects.toThrow(/^a live run can't inject "\S+"\. It supports, for clients: .+$/);
  });

  test('is injected or refused by serve', async () => {
    const line = example.replace('ana', 'client-1');
    const read = () => readFault(line, serverNames(servers));
    // For a client, `pause` is a partition there.
    if (!canInject('serve', kind === 'pause' ? 'partition' : kind, target))
      return expect(read).toThrow(`serve can't inject "${line}". It supports, for clients: `);
    const trial = await startServers();
    await (await connect(trial.connectString)).close();
    trial.plan.add(read());
    await Promise.resolve();
    expect(trial.plan.all).toMatchObject([{ atMs: expect.any(Number) }]);
  });
});

test.each([
  ['2 s: pause ana for 6 s', 1, ['pause:ana@2000-8000']],
  ['1.1 s: partition ana for 2.2 s', 2, ['partition:ana,server-1@1100-3300', 'partition:ana,server-2@1100-3300']],
])('--decide "%s" is stored in link form', (text, servers, links) => {
  expect(decisionsInSentence(text, serverNames(servers))).toEqual(links);
});

test('a lesson injects the link form of every fault, and the header of its trace gives the same run', () => {
  const links = [...simulatedFaults.values()].map(({ link }) => link.example);
  const trace = play(twoHolders, choose(twoHolders, { decisions: links }));
  const injected = trace.records.flatMap((record) => (record.kind === 'fault' ? [record.fault.type] : []));
  expect(new Set(injected)).toEqual(new Set(simulatedFaults.keys()));
  expect(play(twoHolders, choose(twoHolders, { decisions: trace.header.decisions! }))).toEqual(trace);
});

test.each([
  ['stop ana now', 1, 'is not a fault'],
  ['expire ana', 1, 'needs a time, as in "2 s: expire ana"'],
  ['when ana holds the lock: expire ana', 1, 'needs a time, as in "2 s: expire ana"'],
  ['2 s: expire server-1', 1, `a lesson can't inject "expire server-1"`],
  ['2 s: expire ana', 0, "doesn't work in a run with 0 ZooKeeper servers"],
  ['2 s: fail over for 2 s', 1, "doesn't work in a run with 1 ZooKeeper server"],
  ['2 s: lose a reply to ana', 3, "doesn't work in a run with 3 ZooKeeper servers"],
])('--decide "%s" with %d servers is refused', (text, servers, message) => {
  expect(() => decisionsInSentence(text, serverNames(servers))).toThrow(message);
});

test('a refusal offers work that hangs only where it can be injected', () => {
  expect(describeRefusal('live', 'restart')).toMatch(/; in a scenario: ana's work hangs$/);
  for (const driver of ['simulator', 'serve'] as const)
    expect(describeRefusal(driver, 'restart')).not.toContain('hang');
});
