<!-- A column of the tree, with a row per znode. Pressing an owner's name selects that participant. -->
<script lang="ts">
  import { nameOf } from '../../../core/text/names.ts';
  import { shortName, type ZnodeNow } from '../../../core/frame/views/znode-tree.ts';
  import ZnodeIcon from './ZnodeIcon.svelte';

  interface Props {
    rows: readonly ZnodeNow[];
    selected: string | null;
    /** There is room for every column. */
    roomy: boolean;
    onselect: (name: string) => void;
  }
  const { rows, selected, roomy, onselect }: Props = $props();

  const news = { created: 'new', changed: 'changed', deleted: 'gone' };
</script>

<table class:roomy>
  <thead>
    <tr>
      <th scope="col">znode</th>
      <th scope="col">session of</th>
      <th scope="col" class="wide">czxid</th>
      <th scope="col">watched by</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as row (row.path)}
      <tr class:selected={row.owner !== '' && row.owner === selected} class={row.news}>
        <th scope="row" title={row.path}>
          <span class="name row" style:padding-left="{row.depth * 16}px">
            <ZnodeIcon ephemeral={row.ephemeral} />
            <span class="unseen">{row.ephemeral ? 'ephemeral' : 'persistent'}</span>
            <span class="mono">{row.depth === 0 ? '/' : ''}{shortName(row.name)}</span>
            {#if row.news}<small>{news[row.news]}</small>{/if}
          </span>
        </th>
        <td>
          {#if row.owner}
            <button
              type="button"
              class="bare"
              aria-pressed={row.owner === selected}
              onclick={() => onselect(row.owner)}
            >
              {nameOf(row.owner)}
            </button>
          {:else}
            <span class="none">–</span>
          {/if}
        </td>
        <td class="mono wide">0x{row.czxid.toString(16)}</td>
        <td
          >{row.watchers.length > 2 ? `${row.watchers.length} clients` : row.watchers.map(nameOf).join(', ') || '–'}</td
        >
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    height: max-content;
    border-collapse: collapse;
    font: 12.5px/1.2 var(--sans);
  }
  th,
  td {
    height: var(--least);
    padding: 0 10px 0 0;
    text-align: left;
    font-weight: 400;
    white-space: nowrap;
  }
  thead th {
    height: 24px;
    font-size: 12px;
    color: var(--soft);
  }
  tbody tr {
    border-top: 1px solid var(--hair);
  }
  tbody tr.selected {
    background: var(--wash);
  }
  .wide {
    display: none;
  }
  .roomy .wide {
    display: table-cell;
  }
  .name {
    gap: 7px;
  }
  .created .mono,
  .changed .mono {
    text-decoration: underline;
    text-decoration-thickness: 2px;
    text-underline-offset: 4px;
  }
  .deleted .mono {
    text-decoration: line-through;
    color: var(--soft);
  }
  small {
    font-size: 11px;
    color: var(--soft);
  }
  td {
    color: var(--soft);
  }
  button {
    min-height: calc(var(--least) - 1px);
    min-width: var(--least);
    padding: 0;
    font-size: 12.5px;
  }
  button:hover,
  [aria-pressed='true'] {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
