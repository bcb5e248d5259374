import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parse } from 'acorn';
import { expect, test } from 'vitest';
import { findPython } from '../../../e2e/servers/find-program.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { lessons } from '../../index.ts';
import { beatsIn } from '../story/markdown.ts';
import { newCaseIn } from '../story/new-case.ts';

const programs = lessons.flatMap(({ id }) => {
  const beats = beatsIn(readFileSync(new URL(`../../${id}/story.md`, import.meta.url), 'utf8'));
  return beats
    .filter(({ kind }) => kind === 'new case')
    .flatMap((beat) => {
      const { caption, lines, fix } = newCaseIn(
        beat,
        ({ key }) => ({ id: key, text: key, reply: '', right: true }),
        () => {},
      );
      const asked = { name: `${id}/${caption}`, code: lines.join('\n') };
      return fix ? [asked, { name: `fixed ${asked.name}`, code: fix.lines.join('\n') }] : [asked];
    });
});

function programsIn(extension: string): typeof programs {
  const found = programs.filter(({ name }) => name.endsWith(extension));
  expect(found).not.toEqual([]);
  return found;
}

test('the JavaScript of every new case parses, before and after its fix', () => {
  const options = { ecmaVersion: 'latest', sourceType: 'module', allowReturnOutsideFunction: true } as const;
  for (const { name, code } of programsIn('.js')) expect(() => parse(code, options), name).not.toThrow();
});

test('the Python of every new case compiles, before and after its fix', needs(findPython()), () => {
  const script = 'import json, sys\nfor p in json.load(sys.stdin): compile(p["code"], p["name"], "exec")';
  const input = JSON.stringify(programsIn('.py'));
  expect(spawnSync('python3', ['-c', script], { input, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
});

test('of several right lines, the one that the author lists first comes first', () => {
  const [beat] = beatsIn(
    '::: new case: Which line?\n```js a.js\nread();\nwrite();\n```\n- line 2 ✓: Best.\n- line 1 ✓: Also.\n:::',
  );
  const choiceOf = ({ key }: { key: string }) => ({
    id: /line \d/.exec(key)![0].replace(' ', '-'),
    text: key,
    reply: '',
    right: true,
  });
  expect(newCaseIn(beat!, choiceOf, () => {}).marked).toEqual([1, 0]);
});
