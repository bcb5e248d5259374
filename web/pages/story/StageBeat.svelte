<!-- The stage next to a beat's text. It plays up to the beat's step, and the reader can step through everything before it. -->
<script lang="ts">
  import { onDestroy, type Snippet, tick, untrack } from 'svelte';
  import type { Figure } from '../../../core/frame/figure/figure.ts';
  import type { Stage } from '../../../core/frame/stage/stage.ts';
  import type { StageCue } from '../../../lessons/kit/story/story.ts';
  import StagePlayer from '../../stage/StagePlayer.svelte';
  import { createStepper, handleStepKey } from '../../stage/stepper.svelte.ts';
  import { beatLastsMs, type createNavigation, directionOf } from './navigation.svelte.ts';
  import StepWords from './StepWords.svelte';

  export interface StageBeatView {
    /** The time on the stage. */
    nowMs: number;
    /** Covers the beat's words while the reader goes step by step. */
    words: Snippet | undefined;
  }

  interface Props {
    stage: Stage;
    cue: StageCue;
    /** The same run's timeline. */
    figure: Figure;
    navigation: ReturnType<typeof createNavigation>;
    /** Gets the keys that turn the beat although the focus is in the player. */
    onkeydown: (event: KeyboardEvent) => void;
    /** The view is undefined once the stage is gone. */
    onmove: (view: StageBeatView | undefined) => void;
    /** Does what the main button does. Undefined if the next beat has no stage, where the step controls would vanish. */
    ongo: (() => void) | undefined;
    /** The beat's own words are back. */
    onreturn: () => void;
  }
  const { stage, cue, figure, navigation, onkeydown, onmove, ongo, onreturn }: Props = $props();
  const stepper = createStepper(
    () => stage,
    () => cue.step,
    untrack(() => cue.step),
  );
  const isQuestion = $derived(navigation.beat.kind === 'ask');
  const replayFrom = $derived(isQuestion ? 0 : cue.replayFrom);
  const current = $derived(stepper.position.step);
  const isBehind = $derived(!navigation.plays && (current < cue.step || stepper.moves));
  /** While a beat plays, a sentence waits until its step has happened. The step that it starts from has been told already. */
  const lastCompleted = $derived.by(() => {
    const step = stepper.moves ? current - 1 : current;
    return step > cue.from ? stage.steps[step] : undefined;
  });
  /** The reader goes step by step. That lasts through the beat's own step, which has a sentence too. */
  let isStepping = $state(false);
  /** The row of dots begins at the start of the replay, or further back once the reader has been there. */
  let first = $state(0);
  let flipped = $state<string>();

  $effect.pre(() => {
    void navigation.arrivals;
    untrack(arrive);
  });
  $effect(() => {
    if (navigation.plays && (stepper.isIdle || stepper.playing)) navigation.rest();
  });
  $effect(() => {
    if (isBehind) isStepping = true;
  });
  $effect.pre(() => {
    if (isStepping && current < first) first = current;
  });
  $effect(() => onmove({ nowMs: stepper.atMs, words: isStepping ? words : undefined }));
  onDestroy(() => onmove(undefined));

  function arrive(): void {
    isStepping = false;
    first = replayFrom;
    // An open chart follows the story, but a question is asked over the code.
    if (flipped !== undefined) flipped = isQuestion ? undefined : (cue.open ?? flipped);
    stepper.go(navigation.plays ? cue.from : cue.step);
    if (navigation.plays) stepper.playTo(cue.step, beatLastsMs.longest, beatLastsMs.shortest);
  }

  /** Starts at the beginning of the run for a question, and otherwise plays the replay's first step. */
  function startStepping(): void {
    isStepping = true;
    first = replayFrom;
    stepper.go(first - 1);
    if (!isQuestion) stepper.next();
  }

  function stopStepping(): void {
    stepper.go(cue.step);
    isStepping = false;
    void tick().then(onreturn);
  }

  /** While the reader goes step by step, so do the keys, wherever the focus is. Otherwise they turn the beat. */
  function routeKey(event: KeyboardEvent): void {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey || (target instanceof Element && target.closest('dialog'))) return;
    const direction = directionOf(key);
    const isPastEnd = direction === 'on' && current === cue.step;
    if (isStepping && (isPastEnd || (key === 'Escape' && flipped === undefined))) {
      event.preventDefault();
      stopStepping();
    } else if ((direction === 'on' && !isStepping) || (direction === 'back' && stepper.isAtStart)) {
      event.stopPropagation();
      onkeydown(event);
    } else if (isStepping || key === ' ') handleStepKey(event, stepper);
  }

  const onpast = $derived.by(() => {
    if (isStepping) return stopStepping;
    return isQuestion ? undefined : ongo;
  });
</script>

<svelte:window onkeydowncapture={routeKey} />

{#snippet words()}
  <StepWords {stage} {stepper} origin={isQuestion ? 'question' : 'story'} onleave={stopStepping} />
{/snippet}

{#snippet caption()}
  {#if isStepping}
    <div class="place">
      Step {current + 1} of {cue.step + 1}
      <span class="row" aria-hidden="true">
        {#each { length: cue.step - first + 1 }, index}<i class:seen={first + index <= current}></i>{/each}
      </span>
    </div>
  {:else if navigation.plays}
    <span class="passing" class:opens={navigation.opensRun}>{lastCompleted?.text}</span>
  {:else if cue.step > 0}
    <button type="button" class="invite" onclick={startStepping}>
      {isQuestion ? 'How did they get here?' : 'Replay step by step'}
    </button>
  {/if}
{/snippet}

<div class="beat" class:question={isQuestion}>
  <StagePlayer
    {stage}
    {stepper}
    {figure}
    open={isBehind ? undefined : cue.open}
    isFolded={isQuestion || cue.foldsChart}
    subject={cue.open}
    {caption}
    {onpast}
    bind:flipped
  />
</div>

<style>
  .beat {
    flex: 1;
    min-height: 0;
  }
  .invite {
    min-height: 40px;
    color: var(--ink);
    font: 600 1em/1.1 var(--sans);
    text-align: left;
    text-wrap: balance;
    text-decoration: underline var(--line);
    text-underline-offset: 3px;
  }
  .passing {
    color: var(--soft);
  }
  .place {
    max-width: 320px;
    font-variant-numeric: tabular-nums;
  }
  .place span {
    gap: min(3px, 1%);
    margin-top: 4px;
  }
  i {
    flex: 1;
    height: 4px;
    border-radius: 2px;
    background: var(--hair);
  }
  .seen {
    background: var(--ink);
  }
  /* Little has happened yet, so there is nothing to read on it. It keeps its room, so that the stage stays in place. */
  .question :global(.timeline) {
    visibility: hidden;
  }
  /* One row of controls. While a beat plays, the sentence goes below it, where the beat's words will be. */
  @media (max-width: 900px) {
    .beat :global(.player .bar) {
      position: relative;
      grid-template: 'steps sentence more' minmax(40px, auto) / auto minmax(0, 1fr) auto;
      gap: 0 6px;
      margin-top: 0;
    }
    .beat :global(.player .timeline) {
      display: none;
    }
    .passing {
      position: absolute;
      /* Below the reader's answer, which may take two lines. */
      inset: calc(100% + 50px) 0 auto;
    }
    /* The beat's heading is there already. */
    .passing.opens {
      display: none;
    }
    .invite,
    .place {
      font-size: 13px;
    }
  }
</style>
