<!-- A dialog with every state and transition of a machine. -->
<script lang="ts">
  import type { Chart } from '../../core/pictures/statechart/chart.ts';
  import { describeDiagram } from '../../core/pictures/statechart/diagram.ts';
  import { drawDiagram } from '../../core/pictures/statechart/static/draw-diagram.ts';
  import { machineTitle } from '../../core/pictures/statechart/words.ts';
  import ChartView from './ChartView.svelte';

  interface Props {
    chart: Chart;
    /** The states to mark, as a trace spells them. */
    active: readonly string[];
    /** Who is in them. */
    name: string;
    onclose: () => void;
  }

  const { chart, active, name, onclose }: Props = $props();
  const drawing = $derived(drawDiagram(chart.whole, active));
  let dialog = $state<HTMLDialogElement>();

  $effect(() => dialog?.showModal());
</script>

<dialog
  aria-label="Whole machine"
  closedby="any"
  bind:this={dialog}
  {onclose}
  onkeydown={(event) => event.stopPropagation()}
>
  <header>
    <div>
      <h2>The whole {machineTitle(chart)} machine</h2>
      <p>Thick outline: {name}, now. ● marks where a machine or a group of states starts.</p>
    </div>
    <button type="button" onclick={() => dialog?.close()}>Close</button>
  </header>
  <ChartView
    draw={() => drawing}
    title="All states and transitions"
    description={describeDiagram(chart.whole.diagram)}
  />
</dialog>

<style>
  dialog {
    max-width: calc(100vw - 16px);
    max-height: calc(100dvh - 16px);
    padding: 12px;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--ground);
    font: 14px/1.3 var(--sans);
  }
  dialog[open] {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  /* Here the chart gives its size to the room, not the room to the chart. */
  dialog[open] > :global([role='group']) {
    flex-basis: auto;
  }
  dialog::backdrop {
    background: rgb(0 0 0 / 0.4);
  }
  header {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: 16px;
  }
  h2 {
    font-size: 17px;
  }
  p {
    color: var(--soft);
  }
  button {
    flex: none;
  }
</style>
