<!-- One machine of the selected participant: its states as boxes, and its possible transitions as rows. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { byName, nameOf } from '../../../core/text/names.ts';
  import { machineOf, participantOf } from '../../../core/trace/participant-of.ts';
  import { chartAt, eventWord, leavesOf, type Chart, type RowNow } from '../../../core/frame/views/statechart.ts';
  import { lifeAt, nextInto } from '../../../core/frame/views/statechart-life.ts';
  import type { ViewProps } from '../view-props.ts';
  import Boxes from './Boxes.svelte';
  import { mainActor, toPlainEnglish } from './machine-display.ts';
  import Rows from './Rows.svelte';
  import { charts } from 'zootrope:statecharts';

  const { index, machines, nowMs, selected, lit, onselect, onseek }: ViewProps = $props();

  const actors = $derived([...index.lives.byActor.keys()]);
  const participants = $derived([...new Set(actors.map(participantOf))].sort(byName));
  const main = $derived(mainActor(index.lives, index.header.lesson));
  let chosenName = $state('');
  const who = $derived(
    [selected, chosenName, participantOf(main)].find((name) => name && participants.includes(name)) ??
      participants[0] ??
      '',
  );
  const own = $derived(actors.filter((actor) => participantOf(actor) === who));
  /** The same kind of machine stays selected when the participant changes. */
  let chosenMachine = $state('');
  const actor = $derived(own.find((item) => machineOf(item) === (chosenMachine || machineOf(main))) ?? own[0] ?? '');

  const chartId = $derived(machines[actor] ?? machineOf(actor));
  let chart = $state.raw<Chart | null>(null);
  $effect(() => {
    let current = true;
    const load = charts[chartId];
    if (!load) chart = null;
    else void load().then((loaded) => current && (chart = loaded.default));
    return () => (current = false);
  });

  let width = $state(0);
  const small = $derived(width < 652);
  /** A finger needs more room than a mouse. */
  const finger = new MediaQuery('(pointer: coarse)');
  let row = $state.raw<RowNow | null>(null);
  const life = $derived(lifeAt(index.lives, actor, nowMs));
  const now = $derived(chart?.id === chartId ? chartAt(chart, life) : null);
  const layout = $derived(
    chart && (width >= 800 ? chart.layouts.wide : width >= 640 ? chart.layouts.middle : chart.layouts.narrow),
  );
  const next = $derived(row && now?.rows.some((item) => item.row === row?.row) ? row.row.enters : []);
  const where = $derived(leavesOf(life.state).join(' and ') || 'not started');
  const before = $derived(leavesOf(life.before).join(' and '));

  function selectParticipant(name: string): void {
    chosenName = name;
    onselect(name);
  }
  function follow({ row }: RowNow): void {
    const atMs = nextInto(index.lives, actor, nowMs, row.enters);
    if (atMs !== null) onseek(atMs);
  }
</script>

<div class="machine" bind:clientWidth={width}>
  {#if chart && now && layout}
    <Boxes
      {chart}
      {layout}
      {now}
      {next}
      label="Statechart of the {chartId} of {nameOf(who)}: now {where}{before ? `, before that ${before}` : ''}"
    />
  {:else if !charts[chartId]}
    <p class="label">This machine's definition is not available. Its state: {where}.</p>
  {/if}
  <div class="side">
    <div class="choice row wrap">
      <select aria-label="Whose machine" value={who} onchange={(event) => selectParticipant(event.currentTarget.value)}>
        {#each participants as name (name)}<option value={name}>{nameOf(name)}</option>{/each}
      </select>
      <div class="wrap" role="group" aria-label="Which of its machines">
        {#each own.length > 1 ? own : [] as item (item)}
          <button
            type="button"
            class="plain"
            aria-pressed={item === actor}
            onclick={() => (chosenMachine = machineOf(item))}>{toPlainEnglish(machineOf(item))}</button
          >
        {/each}
      </div>
    </div>
    {#if eventWord(life.event)}<p class="label heard" class:lit={lit.has(life.seq)}>
        Last event: {toPlainEnglish(eventWord(life.event))}
      </p>{/if}
    {#if now}<Rows
        {now}
        {nowMs}
        room={small ? Infinity : 222}
        least={small || finger.current ? 40 : 30}
        onpreview={(item: RowNow | null) => (row = item)}
        onfollow={follow}
      />{/if}
  </div>
</div>

<style>
  .machine {
    display: flex;
    gap: 28px;
    min-height: inherit;
    font-family: var(--sans);
  }
  .side {
    flex: 1;
    min-width: 0;
  }
  .choice {
    gap: 4px 8px;
  }
  select {
    max-width: 130px;
    padding: 0 6px;
  }
  [role='group'] button {
    padding: 0 7px;
    font-size: 13px;
    white-space: nowrap;
    color: var(--soft);
  }
  [aria-pressed='true'] {
    color: var(--ink);
    font-weight: 600;
    text-decoration: underline;
    text-decoration-thickness: 2px;
    text-underline-offset: 6px;
  }
  .heard {
    padding: 4px 6px;
  }
  .heard.lit {
    color: var(--ink);
    font-weight: 600;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  @media (max-width: 651px) {
    .machine {
      flex-direction: column-reverse;
      justify-content: flex-end;
      gap: 12px;
    }
  }
</style>
