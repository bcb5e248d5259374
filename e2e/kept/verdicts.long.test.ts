/**
 * `verdicts.json`: by a fence's text, the line that a release's `check --write` put under it. Together they cover every
 * variant of every lesson and primer. A release omits the lines that an earlier one also wrote. `changed.json` lists,
 * under "RELEASE verdicts.json", the fences whose verdict has been corrected since.
 */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sampleOf } from '../suite/sampled.ts';
import { inProcess } from './in-process.ts';
import { createProject, jsonOf } from './project.ts';
import { changesOf, releases, type Release } from './release.ts';

const recorded = releases.filter((release) => release.has('verdicts.json'));

async function check(release: Release, verdicts: [fence: string, verdict: string][]) {
  const project = createProject(release, resolve(import.meta.dirname, '../..'));
  onTestFinished(() => project.close());
  const page = verdicts.map(([fence, verdict]) => `\`\`\`zootrope\n${fence}\n\`\`\`\n\n${verdict}\n`);
  writeFileSync(project.path('verdicts.md'), page.join('\n'));
  const ended = await inProcess(project).zootrope('check verdicts.md --json');
  const { texts } = jsonOf(ended) as { texts: { expect: (boolean | null)[]; outdated?: number }[] };
  return {
    exit: ended.exit,
    failed: verdicts.filter((_, at) => texts[at].outdated || !texts[at].expect.every(Boolean)),
  };
}

async function expectToPass(release: Release, verdicts: [fence: string, verdict: string][]): Promise<void> {
  const { exit, failed } = await check(release, verdicts);
  const corrected = changesOf(`${release.name} verdicts.json`).filter((fence) =>
    verdicts.some(([own]) => own === fence),
  );
  expect([exit, failed.map(([fence]) => fence)]).toEqual([corrected.length > 0 ? 1 : 0, corrected]);
}

describe.each(recorded)('the verdicts that $name wrote under lessons still pass', (release) => {
  const verdicts = Object.entries(release.json('verdicts.json') as Record<string, string>);
  const sample = sampleOf(verdicts, 3);
  const others = verdicts.filter((verdict) => !sample.includes(verdict));

  test('a sample', { timeout: 600_000 }, () => expectToPass(release, sample));
  if (others.length > 0) test('the others', { tags: 'nightly', timeout: 600_000 }, () => expectToPass(release, others));
  test('every corrected one is among them', () => {
    expect(verdicts.map(([fence]) => fence)).toEqual(
      expect.arrayContaining(changesOf(`${release.name} verdicts.json`)),
    );
  });
});

test('a verdict in an earlier edition’s words fails under a run of which it is false', async () => {
  const failed = Object.entries({
    'lesson: quorum-write': '> True. Ana is told it failed, but all three have the change.',
    'lesson: quorum-write/saga': '> True. Ana is told it failed, but two servers have the change.',
    'lesson: quorum-write/corrected': '> True. Ana is told it failed, but a majority still serves the change.',
  });
  expect(await check(recorded[0], failed)).toEqual({ exit: 1, failed });
});
