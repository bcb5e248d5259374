<!-- What the run assumes where the text is silent. Pressing an assumption writes it into the text, or offers its alternative. -->
<script lang="ts">
  import type { Assumption } from '../../../../core/authoring/language/assumptions.ts';
  import type { TextChoice } from '../../../../core/authoring/language/edit/index.ts';

  interface Props {
    assumptions: readonly Assumption[];
    /** They belong to an earlier text, which a press would bring back. */
    isStale: boolean;
    onput: (text: string) => void;
    /** The label of the list that is open. */
    opened: string | undefined;
    onoffer: (label: string, choice: TextChoice, button: HTMLElement) => void;
  }
  const { assumptions, isStale, onput, opened, onoffer }: Props = $props();

  /** On a phone, all of them would push the figure off the screen. The most decisive come first. */
  const phoneCount = 3;
  const canFold = $derived(matchMedia('(max-width: 600px)').matches && assumptions.length > phoneCount + 1);
  let isOpen = $state(false);
</script>

{#if assumptions.length > 0}
  <div class="wrap muted" role="group" aria-label="Assumed">
    <b>Assumed</b>
    {#each canFold && !isOpen ? assumptions.slice(0, phoneCount) : assumptions as { says, text, alternative } (says)}
      {#if alternative}
        {@const label = `Instead of “${says}”`}
        {@const choice = {
          label: alternative.says,
          group: 'Change to',
          text: alternative.text,
          caret: alternative.text.length,
        }}
        <button
          type="button"
          class="link"
          aria-haspopup="listbox"
          aria-expanded={opened === label}
          disabled={isStale}
          onmousedown={(event) => event.preventDefault()}
          onclick={({ currentTarget }) => onoffer(label, choice, currentTarget)}
        >
          {says}
        </button>
      {:else if text === undefined}
        <span>{says}</span>
      {:else}
        <button
          type="button"
          class="link"
          title="Write it into the scenario"
          disabled={isStale}
          onclick={() => onput(text)}
        >
          {says}
        </button>
      {/if}
    {/each}
    {#if canFold}<button type="button" class="link" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
        {isOpen ? 'fewer' : `${assumptions.length - phoneCount} more`}
      </button>{/if}
  </div>
{/if}

<style>
  div {
    gap: 0 16px;
    padding-top: 6px;
    font-size: 14px;
  }
  div > * {
    align-content: center;
    min-height: 28px;
    text-align: left;
  }
  b {
    font-weight: 600;
  }
  button:enabled:hover {
    color: var(--ink);
  }
  @media (pointer: coarse) {
    button {
      min-height: 40px;
    }
  }
</style>
