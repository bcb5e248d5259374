/** A story as a document to read from top to bottom. The one-page lesson and the Markdown file both render it. */
import type { DiffLine } from '../../../core/stage/code/changes.ts';
import { exercises } from '../../../lessons/exercises.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import type {
  Beat,
  BeatScript,
  Choice,
  ReaderPick,
  RemediesBeat,
  Remedy,
  Snippet,
  StagedBeat,
  Story,
} from '../../../lessons/kit/story/story.ts';
import { amountOf } from '../../../lessons/kit/story/amount-of.ts';
import { draggedValue, shownTries } from '../../../lessons/kit/source/finished/pick.ts';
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
  return [...stagedBlocks(lesson, beat), ...paragraph(beat.rule)];
}

function stagedBlocks(lesson: Lesson, beat: StagedBeat): OutlineBlock[] {
  const { script } = beat;
  const stage: OutlineBlock = { is: 'stage', beat };
  if (beat.kind === 'ask') return [...beat.choices.map(choiceBlock), ...tryBlocks(lesson, script, script.shown), stage];
  const isExperiment = (script.drag ?? script.switch) !== undefined && script.goals.length > 0;
  if (isExperiment)
    return [...goalBlocks(lesson, script), stage, ...(beat.kind === 'remedies' ? countBlocks(beat) : [])];
  if (beat.kind === 'remedies') return [...remedyBlocks(lesson, beat), stage];
  return [...offeredPicks(script).flatMap((pick) => tryBlocks(lesson, script, pick)), stage];
}

/** Every press, or else the first and the last value. */
function offeredPicks({ options, values, shown }: BeatScript): ReaderPick[] {
  if (options.length > 0) return options.map(({ id }) => ({ ...shown, option: id }));
  return values ? [{ ...shown, value: values.steps[0]!.value }, shown] : [shown];
}

/** Each goal, with the tries by which “Show me” meets it. */
function goalBlocks(lesson: Lesson, script: BeatScript): OutlineBlock[] {
  return shownTries(script).flatMap((picks, goal): OutlineBlock[] => [
    { is: 'paragraph', label: 'Try it:', html: script.goals[goal]!.html },
    ...picks.map((pick) => folded(nameOfTry(script, pick), ...runBlocks(lesson, script, pick))),
  ]);
}

function tryBlocks(lesson: Lesson, script: BeatScript, pick: ReaderPick): OutlineBlock[] {
  const label = nameOfTry(script, pick);
  return [...(label ? [{ is: 'paragraph', label } as const] : []), ...runBlocks(lesson, script, pick)];
}

/** `Add a token · Ana is frozen: 50 s` */
function nameOfTry(script: BeatScript, pick: ReaderPick): string {
  const { options, values, drag } = script;
  const value = draggedValue(script, pick);
  const chosen = values?.steps.find((step) => step.value === value);
  const parts = [
    options.find(({ id }) => id === (pick.option ?? script.variant))?.label,
    chosen && `${values!.label}: ${chosen.name}`,
    drag && value !== undefined ? `${drag.label}: ${amountOf(value, drag.unit)}` : script.switch?.label,
  ];
  return parts.filter(Boolean).join(' · ');
}

function runBlocks(lesson: Lesson, script: BeatScript, pick: ReaderPick): OutlineBlock[] {
  const { stops, verdict } = takeWords(lesson, script, pick, simulatorFor(lesson));
  const sentences: OutlineBlock[] = stops.length > 0 ? [{ is: 'stops', html: stops.map(({ html }) => html) }] : [];
  return [...sentences, ...paragraph(verdict?.reply)];
}

function remedyBlocks(lesson: Lesson, { script, remedies }: RemediesBeat): OutlineBlock[] {
  const hasWinner = remedies.some(({ wins }) => wins);
  return remedies
    .toSorted((a, b) => Number(a.wins) - Number(b.wins))
    .flatMap((remedy) => {
      const { label, about } = script.options.find(({ id }) => id === remedy.id)!;
      const blocks = [
        ...paragraph(about),
        ...diffBlocks(remedy.diff),
        ...runBlocks(lesson, script, { ...script.shown, option: remedy.id }),
        ...paragraph(remedy.note),
        // Without a winner, a later beat finds the drawbacks.
        ...(hasWinner ? [{ is: 'paragraph', text: countAndCost(remedy) } as const] : []),
      ];
      return remedy.wins
        ? [{ is: 'paragraph', label: `Best: ${label}` } as const, ...blocks]
        : folded(label, ...blocks);
    });
}

function countBlocks({ script, remedies }: RemediesBeat): OutlineBlock[] {
  return remedies.flatMap((remedy, at): OutlineBlock[] => [
    { is: 'paragraph', label: `${script.options[at]!.label}:`, text: countAndCost(remedy) },
    ...paragraph(remedy.note),
  ]);
}

function countAndCost({ count, cost }: Remedy): string {
  return count ? `${count} Cost: ${cost}` : cost;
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
