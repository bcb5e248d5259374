<!-- Two buttons, because browsers have separate dialogs for folders and for files. -->
<script lang="ts">
  import { chosenIn, type FileSelection } from './file-selection.ts';

  interface Props {
    onopen: (chosen: FileSelection) => void;
    /** Styles them as secondary actions. */
    isQuiet?: boolean;
  }
  const { onopen, isQuiet = false }: Props = $props();
  let [folder, files] = $state<(HTMLInputElement | undefined)[]>([]);

  function take(event: Event): void {
    const input = event.currentTarget as HTMLInputElement;
    if (input.files && input.files.length > 0) onopen(chosenIn(input.files));
    // Lets the same files be chosen again.
    input.value = '';
  }
</script>

<button type="button" class={isQuiet ? 'quiet' : 'strong'} onclick={() => folder?.click()}>
  {isQuiet ? 'Add a folder' : 'Choose a folder'}
</button>
<button type="button" class="quiet" onclick={() => files?.click()}>{isQuiet ? 'Add files' : 'Choose files'}</button>
<input type="file" webkitdirectory hidden bind:this={folder} onchange={take} />
<input type="file" multiple hidden bind:this={files} onchange={take} />
