/** What the page shows of a lesson's figure. Its controls are the same from first to last, so that nothing moves. */
import { escaped } from '../../core/text/escaped.ts';
import { currentCaptions } from '../../lessons/kit/source/finished/current-captions.ts';
import { isTouched, isWaiting, openingPick } from '../../lessons/kit/source/finished/pick.ts';
import { gradeMarks } from '../../lessons/kit/story/grade-marks.ts';
import type { BeatScript, ReaderPick, StagedBeat } from '../../lessons/kit/story/story.ts';
import { type BeatStatus, boxOrWire, type ControlStatus, type OptionStatus } from './beat-source.ts';
import { type FigureState, isFaultActive, openingEndOf, type ShownTake } from './figure-state.ts';
import { amountText, sliderOf } from './slider-status.ts';
import { awaitsChoice, findTry, foundFor, optionOf, type ReaderTry } from './tries.ts';

/** The id of the control that undoes the reader's fault. */
export const startOver = 'start-over';

/** Whether the run is one that the figure asks for. */
function showsGoal({ take: { verdict } }: ShownTake): boolean {
  return verdict !== undefined && (verdict.goals.length === 0 || verdict.goals.includes(true));
}

/** @param hasActed the reader has changed the run. */
export function figureStatus(
  beat: StagedBeat,
  state: FigureState = { pick: openingPick(beat), reason: 'rest', tries: [], shown: undefined },
  hasActed = false,
): BeatStatus {
  const { script, kind } = beat;
  const { pick, reason, tries } = state;
  // The words about a run go as soon as another is to play. During a drag, they stay with their picture.
  const isKept = state.shown?.pick === pick || reason === 'drag' || state.shown?.reason === 'drag';
  const shown = isKept ? state.shown : undefined;
  const isJudged = shown?.isJudged === true;
  const isAtEnd = shown?.run.isAtEnd === true;
  const isAtGoal = isAtEnd && shown.pick === pick && reason !== 'drag' && showsGoal(shown);
  const waits = isWaiting(script, pick) || awaitsChoice(script, pick);
  const isAsking = kind === 'ask' && waits;
  const isSolved =
    tries.length > 0 && script.goals.every(({ moves }, at) => foundFor(script, tries, at) >= moves.length);
  const needsReader = script.goals.length > 0 || script.drag !== undefined;
  // The options' results would otherwise flicker between two pictures of a drag.
  const judgedPick = reason === 'drag' && shown && shown.pick.option === pick.option ? shown.pick : pick;
  const status: BeatStatus = {
    isAsking,
    isAnswerShown: isJudged && isAtEnd && isAuthoredAnswer(beat, pick),
    isTouched: hasActed,
    isDone: isSolved && isAtGoal && (hasActed || !needsReader),
    showsGoal: isAtGoal,
    isUnderWay: !waits && !isJudged && reason !== 'hold',
    isPastOpening: shown !== undefined && shown.run.screenMsUntil(openingEndOf(script, shown) ?? shown.take.until) < 0,
    goals: goalsOf(script, state),
    verdict: isJudged && isAtEnd ? verdictOf(beat, state, shown, isSolved) : undefined,
    ...(shown && !awaitsChoice(script, pick) && wordsAt(shown)),
    controls: kind === 'ask' ? [] : controlsOf(script, state),
    options: isAsking ? [] : optionsOf(beat, tries, judgedPick),
    values: valuesOf(script, state),
    slider: sliderOf(script, state),
    isDiff:
      [script.ghost, ...script.options.map(({ variant }) => variant)].some((id) => id && id !== script.variant) ||
      kind === 'remedies',
  };
  return { ...status, prompt: promptOf(script, state, status) };
}

/** The question's choices have the replies to that run. */
function isAuthoredAnswer({ kind, script }: StagedBeat, pick: ReaderPick): boolean {
  return kind === 'ask' && pick.option === script.shown.option;
}

function goalsOf(script: BeatScript, { pick, tries }: FigureState): BeatStatus['goals'] {
  return script.goals.map(({ html, when, moves: { length } }, goal) => {
    const found = Math.min(length, foundFor(script, tries, goal));
    // A goal that takes any try is met at the press, without waiting for the verdict.
    const isMet = found === length || (isTouched(pick) && when === 'else' && length === 1);
    return { html, isMet, count: length > 1 && found > 0 ? `${found}\u00a0of\u00a0${length}` : undefined };
  });
}

function wordsAt({
  take,
  run,
  sentencesSeen,
}: ShownTake): Pick<BeatStatus, 'sentences' | 'isAtSentence' | 'captions' | 'look'> {
  const current = take.stops[run.currentStop];
  const captions = currentCaptions(take.captions, (moment) => run.screenMsUntil(moment) <= 0);
  return {
    sentences: take.stops
      .slice(0, sentencesSeen)
      .map(({ html, atMs }, at) => ({ html, atMs, isCurrent: at === run.currentStop })),
    isAtSentence: current && run.screenMsUntil(current) === 0,
    captions: captions.map(({ box, html, mark }) => ({ box, html, mark })),
    look: run.isAtEnd ? undefined : current?.look,
  };
}

