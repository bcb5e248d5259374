<!-- What the reader can do to one participant. A single offer is shown directly, and several go in a menu. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Offer } from '../../../lessons/kit/story/story.ts';

  interface Props {
    name: string;
    offers: readonly Offer[];
    taken: readonly Offer[];
    /** Nothing else in the figure can be pressed. */
    isOnly: boolean;
    onpress: (offer: Offer) => void;
  }
  const { name, offers, taken, isOnly, onpress }: Props = $props();
  // Limitation: a lane has only its name as a label, so the form for mid-sentence is guessed from it.
  const inSentence = $derived(name.replace(/^The /, 'the '));
  let isOpen = $state(false);
  let container: HTMLElement;

  async function setOpen(open: boolean): Promise<void> {
    isOpen = open;
    await tick();
    container.querySelector('button')?.focus();
  }

  async function press(offer: Offer): Promise<void> {
    if (isOpen) await setOpen(false);
    onpress(offer);
  }

  function leave({ target }: Event): void {
    if (!container.contains(target as Node)) isOpen = false;
  }
</script>

<svelte:window
  onpointerdown={leave}
  onfocusin={leave}
  onkeydown={({ key }) => {
    if (key === 'Escape' && isOpen) void setOpen(false);
  }}
/>

<div role="group" aria-label={name} class:open={isOpen} bind:this={container}>
  {#if isOpen || offers.length === 1}
    {#each offers as offer (offer.words)}
      <button
        type="button"
        class="chip"
        class:only={isOnly}
        aria-pressed={taken.includes(offer)}
        onclick={() => press(offer)}>{offer.words}</button
      >
    {/each}
  {:else}
    <button type="button" class="chip" onclick={() => setOpen(true)}>Change {inSentence}</button>
  {/if}
</div>

<style>
  div {
    display: grid;
    gap: 6px;
  }
  .open {
    z-index: 1;
    border-radius: 14px;
    padding: 6px;
    background: var(--panel);
    box-shadow: 0 0 0 1px var(--line);
  }
  button {
    background: var(--ground);
    white-space: nowrap;
    pointer-events: auto;
  }
  /* The whole lane can be pressed. */
  div:not(.open) button::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  button.only {
    background: var(--ink);
    color: var(--ground);
  }
  @media (max-width: 700px) {
    .open {
      display: flex;
    }
    .open button {
      padding-inline: 10px;
      font-size: 14px;
    }
    div:not(.open) button:not(.only) {
      padding-block: 6px;
      font-size: 13.5px;
    }
  }
</style>
