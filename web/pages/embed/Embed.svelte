<!-- A figure for an iframe. It reports its height to the parent page. -->
<script lang="ts">
  import { sets } from 'zootrope:lessons';
  import { isSet } from '../../../lessons/extras/playground/set.ts';
  import { formatAddress, type RunAddress } from '../../address/address.ts';
  import type { Location } from '../../address/location.svelte.ts';
  import { attributesOf } from '../../embed/snippet.ts';
  import { runOnce } from '../../run/runner.ts';
  import FramedRun from './FramedRun.svelte';
  import { runTitle } from '../../../lessons/kit/run-title.ts';

  const { here }: { here: Location } = $props();
  const run = $derived(here.address.page === 'lesson' ? here.address.run : null);
  const asked = new URLSearchParams(location.search).get('embed') ?? '';
  const showsChart = asked === 'statechart' || asked === 'machines';
  const view = asked === 'messages' ? asked : asked === 'stage' || showsChart ? 'stage' : 'timeline';
  const isUnknown = view === 'timeline' && !['', '1', 'true', 'timeline'].includes(asked);
  const isElement = $derived(view === 'timeline' && run !== null && !isSet(run.lesson) && !run.lesson.isPrimer);
  let height = $state(0);

  async function loadSets(): Promise<void> {
    const { listed, retired } = await sets();
    here.learn([...listed, ...retired]);
  }

  /** Not in the template: spreading attributes there would add to the part of Svelte that every page loads. */
  function createFigure(shown: RunAddress): HTMLElement {
    const figure = document.createElement('zootrope-figure');
    for (const [name, value] of attributesOf(shown)) figure.setAttribute(name, value);
    figure.setAttribute('href', `./${formatAddress(shown)}`);
    return figure;
  }

  /** The custom element is a separate script. */
  $effect(() => {
    if (!isElement) return;
    const script = { type: 'module', src: './embed/zootrope-figure.js' };
    document.head.append(Object.assign(document.createElement('script'), script));
  });
  $effect(() => {
    if (height > 0 && parent !== window) parent.postMessage({ type: 'zootrope:size', height }, '*');
  });
</script>

<svelte:head>
  <title>{run ? `${runTitle(run.lesson, run)} · Zootrope` : 'Zootrope'}</title>
</svelte:head>

<main class="framed" bind:clientHeight={height}>
  {#if run}
    <h1 class="unseen">{runTitle(run.lesson, run)}</h1>
    {#if isUnknown}
      <p role="status">
        There is no view “{asked}”, so this is the timeline. The others are stage, messages and statechart.
      </p>
    {/if}
    {#if isElement}
      <div {@attach (host) => host.replaceChildren(createFigure(run))}></div>
    {:else}
      {#await runOnce(run)}
        <p role="status">Running it…</p>
      {:then found}
        <FramedRun {run} {found} {view} {showsChart} />
      {:catch error}
        <p role="alert">This run could not be made: {error.message}.</p>
      {/await}
    {/if}
  {:else if here.address.page === 'playground' && here.address.set !== null}
    {#await loadSets() catch}
      <p role="alert">The playground could not be loaded.</p>
    {/await}
  {:else if here.address.page === 'problem'}
    <p role="alert">{here.address.sentence}</p>
  {:else}
    <p role="alert">Name a lesson in the address, such as “?embed#/two-holders/as-written”.</p>
  {/if}
</main>

<style>
  div :global(zootrope-figure) {
    font-family: var(--sans);
  }
  p {
    padding: 24px;
  }
</style>
