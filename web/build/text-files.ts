import { glossary } from '../../lessons/kit/story/glossary.ts';
import { exercises } from '../../lessons/exercises.ts';
import { lessons } from '../../lessons/index.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import type { Primer } from '../../lessons/kit/primer/primer.ts';
import { primers } from '../../lessons/primers.ts';
import { cached } from './generator/cache.ts';
import { readBeats, shownPlay } from './primers.ts';
import { makeStory, storyStep, withoutLinks } from './stories.ts';
import { type Targets, targetsFor } from './target.ts';
import type { Beat, Snippet } from '../../lessons/kit/story/story.ts';

/** `ID.md` for every lesson and primer, and `llms.txt` with a list of them (https://llmstxt.org). @param root the repository. */
export function textTargets(root: string): Targets {
  return {
    ...targetsFor(lessons, (lesson) => ({
      [`${lesson.id}.md`]: { kind: 'file', needs: [storyStep(lesson)], make: () => lessonText(root, lesson) },
    })),
    ...targetsFor(primers, (primer) => ({
      [`${primer.id}.md`]: { kind: 'file', make: () => primerText(root, primer) },
    })),
    'llms.txt': { kind: 'file', needs: lessons.map(storyStep), make: () => contentsText(root) },
  };
}

function contentsText(root: string): string {
  const list = lessons.map(
    (lesson) => `- [${lesson.question}](${lesson.id}.md): ${makeStory(root, lesson, 'markdown').description}`,
  );
  const terms = Object.values(glossary).map(({ term, definition }) => `- **${term}**: ${definition}`);
  const first = primers.map(({ id, title, question }) => `- [${title}](${id}.md): ${question}`).join('\n');
  return (
    [about, '## Primers', first, '## Lessons', list.join('\n'), '## Glossary', terms.join('\n')].join('\n\n') + '\n'
  );
}

const about = `# Zootrope

> Short lessons on distributed coordination: locks, sessions and overload, on Apache ZooKeeper. Every figure is a run of the real state machines, and every number in the text is taken from a run.`;

/** @returns a lesson as Markdown, filled in with the numbers of its runs. @param root the repository. */
export function lessonText(root: string, lesson: Lesson): string {
  const { question, description, path, beats, snippets = [] } = makeStory(root, lesson, 'markdown');
  const parts = [...beats.flatMap(beatText), ...snippets.flatMap(snippetText)];
  return [`# ${question}`, `> ${path}. ${description}`, ...parts].join('\n\n') + '\n';
}

/** @returns a primer as Markdown, with the replies that “Show me” gets. @param root the repository. */
export function primerText(root: string, primer: Primer): string {
  const parts = readBeats(root, primer, withoutLinks).flatMap((beat) => [
    `## ${beat.heading}`,
    beat.html,
    beat.code.length > 0 && fenced(beat.snippet ? [beat.snippet] : beat.code.map(({ text }) => text)),
    beat.goals.map(({ html }, at) => `${at + 1}. ${html}`).join('\n'),
    cached(['reply', primer.id, beat], undefined, () => shownPlay(primer, beat).progress.reply?.html ?? ''),
    beat.lessons.map(({ id, html }) => `- [${html}](${id}.md)`).join('\n'),
  ]);
  return [`# ${primer.title}`, `> ${primer.question}`, ...parts.filter(Boolean)].join('\n\n') + '\n';
}

function fenced(lines: readonly string[], language = ''): string {
  return [`\`\`\`${language}`, ...lines, '```'].join('\n');
}

function snippetText({ library, html, code, ranWith }: Snippet): string[] {
  return [`### The fix in ${library}`, html, fenced([code]), `Tested with ${ranWith}.`];
}

function beatText(beat: Beat): string[] {
  const points = pointsOf(beat).map(([key, text]) => `- **${key}**: ${text}`);
  return [
    `## ${beat.heading}`,
    beat.html,
    ...(beat.kind === 'fix-it' ? exerciseText(beat.exercise) : []),
    ...(beat.code ?? []).map(({ lines }) => fenced(lines.map(({ text }) => text))),
    ...(beat.kind === 'new-case' ? [fenced(beat.lines)] : []),
    points.join('\n'),
  ].filter((part) => part !== '');
}

function exerciseText(id: string): string[] {
  const { goal, start, edits } = exercises.find((exercise) => exercise.id === id)!;
  const points = edits.map(({ label, holds, why }) => `- **${label} (${holds ? 'holds' : 'fails'})**: ${why}`);
  return [`Goal: ${goal}`, fenced([start.code], 'js'), points.join('\n')];
}

/** What the page shows as buttons, rows or figures. */
function pointsOf(beat: Beat): (readonly [string, string])[] {
  switch (beat.kind) {
    case 'ask':
    case 'new-case':
      return beat.choices.map(({ text, right, reply }) => [`${text} (${right ? 'right' : 'wrong'})`, reply]);
    case 'remedies':
      return beat.remedies.map(({ name, why, cost }) => [name, why === '' ? cost : `${why} Cost: ${cost}`]);
    case 'your-turn':
      return beat.turn.rules.map(({ variant, html }) => [
        beat.fixes?.find(({ id }) => id === variant)?.name ?? 'The rule',
        html,
      ]);
    case 'compare':
      return beat.figures.map(({ title, note }) => [title, note]);
    default:
      return [];
  }
}
