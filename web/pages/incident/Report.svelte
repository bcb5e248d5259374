<!-- The report on one lock: the summary, the figure, a short timeline, and what isn’t known. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Unmatched } from '../../../core/incidents/match-clients.ts';
  import { incidentSvg } from '../../../core/incidents/picture.ts';
  import { reportLines } from '../../../core/incidents/report.ts';
  import type { Card } from '../../../lessons/kit/lesson-data.ts';
  import Figure from '../../figure/Figure.svelte';
  import { copyText } from '../../storage/clipboard.ts';
  import { download, fileNameOf, pngOf } from '../../views/share/download.ts';
  import type { IncidentView, LocationSummary } from './answer.ts';
  import OpenFiles from './OpenFiles.svelte';
  import PathList from './PathList.svelte';

  interface Props extends ComponentProps<typeof OpenFiles> {
    places: readonly LocationSummary[];
    /** The index of the one that is shown. */
    place: number;
    incident: IncidentView;
    lessons: readonly Card[];
    unmatched: readonly Unmatched[];
    onpick: (place: number) => void;
    onmatch: (client: string, session: string) => void;
  }
  const { places, place, incident, lessons, unmatched, onpick, onmatch, ...files }: Props = $props();
  const { report, drawing, isLoss, needsLog } = $derived(incident);
  /** Answering one makes room for the next. */
  const mostQuestions = 5;
  const path = $derived(places[place]!.path);
  const lesson = $derived(lessons.find(({ explains }) => explains === incident.topic)!);
  const why = $derived(isLoss ? 'Why this happens' : 'How this works');
  let done = $state<keyof typeof confirmations>();

  async function copy(): Promise<void> {
    const link = new URL(`./${lesson.id}.html`, location.href).href;
    if (await copyText(`${reportLines(report, `${why}: ${link}`).join('\n')}\n`)) showConfirmation('copied');
  }

  async function save(): Promise<void> {
    const { figure, title, height } = drawing;
    const png = await pngOf(incidentSvg(figure, { title, lead: report.headline, height, theme: 'light' }));
    download(`${fileNameOf(title)}.png`, png, 'image/png');
    showConfirmation('saved');
  }

  const confirmations = { copied: 'Report copied', saved: 'Picture saved' };

  function showConfirmation(action: typeof done): void {
    done = action;
    setTimeout(() => (done = done === action ? undefined : done), 3000);
  }
</script>

<svelte:head><title>{path} · Zootrope</title></svelte:head>

<OpenFiles {...files} />
<article>
  <h1 tabindex="-1">{report.headline}</h1>
  <p class="when muted"><span class="path">{path}</span> · {report.when}</p>
  <p class="take row wrap no-print">
    <button type="button" class="strong" onclick={copy}>
      {done === 'copied' ? confirmations[done] : 'Copy the report'}
    </button>
    <button type="button" class="quiet" onclick={save}>
      {done === 'saved' ? confirmations[done] : 'Save the picture'}
    </button>
    <span class="unseen" role="status">{done && confirmations[done]}</span>
  </p>
  <div class="drawing" style:height="{drawing.height}px">
    <Figure figure={drawing.figure} title={drawing.title} />
  </div>
  <div class="more">
    <section>
      <h2>What happened</h2>
      <ol>
        {#each report.events as { time, text }, at (at)}<li><time>{time}</time> <span>{text}</span></li>{/each}
      </ol>
      {#each report.about as text (text)}<p>{text}</p>{/each}
      {#if report.losses.length > 0}
        <p>{report.losses[0]}</p>
        <ul>
          {#each report.losses.slice(1) as text (text)}<li>{text}</li>{/each}
        </ul>
      {/if}
    </section>
    <section>
      {#if needsLog || report.doubts.length > 0}
        <h2>What isn’t known</h2>
        {#if needsLog}
          <p>Whether a client went on after it had lost the lock: its own log can tell. Drop it here, too.</p>
        {/if}
        {#each report.doubts as text (text)}<p>{text}</p>{/each}
        {#each files.isOpen ? unmatched.slice(0, mostQuestions) : [] as { name, sessions } (name)}
          <p class="whose">
            Whose log is {name}?
            {#each sessions as session (session)}
              <button type="button" class="boxed" onclick={() => onmatch(name, session)}>{session}</button>
            {/each}
          </p>
        {/each}
      {/if}
      <h2>{why}</h2>
      <p>
        <a class="link" href="./{lesson.id}.html">{lesson.title}</a>, a lesson of {lesson.minutes} minutes: {lesson.question}
      </p>
      {#if files.isOpen && places.length > 1}<PathList {places} {place} {onpick} />{/if}
    </section>
  </div>
</article>

<style>
  article {
    padding: 20px 0 48px;
    overflow-wrap: anywhere;
  }
  h1 {
    max-width: 30em;
    font-size: 31px;
    line-height: 1.22;
    letter-spacing: -0.012em;
  }
  .when {
    margin-top: 10px;
  }
  .path {
    color: var(--ink);
    font-family: var(--mono);
  }
  .take {
    gap: 4px 24px;
    margin: 16px 0 22px;
  }
  .take .strong {
    min-width: 176px;
    height: 46px;
  }
  .more {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: 0 56px;
    padding-top: 14px;
    font-size: 17px;
    line-height: 1.45;
  }
  .more :global(h2) {
    padding: 20px 0 6px;
    color: var(--soft);
    font: 600 15px/1.4 var(--sans);
  }
  ol li {
    display: grid;
    grid-template-columns: 6.6em minmax(0, 1fr);
    padding: 3px 0;
  }
  time {
    color: var(--soft);
    font: 15px/1.65 var(--sans);
    font-variant-numeric: tabular-nums;
  }
  .more p {
    padding: 3px 0;
  }
  .whose button {
    min-height: 40px;
    margin: 4px 4px 4px 0;
    padding: 0 12px;
    font: 14px/1 var(--mono);
  }
  @media (max-width: 700px) {
    article {
      padding-top: 12px;
    }
    h1 {
      font-size: 22px;
    }
    .take {
      margin: 10px 0 14px;
    }
    .more {
      display: block;
    }
  }
</style>
