import { join } from 'node:path';
import { CompletionContext } from '@codemirror/autocomplete';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { describe, expect, test } from 'vitest';
import { designOptions } from '../../../core/machines/program/design-options.ts';
import { designNames } from '../../../core/machines/program/design-protocol.ts';
import { exercises } from '../../../lessons/exercises.ts';
import { designWords } from '../../build/design-words.ts';
import { callWords } from './call-words.ts';
import { completeFrom } from './complete.ts';
import type { ApiWord } from './vocabulary.ts';

/** @param code has a `|` at the caret. */
function offered(words: ApiWord[], code: string): string[] {
  const parsed = EditorState.create({ doc: code.replace('|', ''), extensions: typescriptLanguage });
  ensureSyntaxTree(parsed, code.length, 10_000);
  const result = completeFrom(words, new CompletionContext(parsed.update({}).state, code.indexOf('|'), true));
  return result?.options.map(({ label }) => label) ?? [];
}

describe('a design', () => {
  const words = designWords(join(import.meta.dirname, '../../..'));

  test('is offered every global, each with its description', () => {
    expect(offered(words, 'par|')).toEqual(expect.arrayContaining([...designNames]));
    expect(words.filter(({ info }) => !info)).toEqual([]);
  });

  test.for([
    ['retry', 'retry({ |'],
    ['retry', 'retry({ tries: 3, w| }, work);'],
    ['breaker', 'const guard = breaker({|});'],
    ['kill', 'at(0, () => fault.kill(db, { r|'],
    ['nth', "fault.delay(a, b, '1s', { n| })"],
    ['assume', 'assume({ pause: false, |})'],
    ['set', "const db = store('DB');\nat(0, a, async () => { await db.set('k', 1, { t| }); });"],
  ])('is offered exactly the options that %s accepts in %j', ([call, code]) => {
    expect(offered(words, code).sort()).toEqual([...designOptions[call]].sort());
  });

  test.for([
    ['fault.|', 'partition'],
    ['claim.al|', 'always'],
    ['status.|', 'bad'],
    ["const zk = zookeeper();\nasync function f() {\n  const held = await zk.lock('/a');\n  held.|\n}", 'token'],
    ["const zk = zookeeper();\nzk.create('/a', '', { mode: 'e|' });", 'ephemeralSequential'],
    ["const zk = zookeeper();\nzk.on('|", 'expired'],
    ["const bank = participant('Bank', { charge(id) {} });\nbank.|", 'charge'],
    ["const a = participant('A', { paid: 0 });\nat(0, a, async (me) => { me.| });", 'paid'],
    ["store('DB', { claim() { this.| } });", 'incr'],
  ])('%j is offered %s', ([code, word]) => {
    expect(offered(words, code)).toContain(word);
  });

  test.for([
    '// fault.|',
    "note('fa|')",
    'const fa|',
    'const fault = 1;\nfault.|',
    'const a = a.b;\na.|',
    'x = { fa| }',
  ])('%j is offered nothing', (code) => expect(offered(words, code)).toEqual([]));
});

describe('an exercise', () => {
  const wordsOf = (id: string) => callWords(exercises.find((exercise) => exercise.id === id)!.calls);

  test.for(exercises)('$id is offered each of its calls', ({ calls }) => {
    const paths = calls.flatMap(([usage]) => (usage.includes(' = ') ? [] : /^(?:await )?([\w.]+)/.exec(usage)![1]!));
    for (const path of paths) {
      const code = `const lock = await zk.lock('/a');\n${path}|`;
      expect(offered(callWords(calls), code), path).toContain(path.split('.').at(-1));
    }
  });

  test.for([
    ['did-it-happen', 'await bank.charge(order, { |', ['key']],
    ['did-it-happen', 'order.|', ['id', 'customer', 'amount']],
    ['two-holders', "const mine = await zk.lock('/a');\nmine.|", ['state', 'token']],
    ['lost-watch', "zk.on('|", ['connected', 'expired']],
    ['build-a-lock-1', "await zk.create(lock, '', { mode: '|' })", ['persistent', 'ephemeral']],
  ])('%s: %j is offered %j', ([id, code, labels]) => {
    expect(offered(wordsOf(id), code)).toEqual(labels);
  });
});
