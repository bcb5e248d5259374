import { describe } from 'vitest';
import { sampleOf } from '../suite/sampled.ts';
import { entriesOf, oneOfEachKind, type Entry } from './entries.ts';
import { inProcess } from './in-process.ts';
import { parts } from './parts.ts';
import { describeKept } from './suite.ts';

/** These run or search a stored text or design, which takes about a second however it is started. */
const isSlow = ({ part, name }: Entry): boolean => part === 'texts' || name.startsWith('zootrope ');

describe('in process', () => {
  const entries = entriesOf('surface', 'anchors', 'commandLine', 'texts');
  const commands = entries.filter((entry) => isSlow(entry) && entry.part === 'commandLine');
  describeKept(entries, {
    probesFor: (part) => (release, project) => parts[part](release, inProcess(project)),
    inCi: [...entries.filter((entry) => !isSlow(entry)), ...sampleOf(commands)],
  });
});

describe('as a real command', () => describeKept(oneOfEachKind(entriesOf('commandLine', 'texts'))));
