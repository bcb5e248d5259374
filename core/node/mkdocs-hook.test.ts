import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { findPython } from '../../e2e/servers/find-program.ts';
import { needs } from '../../e2e/suite/needs.ts';

const python = findPython();
const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

const late = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';
const page = (claim: string) => `# Locks

1. Two holders:

    \`\`\`zootrope
    ${late.replace('\n', '\n    ')}
    ${claim}
    \`\`\`

    As it was.
`;

/** Does with the hook what MkDocs does. */
const mkdocs = `import importlib.util, json, sys
from types import SimpleNamespace
_, command, path, extra = sys.argv
spec = importlib.util.spec_from_file_location('hook', 'core/node/mkdocs_hook.py')
hook = importlib.util.module_from_spec(spec)
spec.loader.exec_module(hook)
hook.on_startup(command=command, dirty=False)
page = SimpleNamespace(file=SimpleNamespace(abs_src_path=path))
sys.stdout.buffer.write(hook.on_page_markdown(sys.stdin.buffer.read().decode(), page=page, config={'extra': json.loads(extra)}).encode())
`;

function built(command: 'build' | 'serve', claim: string, text = page(claim), extra = {}) {
  const path = join(folder, 'locks.md');
  // MkDocs takes the front matter off.
  writeFileSync(path, `---\ntitle: Locks\n---\n${text}`);
  const { status, stdout, stderr } = spawnSync('python3', ['-c', mkdocs, command, path, JSON.stringify(extra)], {
    input: text,
    encoding: 'utf8',
    env: { ...process.env, NODE_ENV: '' },
  });
  return { status, stdout, stderr, path };
}

test('MkDocs gets the page with a figure in place of the fence', needs(python), () => {
  const { status, stdout, stderr } = built('build', 'expect a late write');
  expect([status, stderr]).toEqual([0, '']);
  const [before, figure, after] = stdout.split(/( {4}<figure .*<\/figure>\n)/);
  expect([before, after]).toEqual(['# Locks\n\n1. Two holders:\n\n', '\n\n    As it was.\n']);
  expect(figure).toContain('<figcaption dir="auto">Ana writes the report over Bo’s, at 22 s.</figcaption>');
});

test(
  'a claim that is not true stops `mkdocs build` with its line, and is shown by `mkdocs serve`',
  { ...needs(python), tags: 'long' },
  () => {
    const { status, stderr, path } = built('build', 'expect no late write');
    const problem = `${path}:11: ✗ expect no late write: Ana writes the report over Bo’s, at 22 s.`;
    expect([status, stderr]).toEqual([1, expect.stringContaining(problem)]);
    const writing = built('serve', 'expect no late write');
    expect([writing.status, writing.stdout]).toEqual([0, expect.stringContaining(`role="alert"`)]);
    expect(writing.stdout).toContain(problem);
  },
);

test('a fence with a misspelt name stops `mkdocs build`', needs(python), () => {
  const { status, stderr } = built('build', '', page('expect no late write').replace('zootrope', 'zotrope'));
  expect([status, stderr]).toEqual([1, expect.stringContaining('Not tested. This fence is not drawn.')]);
});

test('a fence runs a module only if mkdocs.yml allows it', { ...needs(python), tags: 'long' }, () => {
  writeFileSync(join(folder, 'door.mjs'), `export default { initial: 'shut', states: { shut: {} } };`);
  const text = '```zootrope\nmachine: ./door.mjs\n```\n';
  expect(built('build', '', text).stderr).toContain('zootrope_run_modules: true');
  expect(built('build', '', text, { zootrope_run_modules: true }).stdout).toContain('>shut</text>');
});
