<!-- The znodes at the cursor, with their owners, czxids and watchers. Recent changes are underlined. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { countUntil } from '../../../core/frame/reading/timeline.ts';
  import { treeAt, fold } from '../../../core/frame/views/znode-tree.ts';
  import type { ViewProps } from '../view-props.ts';
  import ZnodeIcon from './ZnodeIcon.svelte';
  import ZnodeTable from './ZnodeTable.svelte';

  const { index, nowMs, selected, onselect }: ViewProps = $props();

  let width = $state(0);
  const small = $derived(width > 0 && width < 652);
  /** A finger needs more room than a mouse. */
  const finger = new MediaQuery('(pointer: coarse)');
  const least = $derived(small || finger.current ? 41 : 31);
  const perColumn = $derived(least > 40 ? 7 : 9);

  /** Changes since the previous moment count as recent. */
  const sinceMs = $derived(index.momentsMs[countUntil(index.momentsMs, nowMs) - 2] ?? 0);
  const rows = $derived(treeAt(index.znodes, index.queue, nowMs, sinceMs));
  const columns = $derived(width >= 760 && rows.length > perColumn ? 2 : 1);
  const { shown, more } = $derived(
    fold(rows, small ? 10 : columns * perColumn, ({ owner }) => owner !== '' && owner === selected),
  );
  const half = $derived(columns === 2 ? Math.ceil(shown.length / 2) : shown.length);
  const toggle = (name: string) => onselect(name === selected ? null : name);
</script>

<div class="tree stack" bind:clientWidth={width} style:--least="{least}px">
  <div class="columns" class:two={columns === 2}>
    {#each columns === 2 ? [shown.slice(0, half), shown.slice(half)] : [shown] as part, i (i)}
      <ZnodeTable rows={part} {selected} onselect={toggle} roomy={columns === 1 && width >= 652} />
    {/each}
  </div>
  <p class="label">
    {#if more > 0}and {more} more ·{/if}
    <ZnodeIcon /> persistent · <ZnodeIcon ephemeral /> ephemeral, goes with its session ·
    {index.znodes.known === 'by the ensemble' ? 'as the ensemble has them' : 'as its clients know them'}
  </p>
</div>

<style>
  .tree {
    justify-content: space-between;
    min-height: inherit;
  }
  .columns {
    display: grid;
    gap: 32px;
  }
  .two {
    grid-template-columns: 1fr 1fr;
  }
  p {
    padding-bottom: 4px;
  }
</style>
