<!-- A running system with its controls, statechart and timeline. It fills its parent, and needs `stageLooks` around it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import Shapes from '../figure/Shapes.svelte';
  import Controls from './Controls.svelte';
  import { frameClock } from './frame-clock.ts';
  import { stepByKey } from './keys.ts';
  import type { Player } from './player.svelte.ts';
  import Transport from './Transport.svelte';

  interface Props {
    player: Player;
    /** Only the stage, its controls and a pause button. */
    bare?: boolean;
    /** The site's URL, for links. */
    site?: string | undefined;
    /** False if the page places `Transport` itself. */
    hasTransport?: boolean;
    /** Shows the timeline only after the first press. */
    startsPlain?: boolean;
  }
  const { player, bare = false, site, hasTransport = true, startsPlain = false }: Props = $props();
  const { beat, engine, status } = $derived(player);
  const frame = $derived(player.frame!);
  const isRunning = $derived(player.clock === 'running');
  const alert = $derived(player.problem || (player.status.limit && `${player.status.limit} Start again to play on.`));
  let isUnfolded = $derived(!beat.foldsChart);
  let figure: HTMLElement;

  /** A screen reader needs time to speak, so a running figure reports at most this often, and only once it has been pressed. */
  const newsEveryMs = 3000;
  const newsSlot = $derived(Math.floor((player.frame?.atMs ?? 0) / (isRunning ? newsEveryMs : 1)));
  const isHeard = $derived(player.clock === 'paused' || player.status.isTouched);
  const news = $derived(isHeard && newsSlot > 0 ? untrack(() => engine?.newsOf(player.frame!.play, beat.chart)) : '');

  $effect(() => void player.load());
  $effect(() => (isRunning ? frameClock(figure, (elapsedMs) => player.tick(elapsedMs)) : undefined));
  // A stopped clock finishes the play's background work, and then sleeps.
  $effect(() => {
    if (isRunning || !player.frame) return undefined;
    const stop: () => void = frameClock(figure, () => frame.play.prepare() || stop());
    return stop;
  });
  $effect(() => {
    if (prefersReducedMotion.current && untrack(() => isRunning)) untrack(() => player.togglePause());
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<figure
  class:plain={startsPlain}
  data-clock={engine && player.clock}
  onkeydown={(event) => stepByKey(player, event)}
  bind:this={figure}
>
  <div class="stage">
    {#if engine}
      <engine.PlayStage {frame} {beat} {status} onpress={(control) => player.press({ control })} />
    {:else}
      {#each Object.entries(beat.poster ?? {}) as [size, { width, height, shapes }] (size)}
        <svg class={size} viewBox="0 0 {width} {height}" role="img" aria-label={beat.description}>
          <Shapes {shapes} />
        </svg>
      {/each}
    {/if}
    {#if alert}<p class="notice" role="alert">{alert}</p>{:else if player.isAwaited}<p class="notice">Loading…</p>{/if}
  </div>
  <Controls {player} />
  {#if !bare}
    {#if beat.chart && beat.foldsChart}
      <button type="button" aria-expanded={isUnfolded} onclick={() => (isUnfolded = !isUnfolded)}>
        {isUnfolded ? 'Hide' : 'Show'} the state machine
      </button>
    {/if}
    {#if beat.chart && isUnfolded}
      <div class="chart">
        {#if engine}<engine.PlayChart {frame} chart={beat.chart} />{/if}
      </div>
    {/if}
    <div class="strip">
      {#if engine && (!startsPlain || player.status.isTouched)}<div>
          <engine.PlayStrip {frame} onseek={(toMs) => player.seek(toMs)} />
        </div>{/if}
    </div>
  {/if}
  {#if hasTransport}<Transport {player} {bare} {site} />{/if}
  <p class="news" role="status">{news}</p>
</figure>

<style>
  figure {
    container-type: size;
    position: relative;
    display: flex;
    flex-direction: column;
    height: 100%;
    margin: 0;
    color: var(--ink);
    font: 15px/1.35 var(--sans);
  }
  .stage,
  .chart,
  .strip {
    position: relative;
  }
  .stage {
    flex: 8 1 200px;
    max-height: min(350px, 80cqw);
    margin-bottom: 10px;
  }
  .chart {
    flex: 1 0 124px;
    margin-top: 14px;
  }
  .strip {
    flex: 2 0 88px;
    margin-top: 14px;
  }
  .plain .stage {
    margin-top: auto;
  }
  .plain .strip {
    flex-grow: 0;
    margin-top: auto;
  }
  svg,
  .strip div {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  .narrow {
    display: none;
  }
  button {
    flex: none;
    z-index: 1;
    align-self: start;
    height: 40px;
    margin-bottom: -8px;
    border: 0;
    padding: 0;
    background: none;
    color: var(--soft);
    font: 14px var(--sans);
    text-decoration: underline var(--line);
    text-underline-offset: 3px;
    cursor: pointer;
  }
  .notice {
    position: absolute;
    inset: 8px 8px auto;
    width: fit-content;
    margin: auto;
    border-radius: 8px;
    padding: 10px 14px;
    background: var(--ink);
    color: var(--ground);
    overflow-wrap: anywhere;
  }
  .news {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  @container (width < 520px) {
    .wide {
      display: none;
    }
    .narrow {
      display: block;
    }
  }
  @container (width < 520px) or (height < 480px) {
    .stage {
      flex-basis: 160px;
      margin-bottom: 6px;
    }
    .chart {
      flex-basis: 96px;
      margin-top: 4px;
    }
    .strip {
      flex-basis: 66px;
      margin-top: 4px;
    }
    button {
      margin-bottom: -4px;
    }
  }
  /* The stage comes first. */
  @container (height < 360px) {
    .chart + .strip {
      display: none;
    }
  }
</style>
