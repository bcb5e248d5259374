<!-- The open files, with buttons to add more or start again. -->
<script lang="ts">
  import { formatFirst } from '../../../core/text/sentence.ts';
  import FileButtons from './FileButtons.svelte';
  import type { FileSelection } from './file-selection.ts';

  interface Props {
    names: readonly string[];
    isExample?: boolean;
    /** Whether more can be added. After a reload the result is still there, but its files are closed. */
    isOpen: boolean;
    onopen: (chosen: FileSelection) => void;
    onclose: () => void;
  }
  const { names, isExample = false, isOpen, onopen, onclose }: Props = $props();
  /** As many as fit on one line. */
  const most = 4;
</script>

<div class="row wrap">
  <p>
    {isExample ? 'An example: ' : ''}{formatFirst(names, most)}
    {#if !isExample && !isOpen}<span>These files are closed now. To add others, open them all again.</span>{/if}
  </p>
  {#if !isExample && isOpen}<FileButtons {onopen} isQuiet />{/if}
  <button type="button" class="quiet" onclick={onclose}>{isExample ? 'Open your own files' : 'Start again'}</button>
</div>

<style>
  div {
    gap: 0 22px;
    border-bottom: 1px solid var(--hair);
    font: 15px/1.4 var(--sans);
  }
  p {
    flex: 1;
    min-width: 200px;
    padding: 8px 0;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  span {
    color: var(--soft);
    font-weight: 400;
  }
  div :global(.quiet) {
    font-size: 15px;
  }
</style>
