<!-- The detailed views of a run, one at a time. They replace the three columns. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { frontAt } from '../../../core/frame/views/cast.ts';
  import { defaultKnobs } from '../../../lessons/kit/knobs.ts';
  import { variantOf, type LogReading } from '../../../lessons/kit/model.ts';
  import { runKey } from '../../address/address.ts';
  import { writeStored, readStored } from '../../storage/storage.ts';
  import Claims from '../../views/claims/Claims.svelte';
  import FullSize from '../../views/claims/FullSize.svelte';
  import LogField from '../../views/log/LogField.svelte';
  import { views } from '../../views/registry.ts';
  import Transport from '../../views/transport/Transport.svelte';
  import type { ExploreState } from './visit.svelte.ts';

  interface Props {
    visit: ExploreState;
    open: string | null;
    onwhatif: () => void;
    /** Other controls for the same row. */
    children: Snippet;
  }
  let { visit, open = $bindable(), onwhatif, children }: Props = $props();
  const { run, found, player } = $derived(visit);
  const { lesson } = $derived(run);

  const timed = $derived(views.filter(({ applies }) => found && applies(found.index)));
  const details = $derived([
    ...timed,
    { id: 'claims', title: 'Claims' },
    ...(lesson.fullSize ? [{ id: 'full-size', title: 'At full size' }] : []),
    ...(lesson.readLog ? [{ id: 'log', title: 'Your own log' }] : []),
    ...(lesson.sources.length > 0 ? [{ id: 'sources', title: 'Sources' }] : []),
  ]);
  const shown = $derived(open === null ? undefined : (details.find(({ id }) => id === open) ?? details[0]));
  const view = $derived(timed.find(({ id }) => id === shown?.id));

  /** Joined first, so that `names` keeps its identity while the cursor moves. */
  const joinedNames = $derived(found ? frontAt(found.index.line, player.atMs, 5, visit.selected).join('\n') : '');
  const names = $derived(joinedNames.split('\n'));
  const noRecords: ReadonlySet<number> = new Set();

  function choose(id: string): void {
    open = id === shown?.id ? null : id;
    writeStored('view', id);
  }

  function openLike({ variant: id, knobs }: LogReading): void {
    const variant = variantOf(lesson, id);
    visit.go({ ...run, variant, knobs: { ...defaultKnobs(lesson, variant), ...knobs }, decisions: [], atMs: null });
  }
</script>

<div class="bar row wrap no-print" class:open={shown}>
  <div class="row wrap" role="group" aria-label="Details">
    <button
      type="button"
      class="quiet first"
      aria-expanded={open !== null}
      onclick={() => (open = open === null ? (readStored('view') ?? '') : null)}
      >{shown ? 'Close details' : 'Details'}</button
    >
    {#each details as { id, title } (id)}
      <button type="button" class="quiet" aria-pressed={id === shown?.id} onclick={() => choose(id)}>{title}</button>
    {/each}
  </div>
  <div class="row wrap">{@render children()}</div>
</div>
{#if shown && found}
  <section class:words={!view} aria-label={shown.title}>
    {#if view}
      <Transport {player} moments={visit.moments} {onwhatif} />
      <!-- Another variant starts with its own zoom level. -->
      {#key found.index.header.variant}
        <div class="loaded-view">
          {#await view.load() then { default: View }}
            <View
              index={found.index}
              {names}
              nowMs={player.atMs}
              endMs={player.endMs}
              selected={visit.selected}
              lit={visit.chain?.seqs ?? noRecords}
              onselect={visit.select}
              onseek={player.halt}
            />
          {/await}
        </div>
      {/key}
    {:else if shown.id === 'claims'}
      {#key runKey(run)}<Claims {run} {found} />{/key}
    {:else if shown.id === 'full-size'}
      <FullSize {run} />
    {:else if shown.id === 'log' && lesson.readLog}
      <LogField read={lesson.readLog} onopen={openLike} />
    {:else}
      <ul>
        {#each lesson.sources as source (source)}<li>{source}</li>{/each}
      </ul>
    {/if}
  </section>
{/if}

<style>
  .row {
    gap: 0 22px;
  }
  .bar {
    justify-content: space-between;
    border-top: 1px solid var(--hair);
  }
  .open {
    margin-top: 8px;
  }
  .row .first {
    color: var(--ink);
    font-weight: 600;
  }
  .row [aria-pressed='true'] {
    border-radius: 0;
    color: var(--ink);
    box-shadow: inset 0 -2px var(--ink);
  }
  section {
    min-width: 0;
  }
  .loaded-view {
    min-height: 300px;
  }
  .words {
    max-width: 720px;
    padding: 12px 0 24px;
  }
  li {
    padding: 4px 0;
    font: 15px/1.4 var(--sans);
  }
</style>
