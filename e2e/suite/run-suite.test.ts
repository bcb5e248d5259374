import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { getPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findPs } from '../servers/find-program.ts';
import { findPosix, findSystemFile } from '../servers/find-system-feature.ts';
import { needs } from './needs.ts';
import { runSuite } from './run-suite.ts';
import type { Step } from './steps.ts';
import { summaryOf } from './summary.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'zootrope-suite-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function step(name: string, command: string, more: Partial<Step> = {}): Step {
  return { name, command, suite: 'quick', processors: 'none', ...more };
}

/** A command that ends when a file appears in the folder. */
const untilFile = (name: string) => `until [ -e ${folder}/${name} ]; do sleep 0.05; done`;
const logOf = (name: string) => readFileSync(join(folder, `${name}.log`), 'utf8');

async function run(steps: Step[], signal = new AbortController().signal) {
  const out = new PassThrough();
  let printed = '';
  out.on('data', (chunk) => (printed += String(chunk)));
  const passed = await runSuite(steps, { folder, out, signal });
  return { passed, printed, lastLine: printed.trimEnd().split('\n').at(-1) };
}

test(
  'a failed step fails the run, shows its output at once, and stops only the steps that need it',
  needs(findPosix()),
  async () => {
    const { passed, printed, lastLine } = await run([
      step('build', 'echo " ✓ fine"; echo "no such" module >&2; exit 3'),
      step('tests', `touch ${folder}/tested`, { needs: ['build'] }),
      step('more', `touch ${folder}/tested`, { needs: ['tests'] }),
      step('lint', 'true', { after: ['build'] }),
    ]);
    expect({ passed, lastLine }).toEqual({ passed: false, lastLine: '0 passed, 1 failed, 0 skipped' });
    expect(printed).toMatch(/^no such module$.*^lint passed/ms);
    expect(printed).not.toMatch(/^ ✓ fine/m);
    expect(printed).toMatch(/^tests +not run\nmore +not run\nlint .* passed$/m);
    expect(existsSync(join(folder, 'tested'))).toBe(false);
  },
);

test('the summary adds up the reports and lists the slowest file first', needs(findPosix()), async () => {
  const reporting = (name: string, durationMs: number, outcomes: string[]) =>
    step(name, `echo '${JSON.stringify([{ file: `${name}.py`, durationMs, outcomes }])}' >$REPORT`, {
      report: 'kazoo',
    });
  const { passed, printed, lastLine } = await run([
    reporting('quick', 1000, ['passed', 'skipped']),
    reporting('slow', 9000, ['passed', 'passed']),
  ]);
  expect({ passed, lastLine }).toEqual({ passed: true, lastLine: '3 passed, 0 failed, 1 skipped' });
  expect(printed).toMatch(/Slowest files\n +9 s {2}slow\.py\n +1 s {2}quick\.py\n/);
});

test(
  'what a passing step announces is shown, but not the warnings that its tests provoke',
  needs(findPosix()),
  async () => {
    const { printed } = await run([
      step('live', 'echo "zootrope tests: left open" >&2; echo "zootrope: no check" >&2'),
    ]);
    expect(printed).toContain('live: left open\n');
    expect(printed).not.toContain('no check');
  },
);

test(
  'computing steps take turns beside a waiting one, at a lower priority until it ends',
  needs(findPosix()),
  async () => {
    const priority = `node -p "os.getPriority()"`;
    await run([
      step('waits', `${untilFile('second')}; ${priority}`),
      step('first', `${priority}; touch ${folder}/first`, { processors: 'all' }),
      step('second', `ls ${folder}; touch ${folder}/second`, { processors: 'all' }),
      step('last', priority, { processors: 'all', after: ['waits'] }),
    ]);
    const priorities = ['waits', 'first', 'last'].map((name) => Number(logOf(name).split('\n')[1]));
    expect(priorities).toEqual([getPriority(), Math.min(19, getPriority() + 5), getPriority()]);
    expect(logOf('second')).toMatch(/^first$/m);
  },
);

test(
  'a session that a computing step starts gets a lower weight',
  needs(findSystemFile('/proc/self/autogroup'), findPs()),
  async () => {
    const untilLowered = `until grep -q "nice 5" /proc/self/autogroup; do sleep 0.1; done`;
    const { passed } = await run([
      step('waits', untilFile('done')),
      step('browser', `setsid --wait timeout 60 sh -c '${untilLowered}'; exit=$?; touch ${folder}/done; exit $exit`, {
        processors: 'all',
      }),
    ]);
    expect(passed).toBe(true);
  },
);

test('an interrupt ends the processes that a step started, and starts no other step', needs(findPs()), async () => {
  const interrupted = new AbortController();
  const script = `fs.writeFileSync('${folder}/started', ''); setTimeout(() => console.log('survived'), 60_000)`;
  const running = run(
    [step('hangs', `node -e "${script}"; true`), step('next', 'true', { after: ['hangs'] })],
    interrupted.signal,
  );
  await expect.poll(() => existsSync(join(folder, 'started'))).toBe(true);
  interrupted.abort();
  const { passed, printed } = await running;
  expect(passed).toBe(false);
  expect(logOf('hangs')).not.toMatch(/^survived/m);
  expect(printed).toMatch(/^next +not run$/m);
});

test('a step over its budget passes, with a warning and its five slowest files', () => {
  const files = [1, 2, 3, 4, 5, 6].map((n) => ({ file: `${n}.test.ts`, durationMs: n * 1000, outcomes: [] }));
  const result = { status: 'passed', startMs: 0, durationMs: 21_000, files } as const;
  const results = [
    { ...result, name: 'slow', budgetSeconds: 20 },
    { ...result, name: 'fine', budgetSeconds: 21 },
  ];
  const summary = summaryOf(results, 21_000);
  expect(summary).toMatch(
    /Warning: slow took 21 s, and its budget is 20 s\.\n +6 s.*\n(.*\n){3} +2 s.*\n\nStep .* budget\n/,
  );
  expect(summary).toMatch(/^slow +0 s +21 s +20 s .*\nfine +0 s +21 s +21 s .*0 failed/m);
});
