<!-- A remedy's fifty runs beside those of the code as it was, least dangerous first. -->
<script lang="ts">
  import { formatRoughDuration } from '../../../core/text/duration.ts';
  import type { RemediesBeat, Remedy } from '../../../lessons/kit/story/story.ts';
  import { type Fifty, medianOf, safeIn, scoreOf } from './fifty.svelte.ts';
  import Prose from '../../player/Prose.svelte';

  const { beat, remedy, fifty }: { beat: RemediesBeat; remedy: Remedy; fifty: Fifty } = $props();
  const { runs, danger, outcomes } = $derived(beat);
  const own = $derived(fifty.resultsOf(remedy.id));
  const rows = $derived([
    { name: 'Before', results: fifty.resultsOf(beat.script.ghost!) },
    { name: 'Now', results: own },
  ]);
  const isDone = $derived(own.length === runs);
  const range = $derived.by(() => {
    const values = own.map((result) => result.danger);
    if (danger.groups) return `Tried: ${danger.groups.filter((_, value) => values.includes(value)).join('; ')}`;
    const ends = [values[0]!, values.at(-1)!].map((value) => (danger.isTime ? formatRoughDuration(value) : value));
    return `${danger.label}: ${ends.join(' to ')}`;
  });
</script>

<div class="score reply" data-mark={remedy.wins ? 'holds' : 'waits'} aria-busy={!isDone}>
  <strong>
    {#if fifty.failure}The runs failed: {fifty.failure}.
    {:else if isDone}{scoreOf(own, outcomes)}
    {:else}Running it {runs} times…{/if}
  </strong>
  <div class="rows">
    {#each rows as { name, results } (name)}
      <span>{name}</span>
      <span class="bars" style:--count={runs}>
        {#each results as { seed, outcome } (seed)}<i class={outcome}></i>{/each}
      </span>
      <span>
        {#if results.length === runs}<b>{safeIn(results)}</b> safe{medianOf(results) && ` · ${medianOf(results)}`}{/if}
      </span>
    {/each}
    <span class="range">
      {#if isDone}{range}{/if}
    </span>
  </div>
  <Prose html={remedy.why} />
  <span class="cost"><b>Cost:</b> {remedy.cost}</span>
</div>

<style>
  .rows {
    display: grid;
    grid-template-columns: auto 1fr minmax(2ch, auto);
    align-items: center;
    gap: 2px 8px;
    margin-block: 4px;
    color: var(--soft);
    font-size: max(13px, 0.7rem);
    line-height: 1.15;
  }
  .range {
    grid-column: 2 / -1;
    min-height: 1lh;
  }
  .bars {
    display: grid;
    grid-template-columns: repeat(var(--count), 1fr);
    gap: 1px;
    align-items: end;
    height: 13px;
  }
  /* The height tells the outcome as well as the colour. */
  i {
    height: 100%;
    border-radius: 1px;
    background: var(--holds);
  }
  .late {
    height: 70%;
    background: var(--waits);
  }
  .harm {
    height: 40%;
    background: var(--violated);
  }
  .cost {
    color: var(--soft);
  }
  @media (max-width: 900px) and (max-height: 720px) {
    .range {
      display: none;
    }
  }
</style>
