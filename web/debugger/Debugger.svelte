<!-- The debugger of lessons, texts and exercises: four views with one cursor, “Why?”, the keys and the fault menus. It fills its parent. -->
<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import StagePlayer from './StagePlayer.svelte';
  import { handlePlayerKey, stepButtonIn } from '../player/keys.ts';
  import Tabs from '../views/Tabs.svelte';
  import CursorFigure from './CursorFigure.svelte';
  import type { Debugging } from './debugging.svelte.ts';
  import Help from './Help.svelte';
  import Sequence from './Sequence.svelte';
  import Steps from './Steps.svelte';
  import type { PageFaults } from './what-if/options.ts';
  import WhatIf from './what-if/WhatIf.svelte';

  interface Props {
    /** Its run must be ready. */
    debugging: Debugging;
    /** Without them the run can't be changed, and a press only flips a card. */
    faults?: PageFaults | undefined;
    onundo?: () => void;
    /** For a page that has room for the steps beside the debugger: brings them into view. */
    onsteps?: () => void;
    /** For a page that adds to the timeline. */
    timeline?: Snippet<[ComponentProps<typeof CursorFigure>]>;
    /** For a page that has more views than these, and keeps the choice itself. */
    views?: Snippet;
    /** More controls, beside the choice of view. */
    children?: Snippet;
  }
  const { debugging, faults, onundo, onsteps, timeline: ownTimeline, views, children }: Props = $props();
  const { cursor, view } = $derived(debugging);
  const { stage, figure, keySteps, index } = $derived(debugging.run!);
  const titles = $derived({
    stage: 'Stage',
    timeline: 'Timeline',
    messages: 'Messages',
    steps: onsteps ? undefined : 'Steps',
  });
  /** The first and the last step are not events, so they have no cause, unless the run ends in harm. */
  const hasCause = $derived(cursor.step > 0 && (cursor.step < cursor.lastStep || stage.steps[cursor.step]?.isHarm));
  let root: HTMLElement;
  let help: ReturnType<typeof Help>;
  let menus = $state<ReturnType<typeof WhatIf>>();
  /** The binding outlasts the faults by one update. */
  const whatIf = $derived(faults && index && menus);

  /** Lets the keys step at once. */
  export const focus = (): void => stepButtonIn(root)?.focus({ preventScroll: true });
  export const askWhatIf = (): void => whatIf?.open({ kind: 'next' }, root);

  function showCauses(seq: number): void {
    debugging.showCauses(seq);
    if (onsteps) return onsteps();
    debugging.view = 'steps';
    // The card or message that was pressed may be gone.
    focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
    const ownsKeys = 'dialog[open], select, textarea, input:not([type="range"]), [contenteditable], [role="listbox"]';
    if ((event.target as Element).closest(ownsKeys) || root.closest('[inert]')) return;
    if (handlePlayerKey(event, cursor.player) || altKey) return;
    const plain = {
      n: () => cursor.go(keySteps.find((step) => step > cursor.step) ?? Infinity),
      p: () => cursor.go(keySteps.findLast((step) => step < cursor.step) ?? 0),
      w: askWhatIf,
      '?': help.open,
    }[key];
    const undo = key === 'z' && !shiftKey ? onundo : undefined;
    const act = ctrlKey || metaKey ? undo : plain;
    if (!act) return;
    event.preventDefault();
    act();
  }
</script>

<!-- Ahead of the window, where a story takes the same keys to turn its beats. -->
<svelte:document {onkeydown} />

{#snippet picture()}
  {#if view === 'messages'}
    <Sequence {stage} current={cursor.step} onpress={cursor.go} />
  {:else}
    <div class="scrolled stack">
      {#if view === 'steps'}
        <Steps {debugging} />
      {:else}
        {@const drawn = { figure, cursor, title: 'The whole run', laneAction: whatIf?.laneAction }}
        {#if ownTimeline}{@render ownTimeline(drawn)}{:else}<CursorFigure {...drawn} />{/if}
      {/if}
    </div>
  {/if}
{/snippet}

<div class="debugger workbench stack" bind:this={root}>
  <StagePlayer
    {stage}
    {cursor}
    bind:flipped={debugging.flipped}
    figure={view === 'timeline' ? undefined : figure}
    picture={view === 'stage' ? undefined : picture}
    {...whatIf?.stageActions}
  >
    <button
      type="button"
      class="quiet why"
      title="What led to this step"
      aria-disabled={!hasCause}
      onclick={() => hasCause && showCauses(stage.steps[cursor.step]!.seq)}
    >
      Why?
    </button>
  </StagePlayer>
  <div class="choice row wrap no-print">
    {#if views}{@render views()}{:else}<Tabs label="Show the run as" {titles} bind:chosen={debugging.view} />{/if}
    {@render children?.()}
    <button type="button" class="quiet" title="Keys and colours" onclick={() => help.open()}>Help</button>
  </div>
  {#if faults && index}<WhatIf
      bind:this={menus}
      {debugging}
      {index}
      {faults}
      onwhy={showCauses}
      ondecided={focus}
    />{/if}
  <Help bind:this={help} canBreak={!!whatIf} />
</div>

<style>
  .debugger {
    flex: 1;
    height: 100%;
  }
  /* The lanes' buttons are a little wider than the figure. */
  .scrolled {
    position: relative;
    flex: 1;
    margin: 0 -12px;
    padding: 0 12px;
    overflow: hidden auto;
    font: 15px/1.4 var(--sans);
    scrollbar-width: thin;
  }
  .choice {
    gap: 0 20px;
  }
  .choice > :global(:first-child) {
    margin-right: auto;
  }
  .why {
    line-height: 1;
    text-decoration: underline;
    text-decoration-color: var(--line);
    text-underline-offset: 3px;
  }
  .why[aria-disabled='true'] {
    opacity: 0.5;
    cursor: default;
  }
  /* A phone needs its first screen for the run itself. */
  @media (min-width: 901px) {
    .choice {
      order: -1;
      margin-bottom: 8px;
    }
  }
</style>
