import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const page = readFileSync('docs/lessons.md', 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function verdictOn(code: string): Promise<string> {
  const file = join(folder, 'pay.js');
  writeFileSync(file, code);
  return (await callZootrope('exercise', 'did-it-happen', file)).stdout;
}

test('the exercise in docs/lessons.md gets the verdicts that it shows, before and after its fix', async () => {
  const { stdout: start } = await callZootrope('exercise', 'did-it-happen');
  const [, fix = ''] = /```js\n(.*)\n```/.exec(page)!;
  for (const code of [start, start.replace('await bank.charge(order);', fix)])
    expect(page).toContain(`\`\`\`\n${await verdictOn(code)}\`\`\``);
});
