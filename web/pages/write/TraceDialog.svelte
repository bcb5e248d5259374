<!-- The debugger for a trace of the reader’s own code. It offers no faults, since the code isn’t here to react to them. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import Debugger from '../../debugger/Debugger.svelte';
  import { Debugging } from '../../debugger/debugging.svelte.ts';
  import { askOnce, createWorker, failureMessage } from '../../worker.ts';
  import type { StageReply, StageRequest } from './stage.worker.ts';

  const { file, onclose }: { file: File; onclose: () => void } = $props();
  const worker = createWorker<StageRequest, StageReply>(
    () => new Worker(new URL('./stage.worker.ts', import.meta.url), { type: 'module' }),
  );
  let opened = $state.raw<StageReply['opened']>();
  let problem = $state('');
  let view = $state<ReturnType<typeof Debugger>>();
  let dialog: HTMLDialogElement;
  const debugging = new Debugging(() => opened);

  onMount(() => {
    dialog.showModal();
    open().catch((error: unknown) => (problem = `${file.name} can’t be opened: ${failureMessage(error)}.`));
    return worker.stop;
  });

  async function open(): Promise<void> {
    ({ opened } = await askOnce(worker, { text: '', file }));
    await tick();
    view?.focus();
  }
</script>

<dialog bind:this={dialog} class="stack" data-debugger aria-label={file.name} {onclose}>
  <form method="dialog" class="row">
    <p role="status">{opened?.verdict ?? (problem || 'Reading …')}</p>
    <button class="quiet">Close</button>
  </form>
  {#if opened}<Debugger bind:this={view} {debugging} />{/if}
</dialog>

<style>
  dialog {
    width: 100%;
    max-width: 1100px;
    height: 100%;
    max-height: none;
    padding: 12px 16px;
    border: 0;
  }
  dialog::backdrop {
    background: var(--ground);
  }
  form {
    gap: 16px;
    padding-bottom: 8px;
  }
  p {
    flex: 1;
    font: 600 15px/1.35 var(--sans);
    overflow-wrap: anywhere;
  }
</style>
