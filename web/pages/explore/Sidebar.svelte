<!-- What stands beside the stage, one part at a time: the steps, the settings, other runs, and the claims with their evidence. -->
<script lang="ts">
  import { defaultKnobs } from '../../../lessons/kit/knobs.ts';
  import { variantOf, type LogReading } from '../../../lessons/kit/model.ts';
  import { runKey } from '../../address/address.ts';
  import Steps from '../../debugger/Steps.svelte';
  import Claims from '../../views/claims/Claims.svelte';
  import FullSize from '../../views/claims/FullSize.svelte';
  import Knobs from '../../views/knobs/Knobs.svelte';
  import LogField from '../../views/log/LogField.svelte';
  import Tabs from '../../views/Tabs.svelte';
  import type { SidebarPart } from './visit.svelte.ts';
  import Variants from './Variants.svelte';
  import type { ExploreState } from './visit.svelte.ts';

  interface Props {
    visit: ExploreState;
    part: SidebarPart;
    onwhatif: () => void;
  }
  let { visit, part = $bindable(), onwhatif }: Props = $props();
  const { run, found, debugging } = $derived(visit);
  const { lesson } = $derived(run);

  const titles: Record<SidebarPart, string> = { steps: 'Steps', change: 'Change', if: 'What if', claims: 'Claims' };
  let hasAllKnobs = $state(false);

  function openLike({ variant: id, knobs }: LogReading): void {
    const variant = variantOf(lesson, id);
    visit.go({ ...run, variant, knobs: { ...defaultKnobs(lesson, variant), ...knobs }, decisions: [], atMs: null });
  }
</script>

<Tabs label="Details" {titles} bind:chosen={part} />
<section class="part" aria-label={titles[part]}>
  {#if part === 'change'}
    <Knobs
      {run}
      isFull={hasAllKnobs}
      onchange={(next) => visit.drag.move({ ...run, ...next, atMs: null })}
      onrest={visit.drag.end}
    />
    <button type="button" class="quiet" aria-expanded={hasAllKnobs} onclick={() => (hasAllKnobs = !hasAllKnobs)}>
      {hasAllKnobs ? 'Fewer settings' : 'More settings'}
    </button>
    {#if lesson.readLog}
      <details>
        <summary>Your own log</summary>
        <LogField read={lesson.readLog} onopen={openLike} />
      </details>
    {/if}
  {:else if part === 'if'}
    <Variants {visit} {onwhatif} />
  {:else if part === 'claims'}
    {#if found}{#key runKey(run)}<Claims {run} {found} />{/key}{/if}
    {#if lesson.fullSize}
      <details aria-label="At full size">
        <summary>At full size</summary>
        <FullSize {run} />
      </details>
    {/if}
    {#if lesson.sources.length > 0}
      <details>
        <summary>Sources</summary>
        <ul>
          {#each lesson.sources as source (source)}<li>{source}</li>{/each}
        </ul>
      </details>
    {/if}
  {:else if found}
    <Steps {debugging} />
  {/if}
</section>

<style>
  details {
    border-top: 1px solid var(--hair);
  }
  summary {
    padding: 10px 0;
    cursor: pointer;
  }
  li {
    padding: 4px 0;
  }
</style>
