/** The two files of a new lesson: a small working run, to be changed piece by piece while all checks stay green. */

/** The arguments of `npm run new-lesson`. */
export interface Begun {
  /** Its folder name and its part of the URL: `retry-storm`. */
  id: string;
  question: string;
}

/** @throws {RangeError} with a one-line message, if the id or question is invalid or already taken. */
export function begun([id = '', question = '']: readonly string[], taken: readonly string[]): Begun {
  const usage = 'npm run new-lesson ID "Question"';
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id))
    throw new RangeError(`"${id}" is no id for a lesson: lower case, with hyphens. ${usage}`);
  if (taken.includes(id)) throw new RangeError(`there is a lesson "${id}" already`);
  if (!question.trim().endsWith('?'))
    throw new RangeError(`a lesson asks something: "${question}" is no question. ${usage}`);
  return { id, question: question.trim() };
}

/** @returns the texts of a new lesson's files by their names. */
export function newLesson({ id, question }: Begun): Record<'lesson.ts' | 'story.md', string> {
  const title = id.charAt(0).toUpperCase() + id.slice(1).replaceAll('-', ' ');
  return { 'lesson.ts': lesson(id, title, question), 'story.md': story(question) };
}

/** @returns `lessons/index.ts` with the lesson added. */
export function listed(index: string, { id }: Begun): string {
  const name = id.replace(/-([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
  const imported = index.replace(/\n\n/, `\nimport ${name} from './${id}/lesson.ts';\n\n`);
  return imported.replace(/\];\s*$/, `  ${name},\n];\n`);
}

function quoted(text: string): string {
  return `'${text.replace(/\\/g, '\\\\').replace(/'/g, "\\'")}'`;
}

function lesson(id: string, title: string, question: string): string {
  return `import { beliefsApart } from '../../core/check/mutual-exclusion.ts';
import { reached } from '../../core/check/verdict.ts';
import { bothHold } from '../lanes/bands.ts';
import { beliefs } from '../lanes/beliefs.ts';
import { lock } from '../lanes/lock.ts';
import { lockHolder, resource } from '../cast.ts';
import { ms } from '../knobs.ts';
import { lesson } from '../lesson.ts';

export default lesson({
  id: ${quoted(id)},
  title: ${quoted(title)},
  question: ${quoted(question)},
  path: 'Locks and sessions',
  knobs: {
    sessionTimeoutMs: ms('Session timeout', 10_000, { min: 4000, max: 40_000, step: 1000 }),
    silenceMs: ms('Ana freezes for', 15_000, { min: 0, max: 60_000, step: 500 }),
  },
  cast: ({ sessionTimeoutMs }, { servers }) => {
    const gate = { path: '/lock', permits: 1, sessionTimeoutMs, servers };
    const work = { resource: 'resource', workMs: 3000, stopsOn: 'nothing' } as const;
    return {
      ...lockHolder({ name: 'ana', ...work }, gate),
      ...lockHolder({ name: 'bo', ...work }, gate),
      ...resource({ checks: false }),
    };
  },
  starts: { bo: 1000 },
  faults: ({ silenceMs }) => [{ type: 'pause', process: 'ana', fromMs: 2000, toMs: 2000 + silenceMs }],
  axisMs: 20_000,
  lanes: [lock('The lock'), beliefs('ana'), beliefs('bo')],
  bands: [bothHold(['ana', 'bo'], 'both think they hold it', 'two holders')],
  remedies: {
    'long-session': {
      title: 'A longer timeout: 40 s',
      summary: 'When a holder dies, everyone waits 40 s.',
      knobs: { sessionTimeoutMs: 40_000 },
    },
  },
  danger: { silenceMs: [1000, 60_000] },
  calm: { silenceMs: 0 },
  goal: 'never-both',
  claims: {
    'both-believe': {
      says: 'Both believe at the same time that they hold the lock.',
      check: reached(beliefsApart('lock')),
    },
    'never-both': {
      says: 'At no time do both believe that they hold the lock.',
      check: beliefsApart('lock'),
      of: ['long-session'],
    },
  },
  sources: ['The paper, page or code that this comes from'],
});
`;
}

function story(question: string): string {
  return `## ask: ${question} {#1}
until: ana-freezes
Two or three sentences about something that really happened.
- A wrong answer [what one must believe to give it]: One sentence about what the run does instead.
- The right one ✓: One sentence about why.

## The point of this beat, as you'd say it to a colleague. {#2}
until: 3 s after bo-takes-the-lock
Bo gets the lock at {bo-takes-the-lock}, {~ bo-takes-the-lock - ana-freezes} after Ana froze. Times are never typed: they come from the run.

## remedies: What would have helped? {#3}
Fifty runs for each. What differs between them is the danger.

## end: One sentence to take away. {#4}
`;
}
