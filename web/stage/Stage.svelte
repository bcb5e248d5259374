<!-- The debugger's stage, with its code and statechart, and buttons on its boxes and messages. It fills its parent. -->
<script lang="ts">
  import type { Box } from '../../core/pictures/shapes/shape.ts';
  import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
  import { hasChart } from '../../core/pictures/stage/has-chart.ts';
  import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
  import type { StagePosition } from '../../core/pictures/stage/paint/playback.ts';
  import type { Stage, StageBox, StageMessage } from '../../core/pictures/stage/stage.ts';
  import { fitStage } from '../player/fit-stage.ts';
  import { createPainter } from './painter.ts';

  export interface StageProps {
    stage: Stage;
    position: StagePosition;
    /** The box whose state machine the reader has asked for. */
    flipped?: string | undefined;
    /** Leaves the chart out until it is asked for. Otherwise it is shown wherever there is room. */
    isFolded?: boolean;
    /** Replaces flipping as the effect of pressing a box. */
    boxAction?: { label: (box: StageBox) => string | undefined; press: (box: StageBox, target: HTMLElement) => void };
    /** Makes messages pressable. */
    messageAction?: { label: string; press: (message: StageMessage, target: HTMLElement) => void };
  }
  let { stage, position, flipped = $bindable(), isFolded = false, boxAction, messageAction }: StageProps = $props();

  const paint = createPainter();
  let root: HTMLElement;
  let width = $state(0);
  let height = $state(0);
  const { step, atMs, seq = Infinity } = $derived(position);
  const now = $derived(atMs === undefined ? stage.steps[step]! : { atMs, seq });
  const isAtRest = $derived(position.progress === undefined);
  const flippable = $derived(stage.boxes.filter(({ id }) => hasChart(stage, id)));
  const isFlipped = $derived(flippable.some(({ id }) => id === flipped));
  const chart = $derived(isFlipped || (!isFolded && flippable.some(({ tier }) => tier === 'client') && 'auto'));
  const fitted = $derived(width > 0 ? fitStage(stage, { width, height }, { chart, code: true }) : undefined);
  const plan = $derived(fitted?.plan);
  const scale = $derived(fitted?.scale ?? 1);
  const picture = $derived(plan && pictureOf(stage, plan, position));
  const pressablePills = $derived(
    isAtRest && messageAction ? picture?.pills.filter(({ message }) => message.name) : [],
  );

  export function showsChart(): boolean {
    return plan?.chart !== undefined;
  }

  /** Targets are at least 40 px high. */
  function styleOf({ x, y, width, height }: Box): string {
    const targetHeight = Math.max(height, 40 / Math.max(1, scale));
    return `left:${x}px;top:${y - (targetHeight - height) / 2}px;width:${width}px;height:${targetHeight}px`;
  }

  const loadMachine = () => import('./Machine.svelte');

  /** The charts are fetched once the page has settled, so that they neither delay it nor make a press wait. */
  const preloadAfterMs = 500;
  $effect(() => {
    const ids = stage.machines?.map(({ id }) => id) ?? [];
    const preload = async () => Promise.all(ids.map((await loadMachine()).loadChart));
    // A failure is reported when the reader asks for a chart.
    const timer = setTimeout(() => void preload().catch(() => undefined), preloadAfterMs);
    return () => clearTimeout(timer);
  });

  /** The card that was pressed is no longer there to hold the focus. */
  function takeLostFocus(chart: HTMLElement): void {
    if (plan?.hidesCards && document.activeElement === document.body) chart.focus();
  }

  function flipBack(): void {
    const id = flipped;
    flipped = undefined;
    // The button appears with the next update.
    requestAnimationFrame(() => root.querySelector<HTMLElement>(`[data-box="${CSS.escape(id ?? '')}"]`)?.focus());
  }
</script>

<div class="stage-view" bind:this={root} bind:clientWidth={width} bind:clientHeight={height}>
  {#if plan && picture}
    <div class="sheet" style:width="{plan.width}px" style:height="{plan.height}px" style:scale>
      <svg viewBox="0 0 {plan.width} {plan.height}" aria-hidden="true" {@attach paint(picture.shapes)}></svg>
      {#if plan.chart}
        <div class="chart" style={styleOf(plan.chart)} tabindex="-1" {@attach takeLostFocus}>
          {#await loadMachine() then { default: Machine }}
            <Machine
              {stage}
              box={isFlipped ? flipped : undefined}
              {now}
              since={stage.steps[step - 1] ?? now}
              progress={position.progress}
              onclose={plan.hidesCards ? flipBack : undefined}
            />
          {:catch}
            <p role="alert">The state machine didn’t load.</p>
          {/await}
        </div>
      {/if}
      {#if !plan.hidesCards}
        {#each boxAction ? stage.boxes : flippable as box (box.id)}
          {@const label = boxAction ? boxAction.label(box) : `${box.name}: show the state machine`}
          {#if label}
            <button
              type="button"
              aria-label={label}
              title={label}
              data-box={box.id}
              style={styleOf(plan.frames.get(box.id)!)}
              onclick={(event) => (boxAction ? boxAction.press(box, event.currentTarget) : (flipped = box.id))}
            ></button>
          {/if}
        {/each}
        {#each pressablePills as { message, box }, i (i)}
          {@const label = `${message.label}: ${messageAction?.label}`}
          <button
            type="button"
            aria-label={label}
            title={label}
            style={styleOf(box)}
            onclick={(event) => messageAction?.press(message, event.currentTarget)}
          ></button>
        {/each}
      {/if}
    </div>
  {/if}
  <ul class="unseen" aria-label="On the stage">
    {#each describeStage(stage, now) as sentence, i (i)}<li>{sentence}</li>{/each}
  </ul>
</div>

<style>
  .stage-view {
    position: relative;
    flex: 1;
    width: 100%;
    height: 100%;
    min-width: 0;
    min-height: 0;
  }
  .sheet {
    position: absolute;
    top: 0;
    left: 50%;
    transform-origin: top;
    translate: -50%;
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    /* The buttons over it take the presses, so the browser needn't hit-test every shape. */
    pointer-events: none;
  }
  .sheet > button,
  .chart {
    position: absolute;
    min-height: 0;
    padding: 0;
    border: 0;
    border-radius: 10px;
    background: none;
  }
  .sheet > button {
    cursor: pointer;
  }
  /* On a touch screen it would stay on whatever was under the last tap. */
  @media (hover: hover) {
    .sheet > button:hover {
      box-shadow: 0 0 0 2px var(--line);
    }
  }
  .chart {
    display: flex;
    flex-direction: column;
    outline: none;
    background: var(--panel);
  }
</style>
