<!-- Moves through a take by hand. -->
<script lang="ts">
  import { transportIcons as icons } from '../../player/transport-icons.ts';
  import type { Playback } from './playback.svelte.ts';

  const { playback }: { playback: Playback | undefined } = $props();
  const isPlaying = $derived(playback?.isPlaying);
</script>

{#snippet button(label: string, icon: string, onclick: () => void)}
  <button type="button" aria-label={label} title={label} {onclick}>
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d={icon} /></svg>
  </button>
{/snippet}

{@render button('Previous step', icons.back, () => playback?.step(-1))}
{@render button(isPlaying ? 'Pause' : 'Play', isPlaying ? icons.pause : icons.play, () => playback?.toggle())}
{@render button('Next step', icons.step, () => playback?.step(1))}

<style>
  button {
    display: flex;
    flex: none;
    border-radius: 8px;
    padding: 12px;
  }
  button:hover {
    background: var(--wash);
  }
  svg {
    width: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.7;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
