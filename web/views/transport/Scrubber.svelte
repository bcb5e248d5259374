<!-- A slider over the run, with a mark at each decisive moment. -->
<script lang="ts">
  import { formatClock } from '../../../core/text/duration.ts';
  import type { Moment } from '../../../core/frame/narration/moments.ts';
  import type { Player } from '../../play/player.svelte.ts';

  const { player, moments }: { player: Player; moments: readonly Moment[] } = $props();

  const endMs = $derived(Math.max(1, player.endMs));
  const part = (atMs: number) => `${(100 * atMs) / endMs}%`;
  const spoken = $derived(`${formatClock(player.atMs)}${player.moment ? `: ${player.moment.caption}` : ''}`);
  const decisive = $derived(moments.filter((moment) => moment.decisive));

  /** A press within this fraction of the bar from a decisive moment snaps to it. */
  const snap = 0.008;
  /** True until the pointer moves: Firefox fires two input events for one press. */
  let isPressed = false;
  function seek(input: HTMLInputElement): void {
    const away = ({ atMs }: Moment) => Math.abs(atMs - input.valueAsNumber);
    const [nearest] = decisive.toSorted((a, b) => away(a) - away(b));
    const snaps = isPressed && nearest !== undefined && away(nearest) < snap * endMs;
    if (snaps) input.valueAsNumber = nearest.atMs;
    player.halt(input.valueAsNumber);
  }
  /** These keys step by moments, through the page's own handler. */
  function leaveKeysToPage(event: KeyboardEvent): void {
    if (['ArrowLeft', 'ArrowRight', 'Home', 'End'].includes(event.key)) event.preventDefault();
  }
</script>

<div class="scrubber" style:--at={part(player.atMs)}>
  <input
    type="range"
    class="invisible"
    aria-label="Time"
    aria-valuetext={spoken}
    min="0"
    max={endMs}
    step="any"
    value={player.atMs}
    onkeydown={leaveKeysToPage}
    onpointerdown={() => (isPressed = true)}
    onpointermove={() => (isPressed = false)}
    oninput={(event) => seek(event.currentTarget)}
  />
  <span class="track"></span>
  {#each decisive as { atMs } (atMs)}
    <span class="stop" class:past={atMs <= player.atMs} style:left={part(atMs)}></span>
  {/each}
  <span class="thumb"></span>
</div>

<style>
  .scrubber {
    position: relative;
    flex: 1;
    min-width: 120px;
    height: 44px;
  }
  /* Half a thumb wider at both ends, so that a press lands where the bar shows it. */
  input {
    inset: 0 -8px;
    width: calc(100% + 16px);
    height: 100%;
  }
  /* Firefox's default is wider. */
  input::-moz-range-thumb {
    width: 16px;
    height: 16px;
    border: 0;
  }
  span {
    position: absolute;
    pointer-events: none;
  }
  .track {
    inset: 20px 0 auto;
    height: 4px;
    border-radius: 2px;
    background: linear-gradient(to right, var(--ink) var(--at), var(--line) var(--at));
  }
  .stop {
    top: 17.5px;
    width: 9px;
    height: 9px;
    margin-left: -4.5px;
    border: 1.5px solid var(--soft);
    border-radius: 50%;
    background: var(--ground);
  }
  .stop.past {
    background: var(--ink);
    border-color: var(--ink);
  }
  .thumb {
    top: 14px;
    left: var(--at);
    width: 16px;
    height: 16px;
    margin-left: -8px;
    border: 3px solid var(--ink);
    border-radius: 50%;
    background: var(--ground);
  }
  .scrubber:has(:focus-visible) .thumb {
    outline: 2px solid var(--calls);
    outline-offset: 2px;
  }
  @media (max-width: 619px) {
    .scrubber {
      order: -1;
      flex-basis: calc(100% - 96px);
    }
  }
</style>
