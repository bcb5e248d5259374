<!-- What to do next, a prediction, or the reply to what the reader has done. -->
<script lang="ts">
  import { formatDuration } from '../../core/text/duration.ts';
  import Prose from './Prose.svelte';
  import type { Player } from './player.svelte.ts';

  const { player }: { player: Player } = $props();
  const { goals, ask } = $derived(player.beat);
  const { met, reply } = $derived(player.progress);
  const answer = $derived(ask?.answers[player.answer ?? -1]);
  /** The picture has moved on from the numbers in the reply. */
  const isPast = $derived(reply && player.frame!.play.setup.holdsAtReply && player.frame!.atMs > reply.atMs);
  let box = $state<HTMLElement>();

  /** The pressed button is about to go, and the focus would go with it. */
  const keepingFocus = (action: () => void) => () => {
    box!.focus({ preventScroll: true });
    action();
  };
</script>

{#if goals.length > 0}
  <div class={['goal', reply?.tone]} tabindex="-1" bind:this={box}>
    <div class="lines" role="status">
      {#if reply}
        <p>
          {#if isPast}<small>At {formatDuration(reply.atMs)}:</small>{/if}
          <Prose html={reply.html} />
        </p>
        {#if answer && !reply.isMiss}
          <p class="predicted">
            <b>You said “{answer.text}”{answer.isRight ? ' ✓' : '.'}</b>
            <Prose html={answer.html} />
          </p>
        {/if}
      {:else if player.isAsking}
        <p><b><Prose html={ask!.html} /></b></p>
      {:else}
        {#if met > 0}<p class="task met" aria-hidden="true"><Prose html={goals[met - 1]!.html} /></p>{/if}
        {#key met}<p class="task"><Prose html={goals[met]!.html} /></p>{/key}
      {/if}
    </div>
    {#if player.isAsking}
      <div class="answers">
        {#each ask!.answers as { text }, at (at)}
          <button type="button" onclick={keepingFocus(() => player.predict(at))}>{text}</button>
        {/each}
      </div>
    {:else if reply?.isMiss}
      <button type="button" class="help" onclick={keepingFocus(() => player.restart())}>Try again</button>
    {:else if !reply}
      <button type="button" class="help" data-show-me onclick={() => player.showMe()}>
        {player.status.isShowing && player.clock === 'running' ? 'Skip' : 'Show me'}
      </button>
    {/if}
  </div>
{/if}

<style>
  .goal {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 8px;
    box-sizing: border-box;
    min-height: var(--goal-height, 56px);
    border-left: 3px solid var(--tone, var(--ink));
    border-radius: 3px 8px 8px 3px;
    padding: 0.45em 0.8em;
    outline: 0;
    background: color-mix(in srgb, var(--tone, var(--panel)) 9%, var(--panel));
    font: var(--goal-size, 16px) / 1.3 var(--sans);
  }
  .good {
    --tone: var(--holds);
  }
  .bad {
    --tone: var(--violated);
  }
  .miss {
    --tone: var(--waits);
  }
  .plain {
    --tone: var(--calls);
  }
  .lines {
    display: grid;
    flex: 1;
    gap: 0.35em;
  }
  p {
    margin: 0;
  }
  .task {
    position: relative;
    padding-left: 1.5em;
    font-weight: 600;
  }
  .task::before {
    content: '';
    position: absolute;
    top: 0.2em;
    left: 0;
    width: 0.76em;
    height: 0.76em;
    border: 1.5px solid;
    border-radius: 50%;
  }
  .met {
    font-size: max(13px, 0.88em);
    padding-left: 1.7em;
    color: var(--soft);
    font-weight: 400;
  }
  .met::before {
    left: 0.3em;
    width: 0.3em;
    border: solid var(--holds);
    border-width: 0 2px 2px 0;
    border-radius: 0;
    rotate: 45deg;
  }
  small,
  .predicted,
  button {
    font: max(13px, 0.9em) / 1.25 var(--sans);
  }
  button {
    min-height: 40px;
    border: 0;
    padding: 0;
    background: none;
    color: inherit;
    cursor: pointer;
  }
  .help {
    min-width: 4em;
    color: var(--soft);
    text-align: right;
    text-decoration: underline var(--line);
    text-underline-offset: 3px;
  }
  .help:hover {
    color: var(--ink);
  }
  .answers {
    display: flex;
    gap: 6px;
    width: 100%;
  }
  .answers button {
    flex: auto;
    border: 1.5px solid var(--ink);
    border-radius: 8px;
    padding: 0 8px;
    font-weight: 600;
    text-align: center;
  }
  .answers button:hover {
    background: var(--wash);
  }
  @media (prefers-reduced-motion: no-preference) {
    .met + p,
    p:not(.task) {
      animation: arrive 0.35s ease-out;
    }
  }
  @keyframes arrive {
    from {
      translate: 0 8px;
    }
  }
</style>
