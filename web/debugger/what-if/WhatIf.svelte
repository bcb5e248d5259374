<!-- The “what if” menus: for a pressed box, lane or message, or for all that may happen next. -->
<script lang="ts">
  import type { Lane } from '../../../core/pictures/timeline/timeline.ts';
  import { lastOf } from '../../../core/pictures/stage/why.ts';
  import { processesOf } from '../../../core/pictures/stage/processes.ts';
  import type { StageBox, StageMessage } from '../../../core/pictures/stage/stage.ts';
  import type { TraceIndex } from '../../../core/pictures/debugger/trace-index.ts';
  import { type Flight, flightNamed, flightsBetween } from '../../../core/pictures/debugger/messages.ts';
  import { timersDueAt } from '../../../core/pictures/debugger/timers.ts';
  import type { Decision } from '../../../core/simulator/scenario/decision.ts';
  import { formatDuration } from '../../../core/text/duration.ts';
  import { whoIs } from '../../../core/text/names.ts';
  import { capitalize } from '../../../core/text/sentence.ts';
  import type { Debugging } from '../debugging.svelte.ts';
  import BoxMenu from './BoxMenu.svelte';
  import MessageMenu from './MessageMenu.svelte';
  import NextRows from './NextRows.svelte';
  import NodeMenu from './NodeMenu.svelte';
  import { flightRows, type MenuProps, type PageFaults, timerRows } from './options.ts';
  import Participants from './Participants.svelte';
  import PressMenu from './PressMenu.svelte';

  interface Props {
    debugging: Debugging;
    index: TraceIndex;
    faults: PageFaults;
    /** Asks what caused a record. */
    onwhy: (seq: number) => void;
    /** Moves the focus, since what was pressed may not exist in the new run. */
    ondecided: () => void;
  }
  const { debugging, index, faults, onwhy, ondecided }: Props = $props();

  type Subject =
    | { kind: 'next' }
    /** `label`: what the stage calls it. */
    | { kind: 'message'; flight: Flight; label: string }
    | { kind: 'node'; name: string }
    | { kind: 'box'; title: string; targets: string[]; box: StageBox | undefined };
  let subject = $state.raw<Subject | null>(null);
  let anchor = $state.raw<HTMLElement>();
  let menu = $state<ReturnType<typeof PressMenu>>();
  let lengthMs = $derived(faults.lengthMs);

  const { stage, cursor } = $derived(debugging);
  const nowMs = $derived(cursor.atMs);
  const nameOf = (process: string) => stage.boxes.find(({ id }) => id === process)?.name ?? whoIs(process);
  const common: MenuProps = $derived({ index, faults, nowMs, nameOf, ondecide });
  const targetsIn = (box: StageBox) => processesOf(box).filter((process) => faults.targets.includes(process));

  export const stageActions = {
    boxAction: {
      label: (box: StageBox) => (targetsIn(box).length > 0 ? `${box.name}: add a fault` : undefined),
      press: (box: StageBox, beside: HTMLElement) =>
        open({ kind: 'box', title: box.name, targets: targetsIn(box), box }, beside),
    },
    messageAction: {
      label: 'drop or delay it',
      press({ name = '', label }: StageMessage, beside: HTMLElement): void {
        const flight = flightNamed(index.flights, name);
        if (flight) open({ kind: 'message', flight, label }, beside);
      },
    },
  };
  export const laneAction = {
    /** Whether a lane shows what a single participant does, as opposed to what it stores. */
    fits({ id, spans }: Lane): boolean {
      const isStore = spans.every(({ look }) => ['ground', 'ghost', 'gap', 'none'].includes(look));
      return faults.targets.includes(id) && (index.cast.callers.includes(id) || !isStore);
    },
    press: ({ id, name }: Lane, beside: HTMLElement) =>
      open({ kind: 'box', title: name, targets: [id], box: stage.boxes.find((box) => box.id === id) }, beside),
  };

  export function open(next: Subject, beside = anchor): void {
    cursor.pause();
    [subject, anchor] = [next, beside];
  }
  const onmessage = (flight: Flight) => open({ kind: 'message', flight, label: flight.label });
  const onnode = (name: string) => open({ kind: 'node', name });
  const onflip = (box: string) => ([debugging.view, debugging.flipped] = ['stage', box]);
  const whyItems = (seq: number | null) => (seq === null ? [] : [{ label: 'Why?', press: () => onwhy(seq) }]);

  /** Closes the menu first, since the rest of the page is inert until then. */
  function ondecide(decisions: Decision[]): void {
    menu?.close();
    ondecided();
    faults.apply(decisions);
  }

  function onseek(atMs: number): void {
    menu?.close();
    cursor.seek(atMs);
  }
</script>

{#snippet upcoming(who?: string)}
  {@const inFlight = flightsBetween(index.flights, nowMs, nowMs).filter(
    ({ background, endMs, lost, from, to }) =>
      !background && !lost && (endMs ?? 0) > nowMs && [undefined, from, to].includes(who),
  )}
  {@const timers = timersDueAt(index.timers, nowMs, who)}
  {#if inFlight.length > 0}
    <NextRows title="On their way" rows={flightRows(inFlight, common, onmessage)} limit={8} />
  {:else if who === undefined}
    <p class="label">No message is on its way at this instant.</p>
  {/if}
  {#if timers.length > 0}<NextRows title="Due next" rows={timerRows(timers, common, onseek)} limit={5} />{/if}
{/snippet}

{#key subject}
  {@const shown = subject}
  <!-- A menu reports that it has closed after the next one has opened. -->
  {@const onclose = () => subject === shown && (subject = null)}
  {#if anchor && shown?.kind === 'box'}
    <BoxMenu {...shown} {...common} {anchor} {stage} {lengthMs} {onflip} onmore={onnode} {onclose} />
  {:else if anchor && shown?.kind === 'message'}
    <PressMenu bind:this={menu} {anchor} title={shown.label} items={whyItems(shown.flight.seq)} {onclose}>
      <MessageMenu {...common} flight={shown.flight} />
    </PressMenu>
  {:else if anchor && shown?.kind === 'node'}
    {@const items = whyItems(lastOf(debugging.run!.why, shown.name, nowMs))}
    <PressMenu bind:this={menu} {anchor} title={capitalize(nameOf(shown.name))} {items} {onclose}>
      <NodeMenu {...common} name={shown.name} bind:lengthMs />
      {@render upcoming(shown.name)}
    </PressMenu>
  {:else if anchor && shown}
    <PressMenu bind:this={menu} {anchor} title="What if …" detail="at {formatDuration(nowMs)}" items={[]} {onclose}>
      {@render upcoming()}
      <Participants {...common} {onnode} />
    </PressMenu>
  {/if}
{/key}
