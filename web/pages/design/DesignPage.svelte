<!-- The JavaScript half of the write page: a design's code, its verdict and its diagram. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { designFragment, maxLinkedCharacters } from '../../address/design-link.ts';
  import Unsaved from '../../drafts/Unsaved.svelte';
  import CodeEditor from '../../editor/code/CodeEditor.svelte';
  import DropTrace from '../trace/DropTrace.svelte';
  import LanguageSwitch from '../write/LanguageSwitch.svelte';
  import ShareButtons from '../write/ShareButtons.svelte';
  import { DesignRunner } from './design-runner.svelte.ts';
  import Diagram from './Diagram.svelte';
  import { titleOf } from './examples.ts';
  import Notes from './Notes.svelte';
  import type { OpenDesign } from './open-design.svelte.ts';
  import Picker from './Picker.svelte';
  import Verdict from './Verdict.svelte';
  import { blankVerdict, marksOf, verdictOf } from './verdict-of.ts';

  const { design }: { design: OpenDesign } = $props();
  const runner = new DesignRunner();
  const isPhone = new MediaQuery('(max-width: 900px)');
  let editor = $state<ReturnType<typeof CodeEditor>>();
  let diagram = $state<ReturnType<typeof Diagram>>();
  let codeBox: HTMLElement;
  let result: HTMLElement;
  let step = $state<number>();
  let shared = $state('');
  /** The code before and after the search's lines were added. */
  let added = $state.raw<{ before: string; after: string }>();

  const { code, edition } = $derived(design);
  const verdict = $derived(code.trim() === '' ? blankVerdict : verdictOf(runner));
  const { found, replay, written } = $derived(runner);
  /** The reader can change it, and each counterexample starts afresh. */
  let showsWritten = $derived(found === undefined);
  const survived = $derived(replay?.outcome === 'survives' ? replay.drawn : undefined);
  const shown = $derived(found ? (showsWritten ? written : found) : (survived ?? written));
  const isStale = $derived(runner.mistake !== undefined);
  const currentLine = $derived(
    step === undefined || isStale || runner.isPending ? undefined : shown?.sequence.rows[step]?.line,
  );
  const marks = $derived(runner.isPending ? [] : marksOf(verdict));

  $effect(() => {
    void edition;
    untrack(() => runner.clear(design.counterexample));
    codeBox.scrollTo({ top: 0 });
    $effect(() => {
      const typed = code;
      untrack(() => runner.draw(typed));
    });
  });

  $effect.pre(() => {
    void shown;
    step = undefined;
  });

  $effect(() => {
    const { last } = runner;
    if (last) untrack(() => design.keep(last));
  });

  // On a phone, the result begins below the editor. A search that an edit has started must not scroll that edit away.
  const isAnswered = $derived(runner.search?.state === 'finished' && !runner.search.isAutomatic);
  $effect(() => {
    if (isAnswered) result.scrollIntoView({ block: 'nearest' });
  });

  function edit(text: string, isWholesale = false): void {
    design.edit(text, isWholesale);
    // On a phone, the edit, its verdict and the diagram's heading then share the screen.
    if (isPhone.current) codeBox.scrollIntoView({ block: 'start' });
  }

  const goToLine = (line: number) => editor?.goTo(line);

  async function addLines(lines: string[]): Promise<void> {
    const before = code;
    edit(`${before}${before.endsWith('\n') ? '' : '\n'}\n${lines.join('\n')}\n`);
    added = { before, after: code };
    await tick();
    goToLine(code.split('\n').length);
  }

  function fence(): string {
    const ticks = (code.match(/`{3,}/g) ?? []).reduce(
      (longest, run) => (run.length < longest.length ? longest : `${run}\``),
      '```',
    );
    return `${ticks}js zootrope\n${code.trim()}\n${ticks}\n`;
  }
</script>

<svelte:window onpopstate={() => design.followAddress()} />

<DropTrace />

