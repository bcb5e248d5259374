import { expect, test } from 'vitest';
import {
  sharedPrefix,
  type Branch,
  parentBranch,
  readBranches,
  renameBranch,
  withBranch,
  withoutBranch,
} from './branches.svelte.ts';

const branch = (...decisions: string[]): Branch => ({
  decisions,
  name: decisions.at(-1) ?? 'the run',
  isUnnamed: true,
});
const [run, drop, both] = [branch(), branch('drop:5'), branch('drop:5', 'kill:ana@9')];
const names = (branches: readonly Branch[]) => branches.map(({ name }) => name);

test('a branch hangs on the longest that begins like it', () => {
  expect(parentBranch([run, drop, both], both.decisions)).toBe(drop);
  expect(parentBranch([run, both], both.decisions)).toBe(run);
  expect(parentBranch([run], [])).toBeUndefined();
});

test('a branch that is seen again keeps its name, and an empty name brings back the page’s', () => {
  const named = renameBranch([run, drop], drop, ' the lost call ');
  expect(names(withBranch(named, drop))).toEqual(['the run', 'the lost call']);
  expect(renameBranch(named, drop, '  ')).toEqual([run, drop]);
});

test('a branch can be removed, the run cannot, and what was made of the branch stays', () => {
  expect(names(withoutBranch([run, drop, both], drop))).toEqual(['the run', 'kill:ana@9']);
  expect(withoutBranch([run], run)).toEqual([run]);
});

test('a branch that the reader has named is never removed, nor is one that may have been named in 0.9.0', () => {
  const named = renameBranch([run, drop], drop, 'the lost call');
  expect(withoutBranch(named, drop)).toEqual(named);
  const stored = readBranches('[{"decisions":["drop:5"],"name":"Mine"},{"decisions":["drop:6"],"name":"drop:6"}]', run);
  expect(names(withoutBranch(withoutBranch(stored, drop), branch('drop:6')))).toEqual(['the run', 'Mine']);
});

test('no branch is dropped, however many there are', () => {
  const many = Array.from({ length: 40 }, (_, i) => branch(`drop:${i}`));
  const kept = many.reduce<Branch[]>(withBranch, [run]);
  expect(kept).toEqual([run, ...many]);
});

test.each([null, 'no', '{}', '[1, {"decisions": [2]}]'])('of %s nothing is kept but the run', (text) => {
  expect(readBranches(text, run)).toEqual([run]);
});

test('what was kept is read again', () => {
  expect(readBranches(JSON.stringify([run, both]), branch())).toEqual([run, both]);
});

test('two branches part after what they share', () => {
  const other = branch('drop:5', 'delay:7+500');
  expect(sharedPrefix(both.decisions, other.decisions)).toEqual({ kept: 1, instead: ['delay:7+500'] });
  expect(sharedPrefix(run.decisions, both.decisions)).toEqual({ kept: 0, instead: ['drop:5', 'kill:ana@9'] });
  expect(sharedPrefix(both.decisions, drop.decisions)).toEqual({ kept: 1, instead: [] });
  expect(sharedPrefix(drop.decisions, both.decisions)).toEqual({ kept: 1, instead: ['kill:ana@9'] });
});