function verdictOf(
  beat: StagedBeat,
  { pick, tries }: FigureState,
  { take }: ShownTake,
  isSolved: boolean,
): BeatStatus['verdict'] {
  const { script } = beat;
  const { reply, result, grade } = take.verdict!;
  const mark = gradeMarks[grade];
  const isOpening = script.goals.length > 0 && !isTouched(pick);
  if (!isOpening && isAuthoredAnswer(beat, pick)) return undefined;
  if (isOpening || beat.kind !== 'remedies') return reply ? { html: reply, mark } : undefined;
  const remedy = beat.remedies.find(({ id }) => id === take.variant);
  const lead = remedy ? 'This run' : 'Without a fix';
  // A cost would give away how an attack ends, so it waits until the remedy has broken or the figure is solved.
  const isTold = tries
    .filter((each) => isTouched(each.pick) && optionOf(script, each.pick) === remedy?.id)
    .some(({ verdict }) => !script.drag || isSolved || verdict.grade === 'harm');
  const cost = isTold ? remedy?.cost : undefined;
  return { html: reply ?? `<strong>${lead}:</strong> ${escaped(result)}.`, mark, cost };
}

function promptOf(
  script: BeatScript,
  state: FigureState,
  { isAsking, goals, isTouched: hasActed, isUnderWay, controls }: BeatStatus,
): string | undefined {
  const { shown, reason, pick } = state;
  if (isAsking) return 'Pick an answer to see the rest.';
  const wait = reason === 'hold' && shown?.pick === pick && isFaultActive(script, state) && shown.take.wait;
  if (wait && shown.run.screenMsUntil(wait) <= 0) return `Now press “${script.switch!.undo}”.`;
  // The reader has made their press, and only has to watch.
  if (isUnderWay && (hasActed || controls[0]?.id === startOver)) return undefined;
  const open = goals.find(({ isMet }) => !isMet);
  if (open) return open.count ? `${open.html} (${open.count})` : open.html;
  if (goals.length === 0) return script.drag && !hasActed ? 'Drag the slider.' : undefined;
  return !hasActed || (shown?.isJudged && !showsGoal(shown)) ? goals.at(-1)!.html : undefined;
}

function controlsOf(script: BeatScript, state: FigureState): ControlStatus[] {
  const { pick, shown, reason } = state;
  const [only, another] = script.options;
  const press = script.switch ?? (another ? undefined : only);
  if (press?.box === undefined) return [];
  const isWaited = isWaiting(script, pick);
  const id = script.switch ? script.fault!.id : only!.id;
  const control = {
    id,
    is: 'fault',
    at: boxOrWire(press.box),
    label: press.label,
    value: 0,
    isNeeded: isWaited,
  } as const;
  if (isFaultActive(script, state)) {
    const wait = reason === 'hold' && shown?.pick === pick && shown.take.wait;
    return [
      {
        ...control,
        label: script.switch!.undo!,
        value: 1,
        isNeeded: Boolean(wait && shown.run.screenMsUntil(wait) <= 0),
      },
    ];
  }
  const isAhead = shown?.pick === pick && shown.run.atMs < (pick.timing?.fromMs ?? 0) && script.switch !== undefined;
  return isWaited || isAhead ? [control] : [{ ...control, id: startOver, is: 'button', label: 'Start over' }];
}

function resultOf(script: BeatScript, tries: readonly ReaderTry[], pick: ReaderPick): OptionStatus['tried'] {
  const { verdict } = findTry(script, tries, pick) ?? {};
  return verdict && { result: verdict.result, mark: gradeMarks[verdict.grade] };
}

const earlierGrades = { well: 'Held', late: 'Struggled', harm: 'Failed' };

/** Until a remedy has faced the current fault, it says in grey how it did with the last one. */
function earlierResult(script: BeatScript, tries: readonly ReaderTry[], option: string): OptionStatus['tried'] {
  const { drag } = script;
  const last = tries.findLast(({ pick }) => optionOf(script, pick) === option);
  return (
    drag && last && { result: `${earlierGrades[last.verdict.grade]} at ${amountText(last.value!, drag)}`, mark: 'done' }
  );
}

function optionsOf({ script, kind }: StagedBeat, tries: readonly ReaderTry[], pick: ReaderPick): OptionStatus[] {
  const { options } = script;
  const isLone = options.length === 1;
  // A lone remedy needs its button too, whereas a lone press is a control.
  if (isLone && kind !== 'remedies') return [];
  return options.map(({ id, label, about, box }) => {
    const isOwnBox = box !== undefined && options.filter((other) => other.box === box).length === 1;
    return {
      label,
      about,
      at: isOwnBox ? boxOrWire(box) : undefined,
      isChosen: id === optionOf(script, pick) && !awaitsChoice(script, pick),
      tried: isLone
        ? undefined
        : (resultOf(script, tries, { ...pick, option: id }) ?? earlierResult(script, tries, id)),
    };
  });
}

function valuesOf(script: BeatScript, { pick, tries, shown }: FigureState): BeatStatus['values'] {
  if (!script.values) return undefined;
  const chosen = isWaiting(script, pick) ? undefined : (pick.value ?? shown?.take.value);
  const options = script.values.steps.map(({ value, name }) => {
    return { label: name, isChosen: value === chosen, tried: resultOf(script, tries, { ...pick, value }) };
  });
  return { label: script.values.label, options };
}
