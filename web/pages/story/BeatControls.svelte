<!-- What the reader can do to a beat's run. -->
<script lang="ts">
  import type { BeatPlayer } from './beat-player.svelte.ts';

  const { player }: { player: BeatPlayer } = $props();
  const { beat, pick, isWaiting, isHolding } = $derived(player);
  const { options, slider } = $derived(beat.script);
  /** A remedy is attacked only after it has played. */
  const canSlide = $derived(beat.kind !== 'remedies' || player.hasSeen(pick.option));
</script>

{#if options.length > 0}
  <div class="options" role="group" aria-label={beat.kind === 'remedies' ? 'Remedies' : 'Change the run'}>
    {#each options as option (option.id)}
      {@const isPicked = option.id === pick.option}
      <button
        type="button"
        data-option={option.id}
        class:invites={isWaiting || (isPicked && isHolding)}
        aria-pressed={isPicked}
        onclick={() => player.press(option)}
      >
        {isPicked && isHolding ? option.release : option.label}
      </button>
    {/each}
  </div>
{/if}
{#if slider && canSlide}
  <div class="slider" role="group" aria-label={slider.label}>
    <span aria-hidden="true">{slider.label}</span>
    {#each slider.steps as { value, name } (value)}
      <button
        type="button"
        data-value={value}
        class:invites={isWaiting && options.length === 0}
        aria-pressed={value === pick.value}
        onclick={() => player.slide(value)}
      >
        {name}
      </button>
    {/each}
  </div>
{/if}

<style>
  div {
    display: flex;
    align-items: center;
    gap: 10px;
    font: 600 max(16px, 0.8rem)/1.1 var(--sans);
  }
  .slider {
    gap: 3px;
  }
  span {
    margin-right: 6px;
    color: var(--soft);
    font-weight: 400;
    text-align: right;
  }
  button {
    min-width: 40px;
    min-height: 44px;
    border: 1px solid var(--line);
    border-radius: 9px;
    padding: 0 16px;
    background: var(--panel);
    text-align: center;
    touch-action: manipulation;
  }
  button:only-child {
    min-width: 180px;
  }
  .slider button {
    padding: 0 10px;
  }
  button:hover {
    border-color: var(--ink);
  }
  [aria-pressed='true'] {
    border-color: var(--ink);
    background: var(--wash);
    box-shadow: inset 0 0 0 1px var(--ink);
  }
  .invites {
    border-color: transparent;
    background: var(--calls-ink);
    box-shadow: none;
    color: var(--ground);
  }
  @media (prefers-reduced-motion: no-preference) {
    .options .invites {
      animation: invite 1.4s 3;
    }
    button:active {
      scale: 0.97;
    }
  }
  @keyframes invite {
    from {
      box-shadow: 0 0 0 0 var(--calls);
    }
    to {
      box-shadow: 0 0 0 10px transparent;
    }
  }
  @media (max-width: 900px) {
    div {
      gap: 5px;
      font-size: 14px;
    }
    button,
    .slider button {
      min-height: 40px;
      padding: 0 7px;
    }
  }
</style>
