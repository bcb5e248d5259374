<!--
  Messages between lanes. Most are batched into a few paths; highlighted, selected and hovered ones are drawn singly.
-->
<script lang="ts">
  import type { Flight } from '../../../core/frame/views/messages.ts';
  import { lineAt, batchLines, type MessageLine, type PlotGeometry } from './geometry.ts';

  interface Props {
    flights: readonly Flight[];
    geometry: PlotGeometry;
    laneOf: (participant: string) => number;
    /** Messages to and from this participant are drawn as calls. */
    service: string | null;
    selected: string | null;
    lit: ReadonlySet<number>;
    pointer: { x: number; y: number } | null;
  }
  const { flights, geometry, laneOf, service, selected, lit, pointer }: Props = $props();
  const { x } = $derived(geometry);
  /** Messages narrower than this, in pixels, get no end marker. */
  const shortest = 5;

  const lines = $derived(
    flights.map((flight): MessageLine => {
      const { from, to, sentMs, endMs, refusal } = flight;
      const called = from === service || to === service;
      return {
        flight,
        tone: refusal ? 'no' : called ? 'call' : 'talk',
        start: { x: x(sentMs), y: laneOf(from) },
        end: { x: x(endMs ?? sentMs), y: laneOf(to) },
        short: x(endMs ?? sentMs) - x(sentMs) < shortest,
      };
    }),
  );
  const isChosen = ({ flight: { seq, from, to } }: MessageLine) => lit.has(seq) || from === selected || to === selected;
  const plain = $derived(batchLines(lines.filter((line) => !isChosen(line))));
  const chosen = $derived(lines.filter(isChosen));
  /** The message under the pointer. */
  const hovered = $derived(pointer && lineAt(lines, pointer));
</script>

{#each plain as { key, tone, short, lost, lines, filled, hollow } (key)}
  <g class={tone} class:short class:aside={lit.size > 0}>
    <path d={lines} class="message" class:lost />
    {#if filled}<path d={filled} class="filled" />{/if}
    {#if hollow}<path d={hollow} class="hollow" />{/if}
  </g>
{/each}
{#each chosen as { flight: { seq, endMs, lost, kind }, tone, start, end, short } (seq)}
  <g class={tone} class:mine={!lit.has(seq)} class:lit={lit.has(seq)} class:short>
    <path d="M{start.x} {start.y}L{end.x} {end.y}" class="message" class:lost />
    {#if endMs !== null && !lost && !short}
      <circle cx={end.x} cy={end.y} r="3" class={kind === 'request' ? 'filled' : 'hollow'} />
    {/if}
  </g>
{/each}
{#if hovered}
  {@const { start, end } = hovered}
  <g class="mine {hovered.tone}">
    <path d="M{start.x} {start.y}L{end.x} {end.y}" class="message" />
    <path d="M{start.x} {start.y}L{end.x} {end.y}" class="hit" data-message={hovered.flight.seq} />
  </g>
{/if}

<style>
  .call {
    --tone: var(--calls);
  }
  .talk {
    --tone: var(--soft);
  }
  .no {
    --tone: var(--violated);
  }
  .message {
    stroke: var(--tone);
    stroke-width: 1.2;
    fill: none;
    opacity: 0.75;
  }
  .short .message {
    opacity: 0.4;
  }
  .mine .message {
    stroke-width: 2;
    opacity: 1;
  }
  .lit {
    --tone: var(--ink);
  }
  .lit .message {
    stroke-width: 2.25;
    opacity: 1;
  }
  .aside {
    opacity: 0.3;
  }
  .hit {
    stroke: transparent;
    stroke-width: 12;
    pointer-events: stroke;
    cursor: pointer;
  }
  .message.lost {
    stroke-dasharray: 3 3;
  }
  .filled {
    fill: var(--tone);
  }
  .hollow {
    fill: var(--ground);
    stroke: var(--tone);
    stroke-width: 1.5;
  }
</style>
