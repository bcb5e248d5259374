<!-- The eight fallacies. Which of them the reader has made false is kept in the browser. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { fallacies } from '../../../lessons/extras/fallacies.ts';
  import { readStored, writeStored } from '../../storage/storage.ts';
  import FallacySection from './FallacySection.svelte';

  interface Props {
    lessonTitles: Readonly<Record<string, string>>;
    /** Each figure's first frame as HTML, which shows until the simulator has loaded. */
    stills: readonly string[];
    /** Where the reader has put each control before this script loaded. */
    earlyPositions?: readonly number[];
  }
  const { lessonTitles, stills, earlyPositions = [] }: Props = $props();
  /** Of each fallacy's control, as an index into its levels. */
  let positions = $state.raw(fallacies.map(() => 0));

  // The prerendered page has no storage.
  onMount(() => {
    const crossed = readStored('bitten')?.match(/\d+/g)?.map(Number) ?? [];
    positions = fallacies.map(({ levels }, at) => (crossed.includes(at) ? levels.length - 1 : 0));
    for (const [at, position] of earlyPositions.entries()) if (position > 0) move(at, position);
  });

  function move(at: number, position: number): void {
    positions = positions.with(at, position);
    writeStored('bitten', [...positions.keys()].filter((index) => positions[index]! > 0).join(','));
  }
</script>

<main>
  <h1>The eight fallacies of distributed computing</h1>
  <p class="lead">Each program relies on a false belief. Break it, then fix one line.</p>
  <ol>
    {#each fallacies as fallacy, at (fallacy.id)}
      <li id={fallacy.id}>
        <FallacySection
          {fallacy}
          number={at + 1}
          still={stills[at]!}
          {lessonTitles}
          position={positions[at]!}
          onmove={(position) => move(at, position)}
        />
      </li>
    {/each}
  </ol>
  <h2>All eight programs worked at first. A test finds these bugs only if it makes the belief false.</h2>
  <dl>
    {#each fallacies as { id, believed, remedy } (id)}
      <div>
        <dt><a class="row" href="#{id}">{believed}</a></dt>
        <dd>{remedy}</dd>
      </div>
    {/each}
  </dl>
  <p class="muted">
    The list is from L. Peter Deutsch and others at Sun Microsystems; James Gosling added the eighth. Every figure is a
    simulated run, and the code is a sketch of what it runs.
  </p>
</main>

<style>
  main {
    max-width: calc(1120px + 2 * var(--edge));
    padding-block: 8px 80px;
    font-size: 17px;
  }
  .lead {
    padding-block: 10px 24px;
    color: var(--soft);
    font-size: 19px;
  }
  li {
    border-top: 1px solid var(--hair);
    break-inside: avoid;
  }
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(250px, 1fr));
    gap: 6px 24px;
    margin-block: 0 36px;
  }
  dt a {
    min-height: 40px;
    color: var(--soft);
    font: 15px var(--sans);
    text-decoration: underline;
    text-decoration-color: var(--line);
  }
  dd {
    margin-top: -6px;
    font-weight: 600;
  }
  h2 {
    max-width: 36em;
    padding-block: 24px 16px;
    font-size: 23px;
    font-weight: 620;
    line-height: 1.3;
  }
  @media (width > 900px) {
    h1 {
      font-size: 44px;
    }
  }
  @media (width <= 900px) {
    main {
      max-width: calc(640px + 2 * var(--edge));
    }
    .lead {
      padding-bottom: 14px;
      font-size: 16px;
    }
  }
</style>
