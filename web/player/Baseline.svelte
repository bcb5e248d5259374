<!-- The first row of the options' bars: the same fifty runs without a fix. Its button says what was varied, and what was counted. -->
<script lang="ts">
  import type { Scoring } from '../../lessons/kit/story/story.ts';
  import type { OptionStatus } from './beat-source.ts';
  import ScoreBar from './ScoreBar.svelte';

  const { scoring, options }: { scoring: Scoring; options: readonly OptionStatus[] } = $props();
  const { baseline, varied, counted } = $derived(scoring);
  const id = $props.id();
</script>

<div class="baseline">
  <span>
    <b>{baseline.label},</b> over <button type="button" class="link" popovertarget={id}>50 random runs</button>
  </span>
  <ScoreBar score={baseline.score} isShown />
  <div {id} popover>
    <p>The stage shows one run. Each bar counts the same fifty others.</p>
    <p><b>Each of them draws these at random</b></p>
    <ul>
      {#each varied as setting (setting)}<li>{setting}</li>{/each}
    </ul>
    <p><b>A run fails unless this holds</b><br />{counted}</p>
    {#each [baseline, ...options.filter(({ isScoreShown }) => isScoreShown)] as { label, score } (label)}
      <p><b>{label}:</b> {score?.text}.</p>
    {/each}
  </div>
</div>

<style>
  .baseline {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0.6em;
    color: var(--soft);
  }
  span {
    font-size: max(13px, 0.88em);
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
