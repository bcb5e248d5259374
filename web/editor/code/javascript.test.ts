import { insertNewlineAndIndent } from '@codemirror/commands';
import { syntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { javascript } from './javascript.ts';

// On a busy machine, the parser's time can run out between any two of its steps.
beforeEach(() => {
  let nowMs = 0;
  vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 25));
});
afterEach(() => vi.restoreAllMocks());

test('typed code is indented, however busy the machine is', () => {
  let state = EditorState.create({ extensions: javascript([]) });
  for (const key of 'if (zk) {\nawait work();\n}')
    if (key === '\n') insertNewlineAndIndent({ state, dispatch: (edit) => (state = edit.state) });
    else state = state.update(state.replaceSelection(key), { userEvent: 'input.type' }).state;
  expect(state.doc.toString()).toBe('if (zk) {\n  await work();\n}');
});

test('a huge paste is still parsed a part at a time', () => {
  const empty = EditorState.create({ extensions: javascript([]) });
  const { state } = empty.update(empty.replaceSelection('note(1);\n'.repeat(50_000)));
  expect(syntaxTree(state).length).toBeLessThan(state.doc.length / 10);
});
