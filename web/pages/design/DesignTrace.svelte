<!-- Steps through the recorded run of a design beside its code, and compares it with the simulation. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { designFragment, maxLinkedCharacters } from '../../address/design-link.ts';
  import CodeEditor from '../../editor/code/CodeEditor.svelte';
  import Tabs from '../../views/Tabs.svelte';
  import ChooseTrace from '../trace/ChooseTrace.svelte';
  import KeyEvents from '../trace/KeyEvents.svelte';
  import Diagram from './Diagram.svelte';
  import { titleOf } from './examples.ts';
  import Notes from './Notes.svelte';
  import type { RealReply } from './real-reply.ts';
  import { marksOf, writtenVerdict } from './verdict-of.ts';

  const { name, code, runs }: { name: string; code: string; runs: RealReply } = $props();
  const parts = { code: 'Code', comparison: 'Comparison' };
  const answers = { holds: 'true', broken: 'false', unknown: 'not tested' };
  let part = $state<keyof typeof parts>('code');
  let isReal = $state(true);
  let step = $state<number>();
  let editor = $state<ReturnType<typeof CodeEditor>>();

  const shown = $derived(isReal ? runs.real : runs.simulated);
  /** The page has its own label. */
  const sequence = $derived({ ...shown.sequence, heading: undefined });
  const verdict = $derived(writtenVerdict(shown, isReal ? 'on a real ZooKeeper' : 'in simulation'));
  const currentLine = $derived(step === undefined ? undefined : shown.sequence.rows[step]?.line);

  function switchRun(): void {
    isReal = !isReal;
    step = undefined;
  }

  async function goToLine(line: number): Promise<void> {
    part = 'code';
    await tick();
    editor?.goTo(line);
  }
</script>

<main>
  <div class="stack">
    <p class="muted" role="status">
      <b>{isReal ? 'Recorded on a real ZooKeeper' : 'Simulated for comparison'}</b> · {name}
    </p>
    <h1 data-mark={verdict.mark}>{verdict.heading}</h1>
    <p class="muted">{runs.comparison.says}</p>
    <div class="notes">
      <Notes notes={[...verdict.notes, ...shown.logs]} online={goToLine} />
    </div>
    <div class="actions row wrap no-print">
      <button type="button" onclick={switchRun}>{isReal ? 'Switch to the simulation' : 'Back to the real run'}</button>
      <ChooseTrace>
        {#snippet button(choose)}<button type="button" class="quiet" onclick={choose}>Open a trace …</button>{/snippet}
      </ChooseTrace>
    </div>
    <Diagram
      bind:step
      {sequence}
      fields={shown.fields}
      title={titleOf(code)}
      isStale={false}
      source={currentLine ? code.split('\n')[currentLine - 1] : undefined}
    />
  </div>
  <div class="stack">
    <Tabs label="Details" titles={parts} bind:chosen={part} />
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <section class="stack" aria-label={parts[part]} tabindex={part === 'code' ? undefined : 0}>
      {#if part === 'code'}
        <CodeEditor bind:this={editor} title="The design" text={code} marks={marksOf(verdict)} {currentLine} isLive />
      {:else}
        <div class="comparison">
          {#each runs.comparison.claims as { text, real, simulated }, at (at)}
            <p><b>{text}</b><br />Real: {answers[real]}. Simulated: {answers[simulated]}.</p>
          {/each}
          <KeyEvents comparison={runs.comparison} />
        </div>
      {/if}
    </section>
    {#if code.length <= maxLinkedCharacters}
      {#await designFragment(code) then fragment}
        <p class="muted no-print">
          A recording can’t be changed, but you can <a href="./write-design.html{fragment}">change its simulation</a>.
        </p>
      {/await}
    {/if}
  </div>
</main>

<style>
  main {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px 28px;
    max-width: 1760px;
    margin: 0 auto;
    padding: 8px var(--edge);
    overflow-wrap: anywhere;
  }
  h1 {
    padding: 4px 0;
    font-size: clamp(20px, 1.8vw, 32px);
    font-weight: 620;
    line-height: 1.15;
  }
  h1:not([data-mark='idle']) {
    color: var(--mark-ink);
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .notes {
    flex: none;
    max-height: 25svh;
    overflow-y: auto;
  }
  .notes :global(button) {
    text-decoration: underline;
  }
  .actions {
    gap: 0 16px;
    margin: 8px 0;
  }
  section {
    position: relative;
    flex: 1 1 auto;
    margin: 8px 0;
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--panel);
    scrollbar-width: thin;
  }
  .comparison {
    display: grid;
    gap: 6px;
    padding: 10px 12px;
    font: 15px/1.35 var(--sans);
  }
  section:focus-within {
    outline: 2px solid var(--calls);
    outline-offset: -1px;
  }
  @media screen and (min-width: 901px) {
    main {
      grid-template: minmax(0, 1fr) / minmax(0, 4fr) minmax(0, 3fr);
      height: max(480px, 100dvh - 56px);
    }
  }
</style>
