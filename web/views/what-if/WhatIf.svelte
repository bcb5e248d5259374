<!-- The “what if” menus: for a pressed box, lane or message, or for all that may happen next. Reports the chosen decisions. -->
<script lang="ts">
  import type { Lane } from '../../../core/frame/figure/figure.ts';
  import { lastOf } from '../../../core/frame/narration/why.ts';
  import type { StageBox, StageMessage } from '../../../core/frame/stage/stage.ts';
  import { type Flight, flightNamed, flightsBetween } from '../../../core/frame/views/messages.ts';
  import { timersDueAt } from '../../../core/frame/views/timers.ts';
  import type { Decision } from '../../../core/scenario/decision.ts';
  import { formatDuration } from '../../../core/text/duration.ts';
  import { whoIs } from '../../../core/text/names.ts';
  import { capitalize } from '../../../core/text/sentence.ts';
  import type { RunAddress } from '../../address/address.ts';
  import { fork, justAfter } from '../../branches/decisions.ts';
  import type { RunResult } from '../../run/job.ts';
  import type { Stepper } from '../../stage/stepper.svelte.ts';
  import AnythingNext from './AnythingNext.svelte';
  import BoxMenu from './BoxMenu.svelte';
  import MessageMenu from './MessageMenu.svelte';
  import NextRows from './NextRows.svelte';
  import NodeMenu from './NodeMenu.svelte';
  import { everyoneFor, targetsIn, timerRows, usualLengthMs } from './options.ts';
  import PressMenu from './PressMenu.svelte';

  interface Props {
    run: RunAddress;
    found: RunResult;
    cursor: Stepper;
    onbranch: (decisions: Decision[]) => void;
    /** Asks what caused a record. */
    onwhy: (seq: number) => void;
    /** Shows the state machine of a box. */
    onflip: (box: string) => void;
  }
  const { run, found, cursor, onbranch, onwhy, onflip }: Props = $props();

  type Subject =
    | { kind: 'next' }
    /** `label`: what the stage calls it. */
    | { kind: 'message'; flight: Flight; label: string }
    | { kind: 'node'; name: string }
    | { kind: 'box'; title: string; targets: string[]; box: StageBox | undefined };
  let subject = $state.raw<Subject | null>(null);
  let anchor = $state.raw<HTMLElement>();

  const { index, stage } = $derived(found);
  const { flights } = $derived(index);
  const nowMs = $derived(cursor.atMs);
  let lengthMs = $derived(usualLengthMs(run.knobs, index.endMs));
  const inFlight = $derived(
    flightsBetween(flights, nowMs, nowMs).filter(
      ({ background, endMs, lost }) => !background && !lost && (endMs ?? 0) > nowMs,
    ),
  );

  export function open(beside: HTMLElement): void {
    openMenu({ kind: 'next' }, beside);
  }
  export function openBox(box: StageBox, beside: HTMLElement): void {
    openMenu({ kind: 'box', title: box.name, targets: targetsIn(box, run.variant.cast), box }, beside);
  }
  export function openLane({ id, name }: Lane, beside: HTMLElement): void {
    openMenu({ kind: 'box', title: name, targets: [id], box: stage.boxes.find((box) => box.id === id) }, beside);
  }
  export function openMessage({ name = '', label }: StageMessage, beside: HTMLElement): void {
    const flight = flightNamed(flights, name);
    if (flight) openMenu({ kind: 'message', flight, label }, beside);
  }

  function openMenu(next: Subject, beside: HTMLElement): void {
    cursor.pause();
    [subject, anchor] = [next, beside];
  }
  function onmessage(seq: number): void {
    const flight = flightNamed(flights, seq)!;
    subject = { kind: 'message', flight, label: flight.label };
  }
  const onnode = (name: string) => (subject = { kind: 'node', name });
  const decide = ([first, ...rest]: Decision[]) => onbranch([...fork(run.decisions, first!, flights), ...rest]);

  let menu = $state<ReturnType<typeof PressMenu>>();
  /** The rest of the page is inert until the menu has closed. */
  const closing =
    <T,>(act: (value: T) => void) =>
    (value: T) => {
      menu?.close();
      act(value);
    };
  const whyItems = (seq: number | null) => (seq === null ? [] : [{ label: 'Why?', press: () => onwhy(seq) }]);
</script>

{#key subject}
  {@const shown = subject}
  <!-- A menu reports that it has closed after the next one has opened. -->
  {@const onclose = () => subject === shown && (subject = null)}
  {#if anchor && shown?.kind === 'box'}
    <BoxMenu
      {...shown}
      {anchor}
      {stage}
      {index}
      {nowMs}
      {lengthMs}
      ondecide={decide}
      {onflip}
      onmore={onnode}
      {onclose}
    />
  {:else if anchor && shown?.kind === 'message'}
    {@const { flight, label } = shown}
    <PressMenu bind:this={menu} {anchor} title={label} items={whyItems(flight.seq)} {onclose}>
      <MessageMenu {flight} {flights} {nowMs} ondecide={closing((decision: Decision) => decide([decision]))} />
    </PressMenu>
  {:else if anchor && shown?.kind === 'node'}
    {@const { name } = shown}
    {@const timers = timersDueAt(index.timers, nowMs, name)}
    {@const items = whyItems(lastOf(found.why, name, nowMs))}
    <PressMenu bind:this={menu} {anchor} title={capitalize(whoIs(name))} {items} {onclose}>
      <NodeMenu
        {name}
        peers={everyoneFor(index, name)}
        {nowMs}
        lesson={run.lesson}
        knobs={run.knobs}
        fromMs={justAfter(nowMs)}
        inFlight={inFlight.filter(({ from, to }) => from === name || to === name)}
        bind:lengthMs
        ondecide={closing(decide)}
        {onmessage}
      />
      {#if timers.length > 0}
        <NextRows title="Due next" rows={timerRows(timers, nowMs, closing(cursor.seek))} limit={5} />
      {/if}
    </PressMenu>
  {:else if anchor && shown}
    <PressMenu bind:this={menu} {anchor} title="What if …" detail="at {formatDuration(nowMs)}" items={[]} {onclose}>
      <AnythingNext
        {inFlight}
        timers={timersDueAt(index.timers, nowMs)}
        cast={index.cast}
        {nowMs}
        {onmessage}
        {onnode}
        onseek={closing(cursor.seek)}
      />
    </PressMenu>
  {/if}
{/key}