<div class="design">
  <div class="stack">
    <div class="top wrap no-print">
      <LanguageSwitch current="JavaScript" />
      <Picker {design} onblank={() => goToLine(1)} />
    </div>
    <h1>Your own design, in JavaScript</h1>
    <p class="muted no-print">
      It runs in your browser as you type. TypeScript works too.
      <a class="link" href="./manual-designs-start.html">Read the guide</a>.
    </p>
    {#if design.linkProblem}<p class="reply" data-mark="harm" role="alert">
        {design.linkProblem} The code below isn’t from the link.
      </p>{/if}
    {#if design.drafts.hasUnsaved}<Unsaved />{/if}
    <div class="code stack" bind:this={codeBox}>
      <CodeEditor
        bind:this={editor}
        title="Your design"
        text={code}
        start={runner.brokenCode}
        {marks}
        {currentLine}
        isLive
        vocabulary={async () => (await import('zootrope:design-words')).words}
        oninput={(text, { isWholesale }) => edit(text, isWholesale)}
        onrun={() => runner.startSearch()}
      />
    </div>
  </div>
  <div class="result stack" class:found={shown?.sequence.heading} bind:this={result}>
    <Verdict
      {runner}
      {verdict}
      bind:showsWritten
      online={goToLine}
      onadd={addLines}
      onundo={added?.after === code ? () => edit(added!.before) : undefined}
    />
    {#if shown}
      <Diagram
        bind:this={diagram}
        bind:step
        sequence={shown.sequence}
        fields={shown.fields}
        title={titleOf(code)}
        {isStale}
        source={currentLine ? code.split('\n')[currentLine - 1] : undefined}
      />
    {/if}
  </div>
  <div class="foot stack">
    {#if shown?.logs.length && !isStale}
      <section class="console" aria-labelledby="console">
        <h2 id="console" class="muted">Console</h2>
        <Notes notes={shown.logs} online={goToLine} />
      </section>
    {/if}
    <ShareButtons
      fragment={code.length > maxLinkedCharacters ? undefined : () => designFragment(code)}
      {fence}
      save={diagram?.save}
      saveLabel="Save SVG"
      ondone={(message) => (shared = message)}
    />
  </div>
  <div class="unseen" role="status">
    {shared || [verdict.heading, shown?.sequence.heading, verdict.notes[0]?.message].join(' ')}
  </div>
</div>

<style>
  .design {
    position: relative;
  }
  .top {
    column-gap: 12px;
  }
  h1 {
    padding: 0;
    font-size: 19px;
    font-weight: 640;
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  p {
    margin: 2px 0 10px;
  }
  a {
    color: var(--ink);
  }
  .reply {
    padding-left: 10px;
    font: 600 15px/1.4 var(--sans);
  }
  .code {
    position: relative;
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--panel);
    scroll-padding-block: 24px;
    scrollbar-width: thin;
  }
  .code:focus-within {
    outline: 2px solid var(--calls);
    outline-offset: -1px;
  }
  .console {
    flex: none;
    max-height: 130px;
    margin-top: 8px;
    overflow-y: auto;
    border-radius: 10px;
    padding: 6px 12px;
    background: var(--wash);
    scrollbar-width: thin;
  }
  @media screen and (max-width: 900px) {
    .code {
      height: max(200px, 100svh - 420px);
      margin-bottom: 8px;
      scroll-margin-top: 8px;
    }
    /* A counterexample's verdict, heading and marked row fit on one screen. */
    .found {
      height: 100svh;
      padding-top: 8px;
    }
    .found > :global(section) {
      max-height: 35svh;
    }
  }
  @media screen and (min-width: 901px) {
    .design {
      display: grid;
      grid-template: minmax(0, 1fr) auto / repeat(2, minmax(0, 1fr));
      column-gap: 28px;
      height: max(480px, 100dvh - 56px);
      padding: 8px 0 4px;
    }
    h1 {
      font-size: 23px;
    }
    .code {
      flex: 1;
    }
    .result {
      grid-area: 1 / 2 / -1;
    }
  }
  /* Other pages stop growing at this width. */
  @media screen and (min-width: 1281px) {
    :global(body:has(.design) > :is(header, main)) {
      max-width: 1760px;
    }
  }
</style>
