<!-- What happens in the run at the chosen spot, in a sentence and as its figure. -->
<script lang="ts">
  import { formatDuration } from '../../../core/text/duration.ts';
  import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
  import { knobsAt } from '../../../lessons/kit/map/danger-map.ts';
  import { harmAt, type Survey } from '../../../lessons/kit/map/survey.ts';
  import Figure from '../../figure/Figure.svelte';
  import type { SelectedRun } from './map-state.svelte.ts';

  interface Props {
    atlas: Atlas;
    shown: SelectedRun | undefined;
    failure: string;
    surveyOf: (sheet: string) => Survey;
  }
  const { atlas, shown, failure, surveyOf }: Props = $props();

  function describeSpot({ spot }: SelectedRun): string {
    const knobs = knobsAt(atlas, spot);
    return atlas.spot.replace(/\{(\w+)\}/g, (braces, knob: string) =>
      Object.hasOwn(knobs, knob) ? formatDuration(knobs[knob]!) : braces,
    );
  }

  function endingOf({ isHarmed, sheet, spot }: SelectedRun): string {
    if (isHarmed) return atlas.harm;
    return harmAt(surveyOf(sheet.id), atlas, spot) === 1 ? 'no harm, with luck' : 'no harm';
  }
</script>

<section aria-label="The run at this spot">
  <p id="told" aria-live="polite">
    {#if shown}
      <strong>{shown.sheet.title}.</strong>
      {describeSpot(shown)}: <b class:harmed={shown.isHarmed}>{endingOf(shown)}</b>
    {:else if failure}
      <span role="alert">The run failed: {failure}.</span>
    {/if}
  </p>
  {#if shown}
    <a class="quiet link" href={shown.href}>
      {shown.sheet.text === undefined ? 'Explore this run' : 'Open as a scenario'}
    </a>
  {/if}
  <div class="figure">
    {#if shown}<Figure figure={shown.figure} title="{shown.sheet.title}. {describeSpot(shown)}" />{/if}
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    gap: 0 22px;
    border-top: 1px solid var(--hair);
    font: 16px/1.35 var(--sans);
  }
  p {
    min-height: 44px;
    align-content: center;
  }
  b {
    color: var(--holds-ink);
  }
  .harmed {
    color: var(--violated-ink);
  }
  .figure {
    grid-column: 1 / 3;
    height: 300px;
  }
  @media (max-width: 700px) {
    section {
      display: flex;
      flex-direction: column;
      align-items: stretch;
      font-size: 15px;
    }
    a {
      order: 1;
      align-self: start;
    }
  }
</style>
