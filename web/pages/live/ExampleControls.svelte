<!-- The buttons with which a reader breaks the example of `zootrope watch --example`. -->
<script lang="ts">
  import type { ExampleControls } from '../../../core/text/example-controls.ts';

  interface Props {
    /** It is replaced whenever the page has heard from `watch`. */
    status: object;
    onpress: () => void;
  }
  const { status, onpress }: Props = $props();

  let controls = $state.raw<ExampleControls>();
  let asked = 0;
  let isPressing = false;

  async function ask(path: string, method: 'GET' | 'POST'): Promise<void> {
    const own = ++asked;
    try {
      const answer = (await (await fetch(path, { method })).json()) as ExampleControls;
      // The answer to an earlier request may arrive after that to a press.
      if (own === asked) controls = answer;
    } catch {
      controls = { hint: 'The example has ended. To start it again, run “npx zootrope watch --example”.', buttons: [] };
    }
  }

  /** A press turns its button into the opposite, which the second click of a double click must not press. */
  async function press(id: string, { detail: clicks }: MouseEvent): Promise<void> {
    if (isPressing || clicks > 1) return;
    isPressing = true;
    onpress();
    await ask(`/watch/example/${id}`, 'POST');
    isPressing = false;
  }

  // Another tab may have pressed a button.
  $effect(() => {
    if (status && !isPressing) void ask('/watch/example', 'GET');
  });
</script>

<section class="no-print" aria-label="Break the example">
  <div class="buttons">
    <!-- Keyed by place, so that a button keeps the focus when it turns into its opposite. -->
    {#each controls?.buttons ?? [] as { id, label }, place (place)}
      <button type="button" class={{ strong: place === 0 }} onclick={(event) => press(id, event)}>{label}</button>
    {/each}
  </div>
  <p role="status">{controls?.hint}</p>
</section>

<style>
  section {
    display: grid;
    gap: 8px;
  }
  /* A button's label changes, and its neighbour mustn't move. */
  .buttons {
    display: grid;
    grid-auto-columns: 1fr;
    grid-auto-flow: column;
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
