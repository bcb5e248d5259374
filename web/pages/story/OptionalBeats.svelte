<!-- The beats of a story that the route has passed over. Each leads back to the ending. -->
<script lang="ts">
  import { withUnbrokenTimes } from '../../../core/text/count.ts';

  const { beats }: { beats: readonly { id: string; step: string; heading: string }[] } = $props();
</script>

<div role="group" aria-labelledby="optional">
  <h3 id="optional">If you have time:</h3>
  {#each beats as { id, step, heading } (id)}
    <a class="row" href="#{id}"><b class="link">{step}</b> <span>{withUnbrokenTimes(heading)}</span></a>
  {/each}
</div>

<style>
  div {
    color: var(--soft);
    font: max(14px, 0.92em) / 1.2 var(--sans);
  }
  h3 {
    font: inherit;
  }
  a {
    gap: 10px;
    min-width: 40px;
    min-height: 40px;
  }
  b {
    flex: none;
    font-weight: 600;
  }
  a:hover {
    color: var(--ink);
  }
  /* Where room is short, they share one line. */
  @media (max-width: 900px), (max-height: 760px) {
    div {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      column-gap: 14px;
    }
    span {
      display: none;
    }
  }
</style>
