<!-- Opens a file that is dropped anywhere on the page as a trace. Dragged text is left alone. -->
<script lang="ts">
  let isOver = $state(false);

  function drag(event: DragEvent): void {
    isOver = event.dataTransfer?.types.includes('Files') ?? false;
    if (isOver) event.preventDefault();
  }

  function drop(event: DragEvent): void {
    isOver = false;
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    // An editor would insert the file's text.
    event.stopPropagation();
    void import('./hand-over.ts').then(({ handOver }) => handOver(file));
  }
</script>

<svelte:window
  ondragover={drag}
  ondragleave={({ relatedTarget }: DragEvent) => relatedTarget === null && (isOver = false)}
  ondropcapture={drop}
/>

{#if isOver}<p>Drop a trace to step through it</p>{/if}

<style>
  p {
    position: fixed;
    z-index: 10;
    inset: 8px;
    display: grid;
    place-content: center;
    border: 2px dashed var(--calls);
    border-radius: 12px;
    background: var(--ground);
    font: 600 20px var(--sans);
    opacity: 0.94;
    pointer-events: none;
  }
</style>
