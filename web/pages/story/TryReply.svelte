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
  const mark = $derived(isHarmed ? 'backs-off' : isAmiss ? 'waits' : 'holds');
</script>

<p role="status" class="reply" data-mark={mark} class:empty={html === ''}><Prose {html} /></p>

<style>
  p {
    margin-top: 18px;
    padding: 2px 0 2px 14px;
    /* Three lines high, so that nothing moves during a drag. */
    min-height: 74px;
    font: 16px/1.45 var(--sans);
  }
  .empty {
    border-color: transparent;
  }
</style>
