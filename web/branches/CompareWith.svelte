<!-- Chooses the run to compare this one with: a branch, a variant, or a run on a real ZooKeeper. -->
<script lang="ts">
  import { requestFor } from '../../lessons/kit/choose.ts';
  import { besideOf, familyKey, type RunAddress, runKey } from '../address/address.ts';
  import { recordingOf } from '../run/recordings.ts';
  import { sharedPrefix } from './branches.svelte.ts';
  import type { RunHistory } from './runs.svelte.ts';

  const { run, runs, ongo }: { run: RunAddress; runs: RunHistory; ongo: (run: RunAddress) => void } = $props();

  function branchLike({ decisions }: RunAddress): RunAddress {
    const { kept } = sharedPrefix(requestFor(run).decisions, requestFor({ ...run, decisions }).decisions);
    return { ...run, beside: run.variant, sharedCount: kept, instead: decisions.slice(kept) };
  }
  const others = $derived([
    ...runs.list
      .filter(({ address, isCurrent }) => !isCurrent && familyKey(address) === familyKey(run))
      .map(({ address, name }) => ({ name, to: branchLike(address) })),
    ...(recordingOf(run) === undefined
      ? []
      : [{ name: 'A run on a real ZooKeeper', to: { ...run, beside: 'recorded' as const } }]),
    ...run.lesson.variants
      .filter((variant) => variant !== run.variant)
      .map((beside) => ({ name: beside.title, to: { ...run, beside } })),
  ]);
  const keyOf = (address: RunAddress) =>
    address.beside === 'recorded' ? address.beside : runKey(besideOf(address) ?? address);
  const chosen = $derived(run.beside ? others.findIndex(({ to }) => keyOf(to) === keyOf(run)) : 'none');
</script>

<select
  class="quiet"
  aria-label="Compare with"
  value={String(chosen)}
  onchange={({ currentTarget }) => ongo(others[Number(currentTarget.value)]?.to ?? { ...run, beside: null })}
>
  <option value="none">{run.beside ? 'Stop comparing' : 'Compare with …'}</option>
  {#if chosen === -1}<option value="-1">The run in the link</option>{/if}
  {#each others as { name }, i (i)}<option value={String(i)}>{name}</option>{/each}
</select>

<style>
  select {
    width: 132px;
    text-overflow: ellipsis;
  }
  option {
    background: var(--panel);
    color: var(--ink);
  }
</style>
