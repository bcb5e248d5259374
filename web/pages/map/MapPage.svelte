<!-- A map for each remedy over every start and length of one fault, and below them the run at the selected spot. -->
<script lang="ts">
  import { sum } from 'd3-array';
  import { untrack } from 'svelte';
  import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
  import { onMap, type MapPoint } from '../../../lessons/kit/map/danger-map.ts';
  import { harmsIn } from '../../../lessons/kit/map/survey.ts';
  import { textFragment, textIn } from '../../address/text-link.ts';
  import { copyLink } from '../../storage/clipboard.ts';
  import { download } from '../../views/share/download.ts';
  import {
    formatSelection,
    parseSelection,
    type MapSelection,
    createRun,
    type TextSurveys,
  } from './map-state.svelte.ts';
  import RunBelow from './RunBelow.svelte';
  import Sheet from './Sheet.svelte';
  import Swatch from './Swatch.svelte';

  interface Props {
    atlas: Atlas;
    /** For the maps of a reader's text. */
    live?: TextSurveys;
  }
  const props: Props = $props();
  // The page shows the maps of one lesson or text for as long as it is open.
  const { atlas, live } = untrack(() => props);
  const { lesson, sheets, harm, fault, point } = atlas;
  const { text } = sheets[0]!;
  const sheetOf = (id: string) => sheets.find((sheet) => sheet.id === id)!;
  const surveyOf = (id: string) => live?.surveys[id] ?? sheetOf(id).survey;
  const run = createRun(atlas, live?.worker);

  const first = parseSelection(location.hash, atlas);
  let place = $state.raw(first);
  let shared = $state('Share');
  const surveys = $derived(sheets.map(({ id }) => surveyOf(id)));
  const hasLuck = $derived(surveys.some((survey) => harmsIn(survey).includes(1)));
  show(first);

  function show(next: MapSelection): void {
    place = next;
    run.show(sheetOf(next.sheet), next);
  }

  function choose(next: MapSelection): void {
    show({ ...next, ...onMap(atlas, next) });
    shared = 'Share';
    // Replace the entry, so that Back leaves the page instead of going through every spot that was pressed.
    history.replaceState(null, '', formatSelection(place, atlas));
  }

  function follow(): void {
    const other = textIn(location.hash) ?? text;
    if (other === text) show(parseSelection(location.hash, atlas));
    else location.reload();
  }

  async function share(): Promise<void> {
    if (await copyLink(new URL(formatSelection(place, atlas), location.href).href)) shared = 'Link copied';
  }

  async function save(): Promise<void> {
    const { mapsSvg } = await import('./picture.ts');
    const now = { ...atlas, sheets: sheets.map((sheet) => ({ ...sheet, survey: surveyOf(sheet.id) })) };
    download(`${lesson}-map.svg`, mapsSvg(now), 'image/svg+xml');
  }
</script>

<svelte:window onhashchange={follow} />

<div class="page">
  <!-- Limitation: any full stop before a space counts as the end of a sentence. -->
  <h1>
    {#each point.split(/(?<=\. )/) as sentence (sentence)}<span>{sentence}</span>{/each}
  </h1>
  <p class="lead">
    Every spot is a run in which {fault}: when, from left to right, and for how long, from bottom to top. Press one to
    see it.
  </p>
  <ul class="wrap muted">
    <li><Swatch of="harm" />{harm}</li>
    {#if hasLuck}<li><Swatch of="luck" />the same, with bad luck</li>{/if}
    <li class="detail"><Swatch of="told" />{text === undefined ? 'the lesson’s run' : 'your run'}</li>
    {#if sheets.some(({ dots }) => dots.length > 0)}<li class="detail">
        <Swatch of="dot" />one of the fifty runs
      </li>{/if}
  </ul>
  <p class="ways">
    {#if text === undefined}
      <a class="quiet compact" href="./{lesson}.html{location.search}#{atlas.beat}">Back to the lesson</a>
    {:else}
      <a class="quiet compact" href="./write.html{textFragment(text)}">Back to your scenario</a>
    {/if}
    <button type="button" class="quiet compact" onclick={share}><span aria-live="polite">{shared}</span></button>
    <button type="button" class="quiet compact" onclick={save}>Save the picture</button>
  </p>
  {#if live?.failure}<p role="alert">These maps are incomplete: {live.failure}.</p>{/if}
  <div class="maps" style:--sheets={sheets.length}>
    {#each sheets as { id, title, dots } (id)}
      <Sheet
        {title}
        map={atlas}
        survey={surveyOf(id)}
        {dots}
        told={atlas.told}
        chosen={place}
        isOpen={id === place.sheet}
        onchoose={(spot: MapPoint) => choose({ ...spot, sheet: id })}
      />
    {/each}
  </div>
  <RunBelow {atlas} shown={run.shown} failure={run.failure} {surveyOf} />
  <p class="runs">
    {sum(surveys, ({ runs }) => runs).toLocaleString('en')} runs, all with one kind of fault. Where a map is empty, another
    kind may still do harm.
  </p>
</div>

<style>
  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 26px;
    padding-bottom: 40px;
  }
  .page > :global(*) {
    grid-column: 1 / -1;
  }
  h1 {
    font-size: 37px;
    line-height: 1.1;
  }
  h1 span {
    display: inline-block;
    margin-right: 0.25em;
  }
  .lead {
    padding: 8px 0 4px;
    font-size: 18px;
    line-height: 1.4;
  }
  .page > ul {
    grid-column: 1;
    gap: 2px 22px;
  }
  .page > .ways {
    display: flex;
    grid-column: 2;
    gap: 22px;
  }
  .maps {
    --height: 230px;
    display: grid;
    grid-template-columns: repeat(var(--sheets), minmax(0, 1fr));
    column-gap: 18px;
    padding: 0 0 14px 44px;
  }
  .maps > :global(:first-child) {
    --up: block;
  }
  .runs {
    padding-top: 14px;
    color: var(--soft);
    font: 14px/1.4 var(--sans);
  }
  /* Fits all maps on a phone's first screen by hiding inessential details. */
  @media (max-width: 700px) {
    .page {
      padding-bottom: 14px;
    }
    h1 {
      font-size: 20px;
    }
    h1 span {
      margin: 0;
    }
    .lead {
      padding: 4px 0;
      font-size: 15px;
      line-height: 1.3;
    }
    .page > ul {
      grid-column: 1 / -1;
      gap: 0 14px;
      font-size: 13px;
    }
    .detail {
      display: none;
    }
    .page > .ways {
      grid-column: 1 / -1;
      flex-wrap: wrap;
      order: 1;
      gap: 0 10px;
      justify-content: space-between;
    }
    .maps {
      --height: 90px;
      grid-template-columns: repeat(3, minmax(0, 1fr));
      gap: 0 8px;
      padding: 4px 0 8px 28px;
    }
    .maps > :global(:nth-child(3n + 1)) {
      --up: block;
    }
  }
</style>
