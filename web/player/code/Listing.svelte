<!-- Lines of code, in the one style of every story: who is where, what has changed, and which line is at fault. -->
<script lang="ts">
  import { reuseUnchanged } from '../reuse-unchanged.ts';
  import type { CodeRow } from './code-rows.ts';
  import CodeText from './CodeText.svelte';
  import { isEdited } from './line-html.ts';

  interface Props {
    rows: readonly CodeRow[];
    /** How many marks the gutter has room for. */
    seats?: number;
  }
  const { rows, seats = 0 }: Props = $props();
  const reuse = reuseUnchanged<readonly CodeRow[]>();
</script>

<div class="lines" style:--seats={seats}>
  {#each reuse(rows) as { line, isWords, isRunning, people = [], values = [], blame, laterBlame }, at (at)}
    <div
      class="line"
      data-sign={line.sign}
      class:edited={isEdited(line)}
      class:running={isRunning}
      class:blamed={blame !== undefined}
    >
      <span class="people" aria-hidden="true">
        {#if people.length > 2}<i class="many">×{people.length}</i>{:else}
          {#each people as { letter, place, isStopped } (place)}
            <i data-shape={place % 4} class:stopped={isStopped}>{letter}</i>
          {/each}{/if}
      </span>
      <span class="sign" aria-hidden="true">{line.sign?.replace('-', '−')}</span>
      <span class="body">
        {#if isWords}<span class="said">{line.text}</span>
        {:else}<CodeText {line} />{/if}
        {#if blame}<b class="blame">{blame}</b>
        {:else if laterBlame || values.length > 0}
          <span class="badges">
            {#if laterBlame}<b class="blame later" data-text={laterBlame}></b>{/if}
            <span>
              {#each values as { text, tone }, index (index)}<b data-mark={tone}>{text}</b>{/each}
            </span>
          </span>
        {/if}
      </span>
    </div>
  {/each}
</div>

<style>
  .lines {
    --row: var(--code-row, 1.56em);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    font: var(--code-size, 13px) / var(--row) var(--mono);
  }
  .line {
    display: flex;
    min-height: var(--row);
    padding-inline: 0.45em;
  }
  .running {
    background: light-dark(var(--panel), var(--hair));
    box-shadow: inset 3px 0 var(--ink);
  }
  [data-sign='+']:where(:not(.edited)) {
    background: color-mix(in srgb, var(--holds) 15%, var(--panel));
  }
  [data-sign='+'] .sign {
    color: var(--holds-ink);
  }
  [data-sign='-'] {
    background: repeating-linear-gradient(135deg, var(--hair) 0 2px, transparent 2px 6px);
  }
  .blamed {
    background: color-mix(in srgb, var(--violated) 17%, var(--panel));
    box-shadow: inset 3px 0 var(--violated);
  }
  .people {
    display: grid;
    flex: none;
    grid-auto-columns: minmax(0, 1.15em);
    grid-auto-flow: column;
    align-items: center;
    width: calc(var(--seats) * 1.1em);
    height: var(--row);
  }
  i {
    width: 1.28em;
    border-radius: 50%;
    background: var(--ink);
    box-shadow: 0 0 0 1px var(--wash);
    color: var(--ground);
    font: 700 max(13px, 0.82em) / 1.28 var(--sans);
    text-align: center;
  }
  [data-shape='1'] {
    border-radius: 3px;
  }
  [data-shape='2'],
  [data-shape='3'] {
    border-radius: 0;
    clip-path: polygon(50% 0, 96% 24%, 96% 76%, 50% 100%, 4% 76%, 4% 24%);
  }
  .many {
    width: 1.6em;
    border-radius: 1em;
  }
  .stopped {
    background: var(--done-ink);
  }
  .sign {
    flex: none;
    width: 1.1em;
    font-weight: 700;
    text-align: center;
  }
  .body {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: center;
    column-gap: 0.6em;
    min-width: 0;
  }
  .said {
    font: 1.1em / var(--row) var(--sans);
  }
  b {
    border-radius: 4px;
    padding: 0 0.4em;
    background: var(--hair);
    font: 650 max(13px, 0.86em) / 1.35 var(--sans);
    white-space: nowrap;
  }
  b[data-mark] {
    background: color-mix(in srgb, var(--mark) 32%, var(--panel));
  }
  .blame {
    margin-block: 1px 2px;
    background: var(--violated-ink);
    color: var(--ground);
  }
  .badges {
    display: grid;
    align-items: center;
  }
  .badges > * {
    display: flex;
    grid-area: 1 / 1;
    gap: 4px;
  }
  .later {
    visibility: hidden;
  }
  .later::before {
    content: attr(data-text);
  }
  @media (max-width: 1180px) {
    .line {
      padding-inline: 4px 2px;
    }
    .people {
      width: min(1.3em, var(--seats) * 1.1em);
    }
    .sign {
      width: 0.85em;
    }
    .people:has(i + i) {
      width: 1.9em;
    }
    .people:has(i + i) + .sign {
      width: 0.25em;
      visibility: hidden;
    }
  }
</style>
