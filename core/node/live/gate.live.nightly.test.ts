import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { zootrope } from '../fixtures/zootrope.ts';

const cutOff = `w1 takes /llm/gate, calls the model
2 s: w2 and w3 take /llm/gate, call the model
w1, w2 and w3 try 9 times, wait 2 s between tries
/llm/gate has 2 permits
session timeout 4 s
the model serves 2 calls at a time, takes 5 s, fails 100 % of calls for 11 s
1 s after somebody holds a permit: partition them for 15 s
expect no throttled call
expect no call without a permit
expect at most 2 holders
`;

test.concurrent.for([
  ['', false],
  ['w1, w2 and w3 stop when disconnected', true],
] as const)(
  'on a real ZooKeeper, a gate holds its limit only with the fix: %j',
  { ...needs(anyZooKeeper), timeout: 120_000 },
  async ([fix, holds], { expect, onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'gate.txt');
    writeFileSync(file, cutOff + fix);
    const { exit, stdout } = await zootrope('run', file, '--on', zookeeper!, '--json');
    expect(JSON.parse(stdout)).toMatchObject({ comparison: { agrees: true }, expect: [holds, holds, holds] });
    expect(exit).toBe(holds ? 0 : 1);
  },
);
