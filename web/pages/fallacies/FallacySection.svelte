<!-- One fallacy: its code, its figure, the control that makes it false, and the fixes. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Fallacy } from '../../../lessons/extras/fallacies.ts';
  import type { FallacyVerdict } from '../../../lessons/extras/fallacies/run.ts';
  import { withUnbrokenTimes } from '../../../core/text/count.ts';
  import Prose from '../../player/Prose.svelte';
  import { readInTab, writeInTab } from '../../storage/storage.ts';
  import FallacyCode from './FallacyCode.svelte';
  import FallacyControls from './FallacyControls.svelte';
  import FallacyRule from './FallacyRule.svelte';

  interface Props {
    fallacy: Fallacy;
    number: number;
    still: string;
    lessonTitles: Readonly<Record<string, string>>;
    position: number;
    onmove: (position: number) => void;
  }
  interface Progress {
    fix?: string | undefined;
    isCured?: boolean;
    results?: Record<string, boolean>;
  }
  const { fallacy, number, still, lessonTitles, position, onmove }: Props = $props();
  const { id, believed, truth, setting, legend, fault, levels, fixes, cure } = $derived(fallacy);
  let run = $state<HTMLElement>();
  let fix = $state<string>();
  /** The simulator loads when the first figure comes into view, or a control is used. */
  let isWanted = $state(false);
  /** The reader's last press. A slider, like a reload, shows its result at once. */
  let lastPress = $state<'switch' | 'slider' | 'fix'>();
  /** Undefined until the run has played to its end. */
  let verdict = $state.raw<FallacyVerdict>();
  /** What has just happened, while the run is paused. */
  let narration = $state<string>();
  /** Whether each run that the reader has seen was good, by position and fix. */
  const results = $state<Record<string, boolean>>({});
  let isCured = $state(false);

  const level = $derived(levels[position]!);
  const plays = $derived(lastPress ? lastPress !== 'slider' : position === 0);
  const hasBroken = $derived(Object.values(results).includes(false));
  const hint = $derived.by(() => {
    if (!verdict) return '';
    if (isCured)
      return fixes.every((own) => resultOf(own.id) !== undefined) || fix !== cure ? '' : 'What would the other fix do?';
    if (!verdict.isGood) return fix ? 'Try the other fix.' : 'Now choose a fix.';
    if (position === 0) return `Now ${fault[0]!.toLowerCase()}${fault.slice(1)}.`;
    return position < levels.length - 1 ? 'Drag further.' : '';
  });

  // A reader who comes back from a lesson finds the fallacy as they left it.
  onMount(() => {
    const left = JSON.parse(readInTab(`fallacy:${id}`) ?? '{}') as Progress;
    fix = fixes.find((own) => own.id === left.fix)?.id;
    isCured = left.isCured ?? false;
    Object.assign(results, left.results);
  });
  $effect(() => void writeInTab(`fallacy:${id}`, JSON.stringify({ fix, isCured, results } satisfies Progress)));

  function resultOf(own: string | undefined): boolean | undefined {
    return results[`${position} ${own}`];
  }

  function notice(element: Element): () => void {
    const observer = new IntersectionObserver((entries) => (isWanted ||= entries.at(-1)!.isIntersecting), {
      threshold: 0.5,
    });
    observer.observe(element);
    return () => observer.disconnect();
  }

  function show(next: FallacyVerdict | undefined): void {
    verdict = next;
    if (!next) return;
    results[`${position} ${fix}`] = next.isGood;
    isCured ||= next.isGood && position > 0 && fix === cure;
  }

  function press(control: typeof lastPress): void {
    lastPress = control;
    isWanted = true;
    // On a phone, the figure may have scrolled away. A slider must stay under the finger.
    if (control !== 'slider') run?.scrollIntoView({ block: 'nearest' });
  }
</script>

