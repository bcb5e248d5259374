<!-- What the options' bars mean: what was varied, and what was counted. -->
<script lang="ts">
  import type { BeatStatus, OptionStatus } from '../../player/beat-source.ts';

  interface Props {
    scoring: NonNullable<BeatStatus['scoring']>;
    options: readonly OptionStatus[];
    /** Only the button, without the caption. */
    isBrief: boolean;
  }
  const { scoring, options, isBrief }: Props = $props();
  const id = $props.id();
  const [first, ...others] = $derived(scoring.varied);
</script>

<div class="scoring">
  <p class:brief={isBrief}>
    <button type="button" class="link" popovertarget={id}>
      50 random runs each{isBrief ? ': what varies, and what counts' : '.'}
    </button>
    {#if !isBrief}
      {#if first}<b>Varied:</b> {first.replace(':', '')}{others.length > 0 ? `, and ${others.length} more` : ''}.{/if}
      <b>Tested:</b>
      {scoring.counted}
    {/if}
  </p>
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
    color: var(--soft);
    font-size: max(13px, 0.82em);
    line-height: 1.2;
  }
  .brief {
    display: flex;
  }
  b {
    font-weight: 600;
  }
  button {
    display: inline-flex;
    vertical-align: baseline;
    height: 24px;
    margin-block: -5px;
    text-decoration-line: underline;
  }
  ul {
    margin: 0;
    padding-left: 1.2em;
    list-style: disc;
  }
  [popover] p:not(:first-child) {
    margin-top: 0.6em;
  }
</style>
