<!-- The lessons and pages to pick from, and how long each takes. -->
<script lang="ts">
  import type { CourseCard } from '../../../lessons/kit/lesson-data.ts';

  interface Props {
    cards: readonly CourseCard[];
    picked: readonly string[];
    ontoggle: (id: string) => void;
  }
  const { cards, picked, ontoggle }: Props = $props();
  const paths = $derived([...new Set(cards.map(({ path }) => path))]);
</script>

<section aria-label="Lessons">
  {#each paths as path (path)}
    <h2>{path}</h2>
    <ul>
      {#each cards.filter((card) => card.path === path) as { id, title, question, minutes } (id)}
        <li>
          <label class="row">
            <input type="checkbox" checked={picked.includes(id)} onchange={() => ontoggle(id)} />
            <span><b>{title}</b> {question}</span>
            {#if minutes > 0}<small>{minutes} min</small>{/if}
          </label>
        </li>
      {/each}
    </ul>
  {/each}
</section>

<style>
  h2 {
    padding-bottom: 6px;
    font-size: 20px;
  }
  ul {
    padding-bottom: 26px;
  }
  label {
    gap: 12px;
    min-height: 44px;
    padding: 7px 0;
    font-size: 18px;
    line-height: 1.3;
    cursor: pointer;
  }
  span {
    color: var(--soft);
    font-size: 16px;
  }
  b {
    display: block;
    color: var(--ink);
    font-size: 18px;
    font-weight: 560;
  }
  input {
    flex: none;
    width: 20px;
    height: 20px;
  }
  small {
    margin-left: auto;
    color: var(--soft);
    font: 15px var(--sans);
    white-space: nowrap;
  }
</style>
