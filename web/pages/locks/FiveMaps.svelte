<!-- A map of one freeze on each of five services, with notes on other faults. Pressing a spot opens its run below. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Atlas, RemedyMap } from '../../../lessons/kit/map/atlas.ts';
  import { onMap, type MapPoint } from '../../../lessons/kit/map/danger-map.ts';
  import { harmsIn } from '../../../lessons/kit/map/survey.ts';
  import { download } from '../../views/share/download.ts';
  import { createRun } from '../map/map-state.svelte.ts';
  import RunBelow from '../map/RunBelow.svelte';
  import Sheet from '../map/Sheet.svelte';
  import Swatch from '../map/Swatch.svelte';

  const props: { atlas: Atlas } = $props();
  const { atlas } = untrack(() => props);
  const { sheets } = atlas;
  const hasLuck = sheets.some(({ survey }) => harmsIn(survey).includes(1));

  let chosen = $state.raw(atlas.told);
  let open = $state<string>();
  /** Created at the first press, since most readers never need the simulator. */
  let run = $state.raw<ReturnType<typeof createRun>>();
  let below = $state<HTMLElement>();
  /** The row of maps with the run below it. It changes only after a press, so that no map moves under the pointer. */
  let row = $state<number>();

  function choose(sheet: RemedyMap, spot: MapPoint): void {
    [open, chosen] = [sheet.id, onMap(atlas, spot)];
    run ??= createRun(atlas);
    run.show(sheet, chosen);
  }

  async function reveal({ target }: Event): Promise<void> {
    if (!(target as Element).closest('.chart')) return;
    row = Math.floor(sheets.findIndex(({ id }) => id === open) / 3);
    await tick();
    below?.scrollIntoView({ block: 'nearest' });
  }

  /** Keeps “17–21 s” on one line. */
  const unbroken = (text: string): string => text.replace(/ s$/, '\u00a0s').replace('–', '–\u2060');

  async function save(): Promise<void> {
    const { mapsSvg } = await import('../map/picture.ts');
    download('which-lock.svg', mapsSvg(atlas), 'image/svg+xml');
  }
</script>

<div class="key row wrap muted">
  <p>
    Every spot is a run: she freezes at some point in {atlas.begins[2] / 1000} s of work. Press one.
    <span><Swatch of="harm" />a late write</span>
    {#if hasLuck}<span><Swatch of="luck" />with bad luck</span>{/if}
  </p>
  <button type="button" class="quiet compact" onclick={save}>Save the picture</button>
</div>
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="maps" onclick={reveal} onkeyup={reveal}>
  {#each sheets as sheet (sheet.id)}
    {@const { id, title, survey, dots, notes = [] } = sheet}
    <Sheet
      {title}
      map={atlas}
      {survey}
      {dots}
      wording={atlas.wording}
      {chosen}
      isOpen={id === open}
      onchoose={(spot: MapPoint) => choose(sheet, spot)}
    >
      <dl>
        {#each notes as { about, says, more, tone } (about)}
          <div class="wrap">
            <dt>{about}</dt>
            <dd class={tone}>{unbroken(says)}</dd>
            {#if more}<dd class={['more-of', tone]}>{more}</dd>{/if}
          </div>
        {/each}
      </dl>
    </Sheet>
  {/each}
  {#if run}
    <div class="run" data-row={row} bind:this={below}>
      <RunBelow
        {atlas}
        shown={run.shown}
        failure={run.failure}
        surveyOf={(id) => sheets.find((sheet) => sheet.id === id)!.survey}
      />
    </div>
  {/if}
</div>
<p class="key row wrap muted">
  Below each map is the shortest freeze that led to a late write. With redis-py, etcdctl, client-go, an advisory lock
  and kazoo. {atlas.wording?.settings} Other clients and settings differ: see below.
</p>

<style>
  .key {
    justify-content: space-between;
    gap: 0 22px;
  }
  .key span {
    margin-left: 14px;
    white-space: nowrap;
  }
  .maps {
    --height: 150px;
    --scale: 52px;
    display: grid;
    grid-template-columns: repeat(5, minmax(0, 1fr));
    column-gap: 18px;
    padding: 4px 0 4px var(--scale);
  }
  .maps > :global(:first-child) {
    --up: block;
  }
  .run {
    grid-column: 1 / -1;
    margin-left: calc(-1 * var(--scale));
  }
  dl {
    margin: 8px 0;
  }
  dl div {
    justify-content: space-between;
    gap: 0 6px;
    padding: 4px 0;
    border-top: 1px solid var(--hair);
  }
  dd {
    color: var(--ink);
    font-weight: 600;
  }
  .more-of {
    width: 100%;
    font-weight: 400;
    text-align: right;
  }
  dd.harm {
    color: var(--violated-ink);
  }
  dd.waits {
    color: var(--waits-ink);
  }
  @media (max-width: 1000px) {
    .maps {
      grid-template-columns: repeat(3, minmax(0, 1fr));
    }
    /* Each map leaves a row free for the run, above its caption. */
    .maps > :global(figure:nth-child(n)) {
      grid-row: 1 / span 5;
    }
    .maps > :global(figure:nth-child(n + 4)) {
      grid-row: 6 / span 5;
    }
    .maps > :global(figure:nth-child(3n + 1)) {
      --up: block;
      grid-column: 1;
    }
    .maps > :global(figure:nth-child(3n + 2)) {
      grid-column: 2;
    }
    .maps > :global(figure:nth-child(3)) {
      grid-column: 3;
    }
    .maps > :global(figure > figcaption) {
      grid-row: 5;
    }
    .run[data-row='0'] {
      grid-row: 4;
    }
    .run[data-row='1'] {
      grid-row: 9;
    }
  }
  @media (max-width: 700px) {
    .key,
    .quiet {
      font-size: 13px;
    }
    .maps {
      --height: 90px;
      --scale: 43px;
      column-gap: 8px;
    }
    .more-of {
      text-align: left;
    }
    dl {
      margin: 4px 0 14px;
    }
    dl div {
      flex-direction: column;
      padding: 2px 0;
    }
  }
</style>
