<!-- What the options' bars mean: what was varied, and what was counted. -->
<script lang="ts">
  import type { BeatStatus, OptionStatus } from '../../player/beat-source.ts';

  interface Props {
    scoring: NonNullable<BeatStatus['scoring']>;
    options: readonly OptionStatus[];
    /** For a column that has no room for it, or for every cost. */
    isFolded: boolean;
  }
  const { scoring, options, isFolded }: Props = $props();
  const id = $props.id();
</script>

{#snippet legend()}
  <p><b>Each bar is 50 runs. Varied:</b> {scoring.varied.join('; ')}. <b>Harmless if:</b> {scoring.counted}</p>
{/snippet}

<div class="scoring">
  {#if isFolded}
    <button type="button" class="link" popovertarget={id}>About the 50 runs, and each fix’s cost</button>
    <div {id} popover>
      {@render legend()}
      {#each options as { label, score, cost } (label)}
        {#if score}<p><b>{label}:</b> {score.text}. {cost}</p>{/if}
      {/each}
    </div>
  {:else}{@render legend()}{/if}
</div>

<style>
  .scoring {
    display: grid;
    color: var(--soft);
    font-size: max(13px, 0.82em);
    line-height: 1.2;
  }
  b {
    font-weight: 600;
  }
  button {
    justify-self: start;
    height: 24px;
    margin-block: -4px;
    text-decoration-line: underline;
  }
  p + p {
    margin-top: 0.6em;
  }
</style>
