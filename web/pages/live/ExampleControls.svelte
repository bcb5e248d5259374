<!-- The buttons with which a reader breaks the example of `zootrope watch --example`. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { ExampleControls } from '../../../core/text/example-controls.ts';

  const { onpress }: { onpress: () => void } = $props();

  let controls = $state.raw<ExampleControls>();

  async function ask(path: string, method: 'GET' | 'POST'): Promise<void> {
    try {
      controls = (await (await fetch(path, { method })).json()) as ExampleControls;
    } catch {
      controls = { hint: 'The example has ended. To start it again, run “npx zootrope watch --example”.', buttons: [] };
    }
  }

  function press(id: string): void {
    onpress();
    void ask(`/watch/example/${id}`, 'POST');
  }

  onMount(() => void ask('/watch/example', 'GET'));
</script>

<section class="no-print" aria-label="Break the example">
  <div class="buttons">
    <!-- Keyed by place, so that a button keeps the focus when it turns into its opposite. -->
    {#each controls?.buttons ?? [] as { id, label }, place (place)}
      <button type="button" class={{ strong: place === 0 }} onclick={() => press(id)}>{label}</button>
    {/each}
  </div>
  <p role="status">{controls?.hint}</p>
</section>

<style>
  section {
    display: grid;
    gap: 8px;
    margin-top: 12px;
  }
  /* A button's label changes, and its neighbour mustn't move. */
  .buttons {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    min-height: 40px;
  }
  button {
    min-width: 0;
    padding-inline: 4px;
  }
  p {
    min-height: 3lh;
    margin: 0;
    color: var(--soft);
    font: 15px/1.35 var(--sans);
  }
</style>
