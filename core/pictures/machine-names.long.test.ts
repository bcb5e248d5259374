import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { type NameRead, namesRead } from './fixtures/names-read.ts';
import { machineNames } from './machine-names.ts';

/** The fallacies have a simulator of their own, without our machines. */
const readers = globSync('{core/pictures,core/analysis/facts,lessons}/**/*.ts', {
  ignore: ['**/*.test.ts', '**/fixtures', 'core/pictures/machine-names.ts', 'lessons/extras/fallacies'],
}).map((file) => ({ file, source: readFileSync(file, 'utf8') }));

const rows = Object.values(machineNames);
const namesIn = (...lists: ('states' | 'input' | 'effects' | 'events')[]): string[] =>
  rows.flatMap((row) => lists.flatMap((list): string[] => row[list] ?? [])).flatMap((path) => path.split('.'));

const listed: Record<NameRead['kind'], string[]> = {
  machine: Object.keys(machineNames),
  state: namesIn('states'),
  type: namesIn('effects', 'events'),
  field: namesIn('input', 'effects', 'events'),
};

/** Names that are read in the same way, but that no machine's types define. */
const otherNames: Record<NameRead['kind'], string> = {
  machine: '',
  // Addresses, which also go by `to` and `from`, and the states of things in a picture.
  state: 'database ensemble gate model phone resource service warehouse cut doubting frozen half-open hangs',
  // Faults, decisions, the messages between servers, and the events of scenarios, the kernel and XState.
  type: 'drop expire kill pause turn flush flushed delivered exit start-of-run xstate after',
  // A machine's recorded values, an exercise's values, the fields that a recording adds, and those of pictures' own data.
  field:
    'waiting customers today altered arrivedMs deed does dueMs fill inProgress isError isReply lock owner panel participant party seq session within',
};

function unchecked(file: string, source: string): string[] {
  const isKnown = ({ kind, name }: NameRead) =>
    name.split('.').every((part) => listed[kind].includes(part) || otherNames[kind].split(' ').includes(part));
  return namesRead(source)
    .filter((read) => !isKnown(read))
    .map(({ line, kind, name }) => `${file}:${line}: add the ${kind} "${name}" to core/pictures/machine-names.ts`);
}

test('every name that a picture reads as a string is in the table that the compiler checks', () => {
  expect(readers.length).toBeGreaterThan(500);
  expect(readers.flatMap(({ file, source }) => unchecked(file, source))).toEqual([]);
});

test.each([
  "textOf(effect, 'gizmo')",
  "numberOf(member.input, 'gizmo')",
  "step.event['gizmo']",
  'effect.gizmo',
  "'gizmo' in input",
  'step.effects.map(({ gizmo }) => gizmo)',
  'for (const { type, gizmo } of step.effects) use(type, gizmo)',
  "effects.find(({ type }) => type === 'gizmo')",
  "effectIn(episode, 'gizmo')",
  "step.to === 'gizmo'",
  "from?.startsWith('gizmo')",
  "['gizmo'].includes(to)",
  "stepsInto(trace, 'lock', 'gizmo')",
  "actor.machine.id === 'gizmo'",
])('an unlisted name is found in %s', (source) => {
  expect(unchecked('a.ts', source)).toEqual([expect.stringContaining('"gizmo"')]);
});

test('a picture doesn’t cast an input to a type of its own, which would hide a renaming', () => {
  expect(readers.filter(({ source }) => /\binput as \{/.test(source)).map(({ file }) => file)).toEqual([]);
});
