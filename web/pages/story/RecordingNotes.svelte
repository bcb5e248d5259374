<!-- The verdict on a recording, what it can't show, and the command that makes one. -->
<script lang="ts">
  import { escaped } from '../../../core/text/escaped.ts';
  import Verdict from '../../player/Verdict.svelte';
  import CopyButton from './CopyButton.svelte';
  import type { Recordings } from './end-players.svelte.ts';

  interface Props {
    recordings: Recordings;
    /** The verdict waits for the run's end, and a phone needs the room for the timeline. */
    isUnderWay: boolean;
  }
  const { recordings, isUnderWay }: Props = $props();
  const { player, loaded, command } = $derived(recordings);
  const verdict = $derived(player?.status.verdict);
  /** Svelte would trim a literal one at the end of a block. */
  const space = ' ';
</script>

<div role="status">
  {#if verdict && loaded && !isUnderWay}
    <Verdict
      html={verdict.html}
      mark={verdict.mark === 'harm' ? 'harm' : 'done'}
      note="<b>Simulated:</b> {escaped(loaded.says.simulated)}"
    />
  {/if}
</div>
<p class:spared={isUnderWay}>
  This is only what the clients saw, so it can’t show when a session expired. Real races can go either way.
</p>
<div class="command" class:spared={isUnderWay}>
  <p>Record your own, in a Zootrope checkout:</p>
  <code>
    {#each command.split(/ (?=--)|(?<=run) /) as words (words)}<span>{words}</span>{space}{/each}
  </code>
  {#key command}<CopyButton text={command} />{/key}
</div>

<style>
  p {
    color: var(--soft);
    font-size: max(13px, 0.92em);
  }
  .command {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 2px 6px;
    margin-top: auto;
    border-radius: 10px;
    padding: calc(var(--gap) * 0.7) calc(var(--gap) + 2px);
    background: var(--wash);
  }
  .command p {
    grid-column: 1 / -1;
  }
  span {
    display: inline-block;
  }
  @media (max-width: 900px) {
    .spared {
      display: none;
    }
  }
</style>
