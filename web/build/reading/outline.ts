/** A story as a document to read from top to bottom. The one-page lesson and the Markdown file both render it. */
import type { DiffLine } from '../../../core/stage/code/changes.ts';
import { exercises } from '../../../lessons/exercises.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import type { Beat, Choice, ReaderPick, Snippet, StagedBeat, Story } from '../../../lessons/kit/story/story.ts';
import { takeWords } from '../../../lessons/kit/source/finished/take.ts';
import { cached } from '../generator/cache.ts';
import { simulatorFor } from '../runs.ts';

/** `html` is in the story's form, HTML or Markdown. All other text is plain. */
export type OutlineBlock =
  | { is: 'beat'; beat: Beat }
  | { is: 'paragraph'; label?: string; text?: string; html?: string }
  | { is: 'stops'; html: string[] }
  | { is: 'code'; lines: string[]; isDiff?: boolean }
  | { is: 'stage'; beat: StagedBeat }
  | { is: 'folded'; summary: string; blocks: OutlineBlock[] };

export const outlineStep = ({ id }: Lesson): string => `outline/${id}`;

export function storyOutline(lesson: Lesson, story: Story): OutlineBlock[] {
  return cached(['outline', story], lesson.id, () => [
    ...story.beats.flatMap((beat): OutlineBlock[] => [{ is: 'beat', beat }, ...blocksOf(lesson, beat)]),
    ...(story.snippets ?? []).map(snippetBlock),
  ]);
}

const folded = (summary: string, ...blocks: OutlineBlock[]): OutlineBlock => ({ is: 'folded', summary, blocks });
const paragraph = (html: string | undefined): OutlineBlock[] => (html ? [{ is: 'paragraph', html }] : []);

function blocksOf(lesson: Lesson, beat: Beat): OutlineBlock[] {
  if (beat.kind === 'fix-it') return exerciseBlocks(beat.exercise);
  if (beat.kind === 'end')
    return beat.runs.map(({ title, note }) => ({ is: 'paragraph', label: `${title}:`, html: note }));
  if (beat.kind === 'new-case') {
    const answers = beat.choices
      .filter(({ right }) => right)
      .map(({ text, reply }): OutlineBlock => ({ is: 'paragraph', label: `It’s ${text.toLowerCase()}.`, html: reply }));
    return [
      { is: 'code', lines: beat.lines },
      ...(beat.isByLine ? [folded('The answer', ...answers)] : beat.choices.map(choiceBlock)),
    ];
  }
  // The replies to single tries make sense only to someone who is trying.
  if (beat.kind === 'your-turn' && beat.rule) return [{ is: 'stage', beat }, ...paragraph(beat.rule)];
  return [...stagedBlocks(lesson, beat), ...paragraph(beat.rule)];
}

function stagedBlocks(lesson: Lesson, beat: StagedBeat): OutlineBlock[] {
  const { options, values, shown } = beat.script;
  function told(pick: ReaderPick): OutlineBlock[] {
    const { stops, verdict } = takeWords(lesson, beat.script, pick, simulatorFor(lesson));
    const blocks: OutlineBlock[] = stops.length > 0 ? [{ is: 'stops', html: stops.map(({ html }) => html) }] : [];
    if (pick.option === shown.option) blocks.push({ is: 'stage', beat });
    // A remedy's replies are for attacks on it.
    return beat.kind === 'remedies' ? blocks : [...blocks, ...paragraph(verdict?.reply)];
  }
  if (beat.kind === 'remedies')
    return beat.remedies
      .toSorted((a, b) => Number(a.wins) - Number(b.wins))
      .flatMap(({ id, name, diff, note, cost, wins }) => {
        const blocks: OutlineBlock[] = [
          ...diffBlocks(diff),
          ...told({ ...shown, option: id }),
          ...paragraph(note),
          { is: 'paragraph', label: 'Cost:', text: cost },
        ];
        return wins ? [{ is: 'paragraph', label: `Best: ${name}` }, ...blocks] : folded(name, ...blocks);
      });
  const choices = beat.kind === 'ask' ? beat.choices.map(choiceBlock) : [];
  const step = values?.steps.find(({ value }) => value === shown.value);
  if (step) return [...choices, { is: 'paragraph', label: `${values!.label}: ${step.name}` }, ...told(shown)];
  const presses = options.flatMap(({ id, label }): OutlineBlock[] => [
    { is: 'paragraph', label },
    ...told({ ...shown, option: id }),
  ]);
  return [...choices, ...(options.length > 0 ? presses : told(shown))];
}

/** A fix can change several programs, each of which gets its own listing. */
function diffBlocks(diff: readonly DiffLine[]): OutlineBlock[] {
  const owners = [...new Set(diff.map(({ owner }) => owner))];
  return owners.flatMap((owner): OutlineBlock[] => {
    const lines = diff.filter((line) => line.owner === owner).map(({ sign, text }) => `${sign} ${text}`);
    const code: OutlineBlock = { is: 'code', lines, isDiff: true };
    return owners.length > 1 ? [{ is: 'paragraph', text: `${owner}:` }, code] : [code];
  });
}

function choiceBlock({ text, right, reply }: Choice): OutlineBlock {
  return folded(text, { is: 'paragraph', label: right ? 'Right.' : 'No.', html: reply });
}

function exerciseBlocks(id: string): OutlineBlock[] {
  const { goal, start, titles, edits } = exercises.find((exercise) => exercise.id === id)!;
  const listings = ({ code, store }: Partial<typeof start>): OutlineBlock[] => [
    ...(code ? [codeBlock(code)] : []),
    ...(store ? [{ is: 'paragraph', text: `${titles.store}:` } as const, codeBlock(store)] : []),
  ];
  return [
    { is: 'paragraph', label: 'Goal:', text: goal },
    ...listings(start),
    ...edits.map(({ label, source, holds, why }) =>
      folded(label, ...listings(source.store === start.store ? { code: source.code } : source), {
        is: 'paragraph',
        label: holds ? 'It holds.' : 'It fails.',
        text: why,
      }),
    ),
  ];
}

const codeBlock = (code: string): OutlineBlock => ({ is: 'code', lines: code.split('\n') });

function snippetBlock({ title, html, code, ranWith }: Snippet): OutlineBlock {
  return folded(title, ...paragraph(html), codeBlock(code), {
    is: 'paragraph',
    text: `Tested with ${ranWith}.`,
  });
}
