<!-- The “fix it” beat: the reader's code, beside the run that breaks it. -->
<script lang="ts">
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import { withUnbrokenTimes } from '../../core/text/count.ts';
  import type { RunPlan } from '../../core/search/opponent.ts';
  import type { ProgramSource } from '../../core/trace/record.ts';
  import Figure from '../figure/Figure.svelte';
  import { copyLink } from '../storage/clipboard.ts';
  import CodeStage from './CodeStage.svelte';
  import CodeVerdict from './CodeVerdict.svelte';
  import { createDraft, decodeSource, encodeSource, isSameSource } from './draft.svelte.ts';
  import Editor from './Editor.svelte';
  import { Engine } from './engine.svelte.ts';
  import { openingStep } from './opening-step.ts';
  import {
    type CodeOutcome,
    editedLines,
    type PreparedExercise,
    preparedSources,
    type StagedOutcome,
  } from './outcome.ts';
  import RunPreview from './RunPreview.svelte';

  type Pane = 'goal' | 'code' | 'run' | 'timeline' | 'calls';

  interface Props {
    prepared: PreparedExercise;
    /** The beat's number. */
    number: number;
    /** The numbers of the beats that it has replaced. */
    was: readonly number[];
    words: Snippet;
    /** “Go on”, and what stands beside it. */
    exits: Snippet<[isSolved: boolean]>;
  }
  const { prepared, number, was, words, exits }: Props = $props();
  const { task, outcomes, stages } = untrack(() => prepared);
  const parts = (['code', 'store'] as const).filter((part) => task.start[part] !== undefined);
  const [draft, engine] = [createDraft(task), new Engine()];
  const { source, preparedAt } = $derived(draft);

  let judged = $state.raw<CodeOutcome & { source: ProgramSource }>();
  let staged = $state.raw<StagedOutcome>();
  let firstStep = $state(0);
  let linked = $state.raw<ProgramSource>();
  let copied = $state.raw<ProgramSource>();
  let hintCount = $state(0);
  /** The edits that have been pressed, by their index in `preparedSources`. */
  let tried = $state.raw<number[]>([]);
  const narrowScreen = matchMedia('(max-width: 900px)');
  let isNarrow = $state(narrowScreen.matches);
  /** A narrow screen shows one pane at a time. A wide one always shows the goal and the code, beside one of the others. */
  let chosenPane = $state<Pane>('code');
  let root: HTMLElement;
  let mainButton: HTMLElement;
  const outcome = $derived(
    outcomes[preparedAt] ?? (judged && isSameSource(judged.source, source) ? judged : undefined),
  );
  const holds = $derived(outcome?.verdict.verdict === 'holds');
  const edited = $derived(editedLines(source.code, task.start.code));
  const labels = $derived({
    goal: 'Goal',
    code: 'Code',
    run: 'The run',
    timeline: 'Timeline',
    calls: isNarrow ? 'Calls' : 'What you can use',
  });
  const tabs = $derived<Pane[]>(isNarrow ? ['goal', 'code', 'run', 'timeline', 'calls'] : ['run', 'timeline', 'calls']);
  const canShow = (id: Pane) => outcome?.run !== undefined || (id !== 'run' && id !== 'timeline');
  /** While the reader types there is no run to draw, and the calls take its place. */
  const pane = $derived(
    ([chosenPane, 'code', 'run'] as const).find((id) => tabs.includes(id) && canShow(id)) ?? 'calls',
  );
  const action = $derived.by(() => {
    if (engine.progress) return { label: 'Stop', press: () => engine.stop() };
    return outcome?.run
      ? { label: 'Step through it', press: () => openStage(preparedAt < 0 ? outcome.run?.plan : undefined) }
      : { label: 'Run my code', press: judge };
  });

  onMount(() => {
    followAddress();
    return () => engine.stop();
  });

  function followAddress(): void {
    if (staged) void tick().then(() => mainButton.focus());
    staged = undefined;
    engine.stop();
    const isOwn = [number, ...was].some((own) => location.hash.startsWith(`#${own}&`));
    linked = isOwn ? decodeSource(location.hash, task.start) : undefined;
    if (!linked) return;
    draft.replace(linked);
    chosenPane = 'code';
    // Otherwise a reload would bring it back over the reader's changes.
    history.replaceState(null, '', `#${number}`);
  }

  function type(part: keyof ProgramSource, text: string): void {
    engine.stop();
    engine.preload(task.id);
    draft.type(part, text);
  }

  function choose(at: number): void {
    engine.stop();
    draft.replace(preparedSources(task)[at]!);
    tried = [...tried, at];
    if (pane !== 'timeline') chosenPane = 'code';
    void tick().then(() => root.querySelector('.changed')?.scrollIntoView({ block: 'nearest' }));
  }

  /** Digits press the edits, as they answer a question. The editor keeps its own keys. */
  function chooseByKey({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): void {
    const isFree = !staged && !ctrlKey && !metaKey && !altKey && !document.querySelector('dialog[open]');
    if (isFree && task.edits[Number(key) - 1]) choose(Number(key));
  }

  function restore(): void {
    engine.stop();
    draft.restore();
    chosenPane = 'code';
    void tick().then(() => mainButton.focus());
  }

  async function judge(): Promise<void> {
    mainButton.focus();
    const found = await engine.run({ id: task.id, source, rematch: outcomes[0]!.run!.plan });
    if (!found) return;
    judged = { ...found, source };
    chosenPane = 'code';
  }

  const play = (plan: RunPlan) => engine.run<StagedOutcome>({ id: task.id, source, plan });

  /** @returns undefined if the download fails, or if typed code has no stage. */
  async function stageOf({ run, debugged }: CodeOutcome): Promise<CodeOutcome['debugged']> {
    const loaded = await stages[preparedAt]?.().catch(() => undefined);
    return loaded ? { ...loaded.default, figure: run!.figure } : debugged;
  }

  async function loadStage(shown: CodeOutcome): Promise<StagedOutcome | undefined> {
    const debugged = await stageOf(shown);
    engine.stop(debugged ? '' : 'The steps didn’t load. Try reloading the page.');
    return debugged && { ...shown, debugged };
  }

  /** @param plan for the engine to run. Without it, the prepared stage is loaded. @param step to open at. */
  async function openStage(plan: RunPlan | undefined, step?: number): Promise<void> {
    const found = await (plan ? play(plan) : loadStage(outcome!));
    if (!found || staged) return;
    firstStep = step ?? openingStep(found.debugged.stage, edited);
    staged = found;
    // So that the browser's Back returns to the code.
    history.pushState(null, '');
    scrollTo(0, 0);
  }

  async function share(): Promise<void> {
    if (await copyLink(new URL(`#${number}&${encodeSource(source)}`, location.href).href)) copied = source;
  }

  function showHint(): void {
    hintCount = (hintCount + 1) % (task.hints.length + 1);
  }
</script>

<svelte:window onpopstate={followAddress} onkeydown={chooseByKey} onresize={() => (isNarrow = narrowScreen.matches)} />

{#snippet tabRow()}
  <div class="tabs row no-print" role="group" aria-label="Show">
    {#each tabs as id (id)}
      <button type="button" aria-pressed={pane === id} disabled={!canShow(id)} onclick={() => (chosenPane = id)}>
        {labels[id]}
      </button>
    {/each}
  </div>
{/snippet}

{#snippet hint()}
  <p class="hint" aria-live="polite">
    {#if hintCount > 0}<b>Hint {hintCount} of {task.hints.length}:</b> {task.hints[hintCount - 1]}{/if}
  </p>
{/snippet}

{#if staged}<CodeStage first={staged} {firstStep} {engine} {play} onleave={() => history.back()} />{/if}
<div
  class="exercise"
  class:untouched={preparedAt === 0}
  data-pane={pane}
  hidden={staged !== undefined}
  bind:this={root}
>
  {#if isNarrow}{@render tabRow()}{/if}
  <div class="work stack">
    <div class="task">
      {@render words()}
      <p class="goal"><b>Goal:</b> {withUnbrokenTimes(task.goal)}</p>
    </div>
    <div class="editors">
      {#each parts as part (part)}
        <Editor
          title={task.titles[part]!}
          text={source[part]!}
          start={task.start[part]!}
          marks={outcome?.verdict.marks.filter((mark) => mark.part === part) ?? []}
          oninput={(text) => type(part, text)}
          onrun={judge}
        />
      {/each}
    </div>
    <div class="edits no-print" role="group" aria-label="Ready-made edits">
      <span class="muted">Press an edit, or type your own:</span>
      {#each task.edits as edit, at (edit.label)}
        <button
          type="button"
          class="chip"
          aria-pressed={preparedAt === at + 1}
          aria-keyshortcuts={String(at + 1)}
          onclick={() => choose(at + 1)}
        >
          {#if tried.includes(at + 1)}<span class="result-mark" class:held={edit.holds} aria-hidden="true">
              {edit.holds ? '✓' : '×'}
            </span>{/if}{edit.label}
        </button>
      {/each}
    </div>
    <div class="more links wrap no-print">
      <button type="button" class="quiet compact link" onclick={showHint}>
        {hintCount === 0 ? 'A hint' : hintCount < task.hints.length ? 'Another hint' : 'Hide the hint'}
      </button>
      <button type="button" class="quiet compact link" onclick={() => choose(0)}>Reset</button>
      <button type="button" class="quiet compact link" aria-live="polite" onclick={share}>
        {copied === source ? 'Copied' : 'Copy link'}
      </button>
      {#if draft.canRestore}<button type="button" class="quiet compact link" onclick={restore}>
          Restore my code
        </button>{/if}
    </div>
  </div>
  <div class="result stack">
    {#if !isNarrow}{@render tabRow()}{/if}
    {#if pane === 'calls'}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <ul class="calls muted" aria-label="What you can use" tabindex="0">
        {#each task.calls as [usage, description] (usage)}<li><code>{usage}</code> {description}</li>{/each}
      </ul>
    {:else if (pane === 'run' || pane === 'timeline') && outcome?.run && !staged}
      {#if outcome.run.caption}<p class="caption muted">{outcome.run.caption}</p>{/if}
      <div class="picture stack">
        {#await pane === 'run' && stageOf(outcome) then run}
          {#if run}{#key run}<RunPreview {run} {edited} code={isNarrow} />{/key}{:else}<Figure
              figure={outcome.run.figure}
              title="The run of this code"
            />{/if}
        {/await}
      </div>
    {/if}
    {@render hint()}
    <div class="said">
      <CodeVerdict
        {engine}
        verdict={outcome?.verdict}
        why={task.edits[preparedAt - 1]?.why}
        prompt={linked === source
          ? 'This code came with the link. Read it, then run it.'
          : 'Run your code, and we’ll try to break it.'}
      />
    </div>
    <div class="more actions row no-print" class:has-run={outcome?.run && !engine.progress}>
      <button type="button" class="strong" class:modest={outcome?.run} bind:this={mainButton} onclick={action.press}>
        {action.label}
      </button>
      {#if outcome?.run}
        <button
          type="button"
          class="strong modest"
          onclick={() => openStage({ ...outcome!.run!.plan, decisions: [] }, 0)}
        >
          Break it yourself
        </button>
      {:else}
        <span class="muted shortcut">Ctrl or ⌘ + Enter in the editor</span>
      {/if}
    </div>
  </div>
  <div class="exits no-print">{@render exits(holds)}</div>
</div>

<style>
  .exercise:not([hidden]) {
    display: grid;
    grid-template: 'work result' minmax(0, 1fr) 'exits result' auto / min(45%, 760px) minmax(0, 1fr);
    column-gap: 32px;
    height: 100%;
    min-height: 520px;
  }
  .work {
    grid-area: work;
  }
  .result {
    grid-area: result;
    gap: 10px;
  }
  .exits {
    grid-area: exits;
  }
  .exercise .exits :global(.go) {
    margin-top: 4px;
  }
  .goal,
  .hint {
    font: 16px/1.35 var(--sans);
  }
  .goal {
    margin-top: 6px;
  }
  .hint:not(:has(b)) {
    position: absolute;
  }
  /* Typed code can be of any length. */
  .editors,
  .calls {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    scrollbar-width: thin;
  }
  .edits {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 4px 6px;
    margin-top: 6px;
    .muted {
      grid-column: 1 / -1;
    }
  }
  .chip {
    position: relative;
    min-height: 44px;
    padding: 4px 8px;
    line-height: 1.1;
    text-align: center;
    text-wrap: balance;
  }
  .result-mark {
    position: absolute;
    inset: -8px -3px auto auto;
    width: 18px;
    border-radius: 9px;
    background: var(--violated-ink);
    color: var(--ground);
    font-size: 13px;
    line-height: 18px;
  }
  .held {
    background: var(--holds-ink);
  }
  .more {
    column-gap: 20px;
  }
  .tabs {
    flex: none;
    gap: 24px;
    box-shadow: inset 0 -1px var(--hair);
    button {
      min-width: 40px;
      height: 40px;
      color: var(--soft);
      font: 600 15px/1 var(--sans);
      text-align: center;
    }
    [aria-pressed='true'] {
      box-shadow: inset 0 -2px var(--ink);
      color: var(--ink);
    }
    :disabled {
      opacity: 0.5;
    }
  }
  .picture {
    flex: 1;
  }
  li + li {
    margin-top: 8px;
  }
  code {
    display: block;
    color: var(--ink);
    font: 14px/1.3 var(--mono);
    overflow-wrap: anywhere;
  }
  .said {
    flex: none;
    min-height: 96px;
  }
  @media (hover: none) {
    .shortcut {
      display: none;
    }
  }
  /* One pane at a time, above the verdict, the edits and “Go on”. */
  @media screen and (max-width: 900px) {
    .exercise:not([hidden]) {
      display: flex;
      flex-direction: column;
      gap: 6px;
    }
    .work,
    .result {
      display: contents;
    }
    .exercise:not([data-pane='goal']) :is(.links, .hint, .edits .muted),
    .exercise:not([data-pane='goal'], .untouched[data-pane='code']) .task,
    [data-pane='code'] .task :global(.say > :not(h2)),
    .exercise:not([data-pane='code']) .editors,
    .exercise:not([data-pane='run'], .untouched[data-pane='code']) .has-run,
    :is([data-pane='goal'], [data-pane='run']) .said:has(:global([data-verdict])),
    [data-pane='run'] :is(.edits, .caption),
    [data-pane='calls'] :is(.said, .edits, .actions),
    [data-pane='code'] .said :global(.not-tried),
    .shortcut {
      display: none;
    }
    .tabs {
      gap: 0;
      margin-top: -8px;
      button {
        flex: 1;
      }
    }
    .said {
      min-height: 0;
      margin-top: auto;
    }
    [data-pane='goal'] .links {
      margin-bottom: auto;
    }
    .actions {
      column-gap: 6px;
      .strong {
        flex: 1;
        padding: 0;
      }
    }
    .edits,
    .exits {
      order: 1;
      margin-top: 0;
    }
    .chip,
    .caption,
    .calls {
      font-size: 14px;
      line-height: 1.15;
    }
    .chip {
      padding: 4px;
    }
    code {
      font-size: 13px;
    }
    .exercise :global(.strong) {
      height: 44px;
    }
  }
  @media print {
    .exercise:not([hidden]) {
      display: block;
    }
    .picture {
      flex: 0 0 300px;
    }
  }
</style>
