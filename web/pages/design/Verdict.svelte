<!-- What the run or the search found, and the button that starts and stops the search. -->
<script lang="ts">
  import { counted } from '../../../core/text/count.ts';
  import type { DesignRunner } from './design-runner.svelte.ts';
  import Notes from './Notes.svelte';
  import type { PageVerdict } from './verdict-of.ts';

  interface Props {
    runner: DesignRunner;
    verdict: PageVerdict;
    online: (line: number) => void;
    onadd: (lines: string[]) => void;
    /** Present while the added lines are the last edit. */
    onundo: (() => void) | undefined;
  }
  const { runner, verdict, online, onadd, onundo }: Props = $props();
  const report = $derived(runner.search?.report);
  const lines = $derived(report?.found?.lines ?? []);
  const isSearching = $derived(runner.search?.state === 'running');
  /** One button, so that it keeps the focus. */
  const action = $derived.by(() => {
    if (isSearching) return { label: 'Stop', run: () => runner.stopSearch() };
    if (lines.length > 0) return { label: 'Show it as written', run: () => (runner.search = undefined) };
    if (onundo) return { label: 'Undo', run: onundo };
    return { label: 'Break it', run: () => runner.startSearch(), isMain: !runner.mistake };
  });
  /** What `--another` and `--longer` do on the command line. */
  const further = $derived.by(() => {
    if (runner.search?.state !== 'finished') return undefined;
    const { another = 0, longer = 0 } = runner.search.options;
    if (lines.length > 0) return { label: 'Find another', options: { another: another + 1, longer } };
    if (report?.found || !report?.isCutShort) return undefined;
    return { label: 'Search five times as long', options: { another, longer: longer + 1 } };
  });
</script>

<section class="stack" aria-label="Verdict" aria-busy={runner.isPending} data-mark={verdict.mark}>
  <div class="row">
    <h2>{verdict.heading}</h2>
    <button type="button" class="strong no-print" class:modest={!action.isMain} onclick={action.run}>
      {action.label}
    </button>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="details" role="group" aria-label="Details" tabindex={runner.search ? 0 : undefined}>
    {#if isSearching}
      <label class="row muted">
        <progress value={report?.part ?? 0}></progress>
        {counted(report?.runs ?? 0, 'runs')}
      </label>
    {/if}
    {#if verdict.hint}<p class="muted">{verdict.hint}</p>{/if}
    <Notes notes={verdict.notes} {online} />
    {#if !isSearching}
      {#each report?.summary ?? [] as paragraph (paragraph)}
        <p>{paragraph.text}</p>
        {#if paragraph.lines}{@render offer(paragraph.lines)}{/if}
      {/each}
    {/if}
    {#if lines.length > 0}{@render offer(lines)}{/if}
    {#each [...(report?.found?.notes ?? []), ...(report?.found?.assumed ?? [])] as text (text)}
      <p>{text}</p>
    {/each}
    {#if further}
      <button type="button" class="chip no-print" onclick={() => runner.startSearch(further.options)}>
        {further.label}
      </button>
    {/if}
  </div>
</section>

{#snippet offer(code: string[])}
  <div class="offer row wrap">
    <code>{code.join('\n')}</code>
    <button type="button" class="chip no-print" onclick={() => onadd(code)}>Add to the code</button>
  </div>
{/snippet}

<style>
  section {
    flex: none;
    gap: 4px;
    /* Room for two lines, so that a typo doesn't move the diagram. */
    min-height: 104px;
    max-height: 55%;
    padding-bottom: 8px;
  }
  .row {
    justify-content: space-between;
    gap: 6px 16px;
  }
  h2 {
    font-size: 26px;
    font-weight: 640;
    line-height: 1.15;
    letter-spacing: -0.012em;
  }
  section:not([data-mark='idle']) h2 {
    color: var(--mark-ink);
  }
  [aria-busy='true'] :is(h2, .details) {
    opacity: 0.4;
    transition: opacity 0.2s 0.5s;
  }
  .strong {
    flex: none;
    min-width: 116px;
    height: 44px;
    padding: 0 16px;
  }
  .details {
    overflow-y: auto;
    font: 15px/1.4 var(--sans);
    overflow-wrap: anywhere;
    scrollbar-width: thin;
  }
  p {
    padding-bottom: 6px;
  }
  progress {
    width: calc(100% - 132px);
  }
  .offer {
    margin: 6px 0;
    border-radius: 10px;
    padding: 6px 6px 6px 12px;
    background: var(--wash);
  }
  code {
    font: 13px/20px var(--mono);
    white-space: pre-wrap;
  }
  .chip {
    height: 40px;
  }
  @media (max-width: 900px) {
    h2 {
      font-size: 20px;
    }
  }
</style>
