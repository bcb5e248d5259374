<!--
  The “what if” menu, beside the message or node that was clicked, or as a list of both when opened by keyboard.
  Listens for clicks in the given figure, and reports the chosen decisions.
-->
<script lang="ts">
  import { tick } from 'svelte';
  import { on } from 'svelte/events';
  import { flightsBetween } from '../../../core/frame/views/messages.ts';
  import { timersDueAt } from '../../../core/frame/views/timers.ts';
  import type { NarratedIndex } from '../../../core/frame/narration/moments.ts';
  import type { Decision } from '../../../core/scenario/decision.ts';
  import { lastOf } from '../../../core/frame/narration/why.ts';
  import type { RunAddress } from '../../address/address.ts';
  import { fork, justAfter } from '../../branches/decisions.ts';
  import AnythingNext from './AnythingNext.svelte';
  import MessageMenu from './MessageMenu.svelte';
  import NextRows from './NextRows.svelte';
  import NodeMenu from './NodeMenu.svelte';
  import {
    everyoneFor,
    subjectAt,
    type MenuPosition,
    type WhatIfSubject,
    timerRows,
    usualLengthMs,
  } from './options.ts';
  import FaultMenu from './FaultMenu.svelte';

  interface Props {
    run: RunAddress;
    index: NarratedIndex;
    nowMs: number;
    /** The element in which messages and nodes are drawn. */
    figure: HTMLElement | undefined;
    /** Whose menu opens first when none was clicked. */
    selected: string | null;
    /** Called before the menu opens, so that playback pauses. */
    onask: () => void;
    onbranch: (decisions: Decision[]) => void;
    onseek: (atMs: number) => void;
    /** Asks what caused a record. */
    onwhy: (seq: number) => void;
  }
  const { run, index, nowMs, figure, selected, onask, onbranch, onseek, onwhy }: Props = $props();

  /** The menu's width, and its distance from its subject, in pixels. */
  const [width, gap] = [332, 12];
  let dialog = $state<HTMLDialogElement>();
  let subject = $state.raw<WhatIfSubject | null>(null);
  let spot = $state.raw<MenuPosition>({ x: 0, y: 0 });
  let height = $state(0);
  let lengthMs = $derived(usualLengthMs(run.knobs, index.endMs));

  const { flights } = $derived(index);
  const underWay = $derived(
    subject === null
      ? []
      : flightsBetween(flights, nowMs, nowMs).filter(
          ({ background, endMs, lost }) => !background && !lost && (endMs ?? 0) > nowMs,
        ),
  );
  const asked = $derived(subject?.kind === 'message' ? subject.seq : null);
  const message = $derived(asked === null ? undefined : flights.all.find(({ seq }) => seq === asked));
  const node = $derived(subject?.kind === 'node' ? subject.name : null);
  const timers = $derived(subject === null || message ? [] : timersDueAt(index.timers, nowMs, node));
  /** The record that “why” explains: the message, or the node's last step. */
  const explainable = $derived(asked ?? (node === null ? null : lastOf(index.why, node, nowMs)));

  /** Opens the menu for the selection, or the general one. */
  export function open(): void {
    const element = selected === null ? null : figure?.querySelector(`[data-node="${selected}"]`);
    const { right, top } = (element ?? figure)?.getBoundingClientRect() ?? { right: 0, top: 0 };
    if (selected === null) void ask({ kind: 'next' }, { x: right, y: Math.max(0, top) + 80 });
    else void ask({ kind: 'node', name: selected }, { x: right, y: top });
  }

  /** Opens the short menu for a participant whose bar was clicked. */
  export function openFaultMenu(name: string, at: MenuPosition): void {
    void ask({ kind: 'bar', name }, at);
  }

  async function ask(next: WhatIfSubject, at: MenuPosition): Promise<void> {
    onask();
    const left = at.x + gap + width > innerWidth;
    spot = { x: left ? at.x - gap - width : at.x + gap, y: at.y - 2 * gap };
    await show(next);
  }
  async function show(next: WhatIfSubject): Promise<void> {
    subject = next;
    await tick();
    dialog?.showModal();
    dialog?.querySelector<HTMLElement>('ul button, button')?.focus();
  }
  function decide([first, ...rest]: Decision[]): void {
    const decisions = [...fork(run.decisions, first!, flights), ...rest];
    dialog?.close();
    onbranch(decisions);
  }

  const onmessage = (seq: number) => (subject = { kind: 'message', seq });
  function why(seq: number): void {
    dialog?.close();
    onwhy(seq);
  }
  function wait(dueMs: number): void {
    dialog?.close();
    onseek(dueMs);
  }

  function onclick(event: MouseEvent): void {
    const found = subjectAt(event.target);
    // A click on a name selects it; the menu then opens for the selection.
    if (!found || (event.type === 'click' && found.kind === 'node')) return;
    event.stopPropagation();
    event.preventDefault();
    void ask(found, { x: event.clientX, y: event.clientY });
  }
  $effect(() => figure && on(figure, 'click', onclick, { capture: true }));
  $effect(() => figure && on(figure, 'contextmenu', onclick, { capture: true }));

  function onkeydown({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): void {
    if (key !== 'w' || ctrlKey || metaKey || altKey) return;
    if (!(target instanceof Element) || !target.closest('dialog, select, textarea, input:not([type="range"])')) open();
  }
</script>

<svelte:window {onkeydown} />

<!-- A click beside it closes it, as Escape does. -->
<dialog
  bind:this={dialog}
  bind:clientHeight={height}
  aria-labelledby="what-if"
  style:--x="{spot.x}px"
  style:--y="{spot.y}px"
  style:--height="{height}px"
  onclose={() => (subject = null)}
  onclick={(event) => event.target === dialog && dialog.close()}
>
  {#if subject?.kind === 'bar'}
    {@const { name } = subject}
    <div class="inside">
      <FaultMenu
        {name}
        chosen={{ fromMs: justAfter(nowMs), lengthMs, others: everyoneFor(index, name) }}
        ondecide={decide}
        onmore={() => show({ kind: 'node', name })}
      />
    </div>
  {:else if subject}
    <div class="inside">
      {#if message}
        <MessageMenu flight={message} {flights} {nowMs} ondecide={(decision: Decision) => decide([decision])} />
      {:else if node !== null}
        {#key node}
          <NodeMenu
            name={node}
            peers={everyoneFor(index, node)}
            {nowMs}
            lesson={run.lesson}
            knobs={run.knobs}
            fromMs={justAfter(nowMs)}
            underWay={underWay.filter(({ from, to }) => from === node || to === node)}
            bind:lengthMs
            ondecide={decide}
            {onmessage}
          />
        {/key}
        {#if timers.length > 0}<NextRows title="Due next" rows={timerRows(timers, nowMs, wait)} most={5} />{/if}
      {:else}
        <AnythingNext
          {underWay}
          {timers}
          cast={index.cast}
          {nowMs}
          {onmessage}
          onseek={wait}
          onnode={(name: string) => (subject = { kind: 'node', name })}
        />
      {/if}
      <footer>
        {#if explainable !== null}
          <button type="button" class="plain" onclick={() => why(explainable)}>why?</button>
        {/if}
        {#if subject.kind !== 'next'}
          <button type="button" class="plain" onclick={() => (subject = { kind: 'next' })}>all that may happen</button>
        {/if}
        <button type="button" class="plain" onclick={() => dialog?.close()}>close</button>
      </footer>
    </div>
  {/if}
</dialog>

<style>
  dialog {
    left: clamp(8px, var(--x), 100vw - 340px);
    top: clamp(8px, var(--y), max(8px, 100vh - var(--height) - 12px));
    width: 332px;
    max-height: calc(100vh - 16px);
    margin: 0;
    padding: 0;
    border: 1px solid var(--line);
    border-radius: 12px;
    box-shadow: 0 8px 28px rgb(0 0 0 / 0.14);
  }
  dialog::backdrop {
    background: none;
  }
  .inside {
    padding: 12px 18px 6px;
    font-family: var(--sans);
    font-size: 14px;
  }
  footer {
    display: flex;
    justify-content: space-between;
    margin: 6px -10px 0;
    border-top: 1px solid var(--hair);
  }
  footer button {
    padding: 0 10px;
    color: var(--soft);
  }
  footer button:last-child {
    margin-left: auto;
  }
  @media (max-width: 619px) {
    dialog {
      inset: auto 0 0;
      width: 100%;
      max-width: 100%;
      max-height: 70vh;
      border-radius: 14px 14px 0 0;
    }
  }
</style>
