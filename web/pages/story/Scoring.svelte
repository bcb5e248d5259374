<!-- What the options' bars mean: what was varied, and what was counted. -->
<script lang="ts">
  import type { BeatStatus, OptionStatus } from '../../player/beat-source.ts';

  interface Props {
    scoring: NonNullable<BeatStatus['scoring']>;
    options: readonly OptionStatus[];
  }
  const { scoring, options }: Props = $props();
  const id = $props.id();
</script>

<div class="scoring">
  <button type="button" class="link" popovertarget={id}>50 random runs each: what varies, and what counts</button>
  <div {id} popover>
    <p><b>Each run draws these at random</b></p>
    <ul>
      {#each scoring.varied as setting (setting)}<li>{setting}</li>{/each}
    </ul>
    <p><b>A run is harmless if this holds</b><br />{scoring.counted}</p>
    {#each options as { label, score, cost } (label)}
      {#if score}<p><b>{label}:</b> {score.text}. {cost}</p>{/if}
    {/each}
  </div>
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
  ul {
    margin: 0;
    padding-left: 1.2em;
    list-style: disc;
  }
  p:not(:first-child) {
    margin-top: 0.6em;
  }
</style>
