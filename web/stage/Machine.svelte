<!-- The statechart of a box's machine, with every process that runs it. Fills its parent. -->
<script lang="ts" module>
  import { charts } from 'zootrope:statecharts';
  import type { Chart } from '../../core/pictures/statechart/chart.ts';

  /** By machine; null if it couldn't be loaded. */
  let loaded = $state.raw<Record<string, Chart | null>>({});

  /** Fetches a machine's chart, if it has one. Every stage on the page can then show it without a wait. */
  export async function loadChart(id: string): Promise<void> {
    const module = await charts[id]?.().catch(() => undefined);
    if (!loaded[id]) loaded = { ...loaded, [id]: module?.default ?? null };
  }
</script>

<script lang="ts">
  import { currentCode } from '../../core/pictures/statechart/running/code.ts';
  import {
    describeScene,
    machinesOf,
    newsOf,
    sceneOf,
    wordedFor,
  } from '../../core/pictures/statechart/running/scene.ts';
  import { drawChart } from '../../core/pictures/statechart/running/draw-chart.ts';
  import { machineTitle } from '../../core/pictures/statechart/words.ts';
  import type { Stage, StageMachine } from '../../core/pictures/stage/stage.ts';
  import type { Instant } from '../../core/pictures/stage/track.ts';
  import type { StoryMoves } from '../../lessons/kit/story/story.ts';
  import ChartView from './ChartView.svelte';
  import WholeMachine from './WholeMachine.svelte';

  interface Props {
    stage: Stage;
    /** The id of the box that was pressed. By default, the first that runs the main machine. */
    box?: string | undefined;
    now: Instant;
    /** The previous step. */
    since: Instant;
    /** How far this step has played. Absent at rest. */
    progress?: number | undefined;
    storyMoves?: StoryMoves | undefined;
    /** For a chart that stands in place of the code. */
    onclose?: (() => void) | undefined;
  }

  const { stage, box: pressed, now, since, progress, storyMoves, onclose }: Props = $props();
  let chosen = $state('');
  let isWholeOpen = $state(false);

  const box = $derived(pressed ?? stage.machines?.[0]?.actors[0]?.box ?? '');
  const progressOf = $derived(progress === undefined ? undefined : () => progress);
  const name = $derived(stage.boxes.find(({ id }) => id === box)?.name ?? '');
  const machines = $derived(machinesOf(stage, box).filter(({ id }) => id in charts));
  const machine = $derived(machines.find(({ id }) => id === chosen) ?? machines[0]);
  const chart = $derived(machine && chartOf(machine));
  const scene = $derived(
    machine &&
      chart &&
      sceneOf(chart, { stage, machine, box, now, since, progressOf, storyMoves: storyMoves?.[machine.id] }),
  );
  const code = $derived(currentCode(stage, box, now));
  /** While this machine stands still, another of the box may move. That this one doesn't react is often the bug. */
  const elsewhere = $derived(scene?.lit?.isNew ? undefined : machines.flatMap(newsIn)[0]);

  function chartOf(shown: StageMachine): Chart | null | undefined {
    const found = loaded[shown.id];
    return found && wordedFor(found, shown);
  }

  function newsIn(other: StageMachine): string[] {
    const otherChart = chartOf(other);
    const news = otherChart && newsOf(otherChart, { stage, machine: other, box, now, since });
    return news ? [`In the ${machineTitle(other)} machine, not here: ${news}`] : [];
  }

  $effect(() => {
    if (machine) void loadChart(machine.id);
  });

  function countStates(shown: number, all: number): string {
    return shown === all ? `${all} states` : `${shown} of ${all} states`;
  }

  function closeOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || !onclose) return;
    event.stopPropagation();
    onclose();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<section aria-label="State machine: {name}" onkeydown={closeOnEscape}>
  <header>
    <b class="roomy">State machine</b>
    <div class="tabs" role="group" aria-label="Machines">
      {#each machines as { id, isSemaphore } (id)}
        <button type="button" class="bare" aria-pressed={id === machine?.id} onclick={() => (chosen = id)}>
          {machineTitle({ id, isSemaphore })}
        </button>
      {/each}
    </div>
    {#if scene?.unusedArrows?.length}<span class="roomy key">dotted: not in this run</span>{/if}
    {#if chart && scene}
      <button type="button" class="plain whole" aria-haspopup="dialog" onclick={() => (isWholeOpen = true)}>
        <span class="roomy">{countStates(scene.states.length, chart.states.length)}</span>
        <u>Whole machine</u>
      </button>
    {/if}
    {#if onclose}<button type="button" class="plain" onclick={onclose}><u>Code</u></button>{/if}
  </header>
  {#if machine && chart && scene}
    <ChartView
      draw={(room) => drawChart(scene, room, stage)}
      title="Statechart of the {machineTitle(machine)}"
      description={describeScene(scene)}
    />
    <div class="told">
      {#if scene.still}
        <p class="wrong"><b>Just now</b> {scene.still}</p>
      {:else if elsewhere}
        <p><b>Just now</b> {elsewhere}</p>
      {:else if scene.lit}
        <p class="lit" class:wrong={scene.lit.isWrong}>
          <b>{scene.lit.isNew ? 'Just now' : 'Last move'}</b>
          {scene.lit.sentence}
        </p>
      {:else}
        <p>Each box is a state, and each arrow an event.</p>
      {/if}
      {#if scene.next}<p class="next"><b>Next</b> {scene.next}</p>{/if}
      {#if scene.remark}
        {@const { kind, code: line, words } = scene.remark}
        <p class="remark" class:wrong={kind === 'bug'} class:fix={kind === 'fix'}>
          <b>The {kind}</b> <code>{line}</code>
          {words}.
        </p>
      {:else if code && onclose}
        <p class="next"><b>Code</b> {name} is at <code>{code}</code></p>
      {/if}
    </div>
    {#if isWholeOpen}
      <WholeMachine {chart} active={scene.active} {name} onclose={() => (isWholeOpen = false)} />
    {/if}
  {:else if !machine}
    <p class="empty">{name} stays in one state during this run.</p>
  {:else if chart === null}
    <p class="empty" role="alert">The chart couldn’t be loaded. Check your connection, and reload the page.</p>
  {:else}
    <p class="empty" role="status">Loading the chart…</p>
  {/if}
</section>

<style>
  section {
    container-type: size;
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    width: 100%;
    height: 100%;
    min-height: 0;
    background: var(--ground);
    font: 13px/1.2 var(--sans);
  }
  header {
    display: flex;
    flex: none;
    align-items: center;
    /* Its buttons are taller than their words need. */
    margin: -8px -5px -6px;
  }
  header b {
    padding: 0 7px;
    color: var(--soft);
  }
  .tabs {
    display: flex;
    flex: 1;
    min-width: 0;
    overflow-x: auto;
    scrollbar-width: none;
  }
  button {
    flex: none;
    min-width: 40px;
    padding: 0 7px;
    font-size: 13px;
    outline-offset: -2px;
    text-underline-offset: 3px;
  }
  .tabs button {
    border-radius: 0;
    color: var(--soft);
  }
  .tabs [aria-pressed='true'] {
    background: linear-gradient(var(--ink), var(--ink)) center bottom 9px / calc(100% - 10px) 2px no-repeat;
    color: var(--ink);
    font-weight: 700;
  }
  .key,
  .whole span {
    margin-right: 6px;
    color: var(--soft);
  }
  /* It keeps its height from step to step, so that the chart stays in place. */
  .told {
    flex: none;
    min-height: 5lh;
    padding: 0 2px;
  }
  .told b {
    margin-right: 3px;
  }
  code {
    border-radius: 3px;
    padding: 0 3px;
    background: var(--hair);
    color: var(--ink);
    font-size: 13px;
    line-height: 1;
  }
  .lit {
    color: var(--calls-ink);
  }
  .wrong {
    color: var(--violated-ink);
  }
  .fix {
    color: var(--holds-ink);
  }
  .empty {
    margin: auto;
    padding: 14px;
    color: var(--soft);
  }
  @container (width < 520px) {
    .roomy {
      display: none;
    }
  }
  /* There is room for one paragraph. A screen reader still gets all of them. */
  @container (height < 300px) {
    .told {
      min-height: 2lh;
    }
    .next,
    p:has(~ .remark) {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
