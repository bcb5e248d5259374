<!-- A beat's controls, each under the part of the stage that it acts on. -->
<script lang="ts">
  import type { Player } from './player.svelte.ts';
  import type { NamedControl } from '../../lessons/kit/source/open/poster-beat.ts';

  const { player }: { player: Player } = $props();
  const { controls, needed } = $derived(player.status);
  const pointed = $derived(player.isAsking ? undefined : needed);
  const isRunning = $derived(player.clock === 'running');
  /** Roughly how much room the full labels need, in pixels. */
  const fullWidth = $derived(
    player.beat.controls
      .flat()
      .reduce((sum, { is, label }) => sum + 7 * label.length + (is === 'slider' ? 170 : 32), 0),
  );

  function labelsOf(control: NamedControl): [string, string | undefined] {
    if (control.is === 'fault' && control.undo && controls[control.id]!.value) return [control.undo, control.shortUndo];
    return [control.label, control.short];
  }
</script>

{#snippet button(control: NamedControl)}
  {@const { value, isDisabled, isPressed } = controls[control.id]!}
  {@const [label, short = label] = labelsOf(control)}
  <button
    type="button"
    class={[control.is, { on: value, pointed: control.id === pointed && !isDisabled, pressed: isPressed && isRunning }]}
    style:--on={control.is === 'choice'
      ? `var(--${control.tone === 'harm' ? 'violated' : control.tone}-ink)`
      : undefined}
    data-control={control.id}
    aria-label={label}
    aria-pressed={control.is === 'choice' ? value > 0 : undefined}
    aria-disabled={isDisabled}
    onclick={() => player.press({ control: control.id })}
  >
    <span class="long">{label}</span><span class="short">{short}</span>
  </button>
{/snippet}

<div class="controls" class:many={fullWidth > 330} class:crowded={fullWidth > 740}>
  {#each player.beat.controls as side, at (at)}
    <div class="side">
      {#each side as control (control.id)}
        {#if control.is === 'slider'}
          {@const { value, isPressed } = controls[control.id]!}
          <label class:pointed={control.id === pointed} class:pressed={isPressed && isRunning}>
            <b>{control.label}</b>
            <input
              type="range"
              min={control.min}
              max={control.max}
              {value}
              data-control={control.id}
              aria-valuetext="{value} {control.unit}"
              oninput={({ currentTarget }) => player.press({ control: control.id, value: currentTarget.valueAsNumber })}
            />
            <span class="long" aria-hidden="true">{value} {control.unit}</span>
          </label>
        {:else}
          {@render button(control)}
        {/if}
      {/each}
    </div>
  {/each}
</div>

<style>
  .controls {
    --gap: 8px;
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap);
    white-space: nowrap;
  }
  .side {
    display: flex;
    flex: 1 0 0;
    gap: var(--gap);
  }
  .side:nth-child(2) {
    flex: 0 1 auto;
    flex-wrap: wrap;
    justify-content: center;
  }
  .side:last-child {
    justify-content: end;
  }
  .side:empty {
    margin-inline: calc(var(--gap) / -2);
  }
  button,
  label {
    position: relative;
    height: 40px;
    border-radius: 8px;
  }
  button {
    min-width: 40px;
    border: 1px solid var(--line);
    padding: 0 14px;
    background: var(--panel);
    color: inherit;
    font: inherit;
    font-weight: 600;
    text-align: center;
    cursor: pointer;
    user-select: none;
    touch-action: manipulation;
  }
  .button,
  .choice {
    border-color: transparent;
  }
  button:hover {
    border-color: var(--soft);
  }
  .button {
    background: var(--calls-ink);
    color: var(--ground);
  }
  .choice {
    background: var(--wash);
  }
  .choice + :global(.choice) {
    margin-left: calc(-1 * var(--gap));
    border-start-start-radius: 0;
    border-end-start-radius: 0;
  }
  .choice:global(:has(+ .choice)) {
    border-start-end-radius: 0;
    border-end-end-radius: 0;
  }
  .on {
    background: var(--on, var(--ink));
    color: var(--ground);
  }
  [aria-disabled='true'] {
    opacity: 0.45;
    cursor: default;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  b {
    font-weight: 600;
  }
  label span {
    color: var(--soft);
  }
  input {
    width: clamp(60px, 14cqw, 116px);
    height: 40px;
    margin: 0;
    accent-color: var(--ink);
  }
  .pointed::before,
  .pressed::after {
    content: '';
    position: absolute;
    z-index: 1;
    pointer-events: none;
  }
  .pointed::before {
    inset: -5px;
    border: 3px solid color-mix(in srgb, var(--calls) 60%, transparent);
    border-radius: 12px;
  }
  /* The fingertip of “Show me”. */
  .pressed::after {
    inset: calc(50% - 17px);
    border: 2px solid var(--ground);
    border-radius: 50%;
    background: color-mix(in srgb, var(--ink) 45%, transparent);
  }
  @media (prefers-reduced-motion: no-preference) {
    .pointed::before {
      animation: point 1.5s 3;
    }
    .pressed::after {
      animation: press 0.4s ease-out;
    }
    button:active {
      scale: 0.97;
    }
  }
  @keyframes point {
    50% {
      opacity: 0.25;
      scale: 1.06 1.14;
    }
  }
  @keyframes press {
    from {
      opacity: 0;
      scale: 2;
      translate: -30px 40px;
    }
  }
  .short,
  .crowded .long {
    display: none;
  }
  .crowded .short {
    display: inline;
  }
  @container (width < 620px) {
    .many {
      --gap: 4px;
      font-size: 14px;

      button {
        padding: 0 7px;
      }
      .long {
        display: none;
      }
      .short {
        display: inline;
      }
      b {
        position: absolute;
        inset: -3px 0 auto;
        font-size: 13px;
        text-align: center;
        pointer-events: none;
      }
      input {
        translate: 0 6px;
      }
    }
  }
</style>
