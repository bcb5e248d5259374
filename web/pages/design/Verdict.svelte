<!-- What the run or the search found, and the button that starts and stops the search. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SummaryParagraph } from '../../../core/authoring/design/search/summary.ts';
  import { counted } from '../../../core/text/count.ts';
  import type { DesignRunner } from './design-runner.svelte.ts';
  import Notes from './Notes.svelte';
  import type { PageVerdict } from './verdict-of.ts';

  interface Props {
    runner: DesignRunner;
    verdict: PageVerdict;
    /** The diagram shows the run as written, although there is a counterexample. */
    showsWritten: boolean;
    online: (line: number) => void;
    onadd: (lines: string[]) => void;
    /** Present while the added lines are the last edit. */
    onundo: (() => void) | undefined;
  }
  let { runner, verdict, showsWritten = $bindable(), online, onadd, onundo }: Props = $props();
  const { search, isSearching } = $derived(runner);
  /** The last verdict is about other code. Its details keep their room, so that typing doesn't move the diagram. */
  const isOutdated = $derived(runner.isPending && !isSearching);
  const report = $derived(search?.report);
  const found = $derived(isSearching || runner.mistake ? undefined : runner.found);
  const summary = $derived(isSearching ? [] : (report?.summary ?? []));
  /** A gap or a caveat is why the verdict isn't green, so it isn't folded. */
  const isFolded = ({ topic }: SummaryParagraph): boolean => !['gap', 'result', 'caveat'].includes(topic);
  const caveats = $derived(summary.length > 0 ? summary.filter(isFolded) : found?.assumed.map((text) => ({ text })));
  const needsLongerSearch = $derived(
    report?.verdict.status === 'unknown' && report.verdict.gaps.some(({ code }) => code === 'budget'),
  );
  /** One button, so that it keeps the focus. */
  const action = $derived.by(() => {
    if (isSearching) return { label: 'Stop', run: () => runner.stopSearch() };
    if (found)
      return {
        label: showsWritten ? 'Show it broken' : 'Show it as written',
        run: () => (showsWritten = !showsWritten),
      };
    if (onundo) return { label: 'Undo', run: onundo };
    return { label: 'Break it', run: () => runner.startSearch(), isMain: !runner.mistake && verdict.mark !== 'holds' };
  });
  /** What `--another` and `--longer` do on the command line. */
  const further = $derived.by(() => {
    const { another = 0, longer = 0 } = search?.options ?? {};
    const isQuiet = search?.state === 'finished' && !report?.found;
    if (found && !isQuiet) return { label: 'Find another', options: { another: another + 1, longer } };
    if (!isQuiet || !report?.isCutShort) return undefined;
    return { label: 'Search five times as long', options: { another, longer: longer + 1 } };
  });
</script>

<section class="stack" aria-label="Verdict" aria-busy={runner.isPending} data-mark={isOutdated ? 'idle' : verdict.mark}>
  <div class="row">
    <h2>{isOutdated ? 'Running…' : verdict.heading}</h2>
    <button type="button" class="strong no-print" class:modest={!action.isMain} onclick={action.run}>
      {action.label}
    </button>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="details" role="group" aria-label="Details" tabindex={search || found ? 0 : undefined}>
    {#if isSearching}
      <label class="row muted">
        <progress value={report?.part ?? 0}></progress>
        {counted(report?.runs ?? 0, 'runs')}
      </label>
    {/if}
    {#if verdict.hint}<p class="muted">{verdict.hint}</p>{/if}
    <Notes notes={verdict.notes} {online} />
    {@render paragraphs(summary.filter((paragraph) => !isFolded(paragraph)))}
    {#if needsLongerSearch && !found}{@render searchFurther()}{/if}
    {#each found?.notes ?? [] as text (text)}<p>{text}</p>{/each}
    {#if caveats?.length}
      <details>
        <summary>What the search {summary.length > 0 ? 'tried and assumed' : 'assumed'}</summary>
        {@render paragraphs(caveats)}
        {#if summary.length > 0 && !needsLongerSearch && !found}{@render searchFurther()}{/if}
      </details>
    {/if}
    {#if summary.length === 0 && !found}{@render searchFurther()}{/if}
  </div>
  <!-- The details scroll, and on a phone they would hide these buttons. -->
  {#if found}{@render offer(found.lines, searchFurther)}{/if}
</section>

{#snippet paragraphs(list: readonly Omit<SummaryParagraph, 'topic'>[])}
  {#each list as paragraph (paragraph)}
    <p>{paragraph.text}</p>
    {#if paragraph.lines}{@render offer(paragraph.lines)}{/if}
  {/each}
{/snippet}

{#snippet searchFurther()}
  {#if further}
    <button type="button" class="chip no-print" onclick={() => runner.startSearch(further.options)}>
      {further.label}
    </button>
  {/if}
{/snippet}

{#snippet offer(code: string[], more?: Snippet)}
  <div class="offer row wrap">
    <code>{code.join('\n')}</code>
    <div class="row wrap">
      <button type="button" class="chip no-print" onclick={() => onadd(code)}>Add to the code</button>
      {@render more?.()}
    </div>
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
  [aria-busy='true'] > :is(.details, .offer) {
    visibility: hidden;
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
  summary {
    width: fit-content;
    min-height: 40px;
    padding: 9px 0;
    color: var(--soft);
    cursor: pointer;
    outline-offset: -2px;
  }
  progress {
    width: calc(100% - 132px);
  }
  .offer {
    flex: none;
    margin: 6px 0;
    border-radius: 10px;
    padding: 6px 6px 6px 12px;
    background: var(--wash);
  }
  code {
    font: 13px/20px var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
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
