<!-- A row of controls, each in line with the part of the stage that it acts on. -->
<script lang="ts">
  import type { BeatPlayer } from './beat-player.svelte.ts';
  import Control from './Control.svelte';

  interface Props {
    player: BeatPlayer;
    /** The row stands apart from the stage, so the controls share all of its width. */
    fills?: boolean;
  }
  const { player, fills = false }: Props = $props();
  const { controls } = $derived(player.status);
  /** Roughly how much room the full labels need, in pixels. Labels change with a press, and the layout must not. */
  const fullWidth = $derived(
    player.firstStatus.controls.reduce((sum, { range, label }) => sum + 7 * label.length + (range ? 170 : 32), 0),
  );
</script>

<div class="controls" class:fills class:many={fullWidth > 330} class:crowded={fullWidth > 740}>
  {#each [0, 1, 2] as side (side)}
    <div class="side">
      {#each controls.filter((control) => control.side === side) as control (control.id)}<Control
          {player}
          {control}
        />{/each}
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
  .fills .side {
    display: contents;
  }
  .fills :global(:is(button, label, input)) {
    flex: 1 1 auto;
    height: 44px;
  }
  .fills :global(.button:not(.pointed)) {
    border-color: var(--line);
    background: var(--panel);
    color: inherit;
  }
  .crowded :global(.long) {
    display: none;
  }
  .crowded :global(.short) {
    display: inline;
  }
  @container (width < 620px) {
    .controls.many :global {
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