{#snippet standIn()}
  {#if position > 0}<p class="loading-notice">Simulating…</p>
  {:else}<div class="still" aria-hidden="true"><Prose html={still} /></div>{/if}
{/snippet}

<div class="fallacy">
  <div class="head">
    <h2 data-number={number}><span class:crossed={position > 0}>{believed}</span></h2>
    <p class="truth">{truth}</p>
    <p>{withUnbrokenTimes(setting)}</p>
  </div>
  <div class="code"><FallacyCode {fallacy} {fix} isBlamed={resultOf(undefined) === false} /></div>
  <div class="controls no-print">
    <FallacyControls
      {fallacy}
      {position}
      {fix}
      offersFixes={hasBroken}
      {resultOf}
      onmove={(next, control) => (press(control), onmove(next))}
      onfix={(next) => (press('fix'), (fix = next))}
    />
  </div>
  <div class="run" bind:this={run}>
    <div class="figure" {@attach notice}>
      {#if isWanted}
        {#await import('./FallacyFigure.svelte')}
          {@render standIn()}
        {:then { default: FallacyFigure }}
          <FallacyFigure {id} {legend} {level} {fix} {plays} onverdict={show} onstep={(text) => (narration = text)} />
        {:catch}
          The figure didn’t load. Check your connection, and reload the page.
        {/await}
      {:else}
        {@render standIn()}
      {/if}
    </div>
    <div class="verdict" data-mark={verdict && (verdict.isGood ? 'holds' : 'harm')}>
      <p role="status">
        {#if verdict}
          <b>{verdict.isGood ? '✓' : '✗'} {withUnbrokenTimes(verdict.heading)}</b>
          {withUnbrokenTimes(verdict.why)}
          <em>{hint}</em>
        {:else if narration}
          {withUnbrokenTimes(narration)}
        {/if}
      </p>
      {#if !verdict && !narration}<p class="legend">{legend}</p>{/if}
    </div>
  </div>
  <div class="rule"><FallacyRule {fallacy} {lessonTitles} isOpen={isCured} /></div>
</div>

<style>
  .fallacy {
    --figure-height: 330px;
    display: grid;
    grid-template: 'head run' auto 'code run' auto 'controls run' 1fr 'rule rule' auto / minmax(340px, 432fr) 640fr;
    gap: 12px 48px;
    padding-block: 28px 36px;
  }
  .fallacy > * {
    min-width: 0;
  }
  .head {
    grid-area: head;
  }
  h2 {
    font-size: 26px;
  }
  h2::before {
    content: attr(data-number) / '';
    padding-right: 10px;
    color: var(--soft);
    font-weight: 400;
  }
  .truth {
    padding-block: 2px 6px;
    font-family: var(--sans);
    font-weight: 600;
  }
  .crossed {
    text-decoration: line-through;
    text-decoration-color: var(--violated);
    text-decoration-thickness: 2px;
  }
  .code {
    grid-area: code;
  }
  .run {
    grid-area: run;
    font-family: var(--sans);
  }
  .controls {
    grid-area: controls;
  }
  .rule {
    grid-area: rule;
  }
  /* The transport stands below the picture. */
  .figure {
    height: calc(var(--figure-height) + 48px);
  }
  .still {
    height: var(--figure-height);
  }
  .verdict {
    min-height: 78px;
    margin-top: 6px;
    border-left: 3px solid var(--mark, var(--hair));
    padding-left: 12px;
    line-height: 1.4;
  }
  b {
    display: block;
    color: var(--mark-ink);
    font-size: 1.12em;
  }
  em {
    display: inline-block;
    color: var(--calls-ink);
    font-style: normal;
    font-weight: 600;
  }
  .legend {
    color: var(--soft);
  }
  @media (width <= 900px) {
    .fallacy {
      --figure-height: 270px;
      grid-template: 'head' 'code' 'controls' 'run' 'rule' / 100%;
      gap: 6px;
      padding-block: 12px 8px;
      font-size: 16px;
    }
    h2 {
      font-size: 20px;
    }
    .head p {
      font-size: 15px;
      line-height: 1.35;
    }
    .truth {
      padding-block: 0 3px;
    }
    .run {
      padding-top: 4px;
    }
    .verdict {
      min-height: 94px;
      margin-top: 0;
      font-size: 14px;
      line-height: 1.3;
    }
  }
</style>
