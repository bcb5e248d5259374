<!-- The story's reply to the reader's last try. -->
<script lang="ts">
  import Prose from './Prose.svelte';

  interface Props {
    html: string;
    isHarmed: boolean;
    /** No harm was done, but it could have been. */
    isAmiss?: boolean;
  }
  const { html, isHarmed, isAmiss = false }: Props = $props();
</script>

<p role="status" class:amiss={isAmiss} class:harm={isHarmed} class:empty={html === ''}><Prose {html} /></p>

<style>
  p {
    --mark: var(--holds);
    --mark-ink: var(--holds-ink);
    margin-top: 18px;
    border-left: 3px solid var(--mark);
    padding: 2px 0 2px 14px;
    /* Three lines high, so that nothing moves during a drag. */
    min-height: 74px;
    font: 16px/1.45 var(--sans);
  }
  .amiss {
    --mark: var(--waits);
    --mark-ink: var(--waits-ink);
  }
  .harm {
    --mark: var(--violated);
    --mark-ink: var(--violated-ink);
  }
  .empty {
    border-color: transparent;
  }
  p :global(strong) {
    display: block;
    color: var(--mark-ink);
  }
</style>
