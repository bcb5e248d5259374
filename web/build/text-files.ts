import { glossary } from '../../lessons/kit/story/glossary.ts';
import { lessons } from '../../lessons/index.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { primers } from '../../lessons/primers.ts';
import { primerStory } from './primers.ts';
import type { OutlineBlock, OutlineText } from './reading/blocks.ts';
import { outlineStep, storyOutline } from './reading/outline.ts';
import { makeStory, storyStep } from './stories.ts';
import { type Targets, targetsFor } from './target.ts';

/** `ID.md` for every lesson and primer, and `llms.txt` with a list of them (https://llmstxt.org). @param root the repository. */
export function textTargets(root: string): Targets {
  return {
    ...targetsFor(lessons, (lesson) => ({
      [outlineStep(lesson)]: { kind: 'step', group: lesson.id, make: () => lessonText(root, lesson) },
      [`${lesson.id}.md`]: { kind: 'file', needs: [outlineStep(lesson)], make: () => lessonText(root, lesson) },
    })),
    ...targetsFor(primers, (primer) => ({
      [`${primer.id}.md`]: { kind: 'file', make: () => primerText(root, primer) },
    })),
    'llms.txt': { kind: 'file', needs: lessons.map(storyStep), make: () => contentsText(root) },
  };
}

function contentsText(root: string): string {
  const list = lessons.map(
    (lesson) =>
      `- [${lesson.title}](${lesson.id}.md): ${lesson.question} ${makeStory(root, lesson, 'markdown').description}`,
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
  return storyText(lesson, makeStory(root, lesson, 'markdown'));
}

/** @returns a primer as Markdown, with the replies that “Show me” gets. @param root the repository. */
export function primerText(root: string, primer: Primer): string {
  return storyText(primer, primerStory(root, primer, 'markdown'));
}

function storyText(...[source, story]: Parameters<typeof storyOutline>): string {
  const { column, description, path } = story;
  const parts = storyOutline(source, story).flatMap(blockText).filter(Boolean);
  return [`# ${column.heading}`, `> ${path}. ${description}`, ...parts].join('\n\n') + '\n';
}

const fenced = (lines: readonly string[]): string => ['```', ...lines, '```'].join('\n');

function markdownOf({ label, text, html }: OutlineText): string {
  return [label && `**${label}**`, text, html].filter(Boolean).join(' ');
}

function tableText(head: readonly string[], rows: readonly OutlineText[][]): string {
  const cells = [head, head.map(() => '-'), ...rows.map((row) => row.map(markdownOf))];
  return cells.map((row) => `| ${row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`).join('\n');
}

function blockText(block: OutlineBlock): string[] {
  switch (block.is) {
    case 'chapter':
      return [`## ${block.text}`];
    case 'paragraph':
      return [markdownOf(block)];
    case 'code':
      return [fenced(block.lines)];
    case 'table':
      return [tableText(block.head, block.rows)];
    case 'still':
      return block.title?.html ? [markdownOf(block.title)] : [];
    case 'folded':
      return [`### ${block.summary}`, ...block.blocks.flatMap(blockText)];
  }
}
