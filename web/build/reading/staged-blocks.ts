/** A beat that the reader plays, retold for somebody who only reads: the tries are made for them, and compared in a table. */
import type { DiffLine } from '../../../core/pictures/stage/read/code/changes.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { draggedValue, shownTries } from '../../../lessons/kit/source/finished/pick.ts';
import { type TakeWords, takeWords } from '../../../lessons/kit/source/finished/take.ts';
import { amountOf } from '../../../lessons/kit/story/amount-of.ts';
import type { BeatScript, Choice, ReaderPick, StagedBeat } from '../../../lessons/kit/story/story.ts';
import { simulatorFor } from '../runs.ts';
import { folded, type OutlineBlock, type OutlineText } from './blocks.ts';

interface MadeTry extends TakeWords {
  pick: ReaderPick;
  name: string;
}

/** A column's figure has a still of its last try, which is the one that the prose below it explains. Its scores are a block of their own. */
export function figureBlocks(lesson: Lesson, beat: StagedBeat): OutlineBlock[] {
  const { script, panels } = beat;
  const tries = picksOf(beat).map((pick) => makeTry(lesson, script, pick));
  const winner = beat.kind === 'remedies' ? beat.remedies.find(({ wins }) => wins) : undefined;
  const shown = tries.findLast(({ pick }) => winner && pick.option === winner.id) ?? tries.at(-1)!;
  const title = { ...outcomeOf(shown), text: tries.length > 1 ? `${shown.name}:` : outcomeOf(shown).text };
  const rows = tries.map((made) => [{ label: made.name }, outcomeOf(made)]);
  const changes = beat.kind === 'remedies' ? beat.remedies.filter(({ diff }) => diff.length > 0) : [];
  return [
    ...(beat.kind === 'ask' ? beat.choices.map(choiceBlock) : []),
    ...(tries.length > 1 ? [{ is: 'table', head: ['Try', 'What happens'], rows } satisfies OutlineBlock] : []),
    { is: 'still', run: { script, pick: shown.pick, hasTimeline: panels.includes('timeline') }, title },
    ...changes.map(({ name, diff }) => folded(`The code for “${name}”`, ...diffBlocks(diff))),
  ];
}

function makeTry(lesson: Lesson, script: BeatScript, pick: ReaderPick): MadeTry {
  return { ...takeWords(lesson, script, pick, simulatorFor(lesson)), pick, name: nameOfTry(script, pick) };
}

export function choiceBlock({ text, right, reply }: Choice): OutlineBlock {
  const blocks: OutlineBlock[] = [{ is: 'paragraph', label: right ? 'Right.' : 'No.', html: reply }];
  return { is: 'folded', summary: text, blocks, isAnswer: true };
}

function isExperiment({ drag, switch: faultSwitch, goals }: BeatScript): boolean {
  return (drag ?? faultSwitch) !== undefined && goals.length > 0;
}

/** The moves of “Show me”, or else every press, remedy or value. */
function picksOf({ kind, script }: StagedBeat): ReaderPick[] {
  const { options, values, shown } = script;
  if (kind === 'ask') return [shown];
  if (isExperiment(script)) return shownTries(script).flat();
  if (options.length > 0) return options.map(({ id }) => ({ ...shown, option: id }));
  return values ? values.steps.map(({ value }) => ({ ...shown, value })) : [shown];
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

function sentencesOf({ stops }: TakeWords): string {
  return stops.map(({ html }) => html).join(' ');
}

function outcomeOf(made: MadeTry): OutlineText {
  const { grade, reply, result } = made.verdict ?? {};
  const html = reply ?? sentencesOf(made);
  return html ? { grade, html } : { grade, text: result };
}

/** A fix can change several programs, each of which gets its own listing. */
function diffBlocks(diff: readonly DiffLine[]): OutlineBlock[] {
  const owners = [...new Set(diff.map(({ owner }) => owner))];
  return owners.flatMap((owner): OutlineBlock[] => {
    const lines = diff.filter((line) => line.owner === owner).map(({ sign = ' ', text }) => `${sign} ${text}`);
    const code: OutlineBlock = { is: 'code', lines, isDiff: true };
    return owners.length > 1 ? [{ is: 'paragraph', text: `${owner}:` }, code] : [code];
  });
}
