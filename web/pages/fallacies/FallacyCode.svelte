<!--
  A fallacy's code, with the line at fault marked, or with the line that a fix changes. It doesn't use the stories' listing,
  because sharing that would cost every lesson two more requests.
-->
<script lang="ts">
  import type { Fallacy } from '../../../lessons/extras/fallacies.ts';

  interface Props {
    fallacy: Fallacy;
    fix: string | undefined;
    /** Whether the code as written has done harm. */
    isBlamed: boolean;
  }
  const { fallacy, fix, isBlamed }: Props = $props();
  const { code, fixes, cure } = $derived(fallacy);
  const change = $derived(fixes.find(({ id }) => id === fix));
  const blame = $derived(fallacy.blame ?? { lines: [fixes.find(({ id }) => id === cure)!.line], label: 'at fault' });
</script>

<div class="listing" role="group" aria-label="Code" style:--lines={code.length + 1}>
  {#each code as text, at (at)}
    {#if at === change?.line}
      <del><code>{text}</code></del>
      <ins><code>{change.text}</code></ins>
    {:else if isBlamed && !change && blame.lines.includes(at)}
      <div class="guilty"><code>{text}</code><b>{blame.label}</b></div>
    {:else}
      <div><code>{text}</code></div>
    {/if}
  {/each}
</div>

<style>
  /* It has room for a fix's line, so that nothing moves. */
  .listing {
    display: grid;
    align-content: center;
    min-height: calc(var(--lines) * 1lh + 12px);
    border-radius: 10px;
    background: var(--wash);
    font: 15px/1.55 var(--mono);
  }
  .listing > * {
    display: flex;
    align-items: center;
    padding-right: 4px;
    text-decoration: none;
  }
  .listing > ::before {
    content: var(--sign, '') / '';
    flex: none;
    width: 18px;
    text-align: center;
  }
  code {
    flex: auto;
    font: inherit;
    font-variant-ligatures: none;
    letter-spacing: -0.025em;
    white-space: pre-wrap;
  }
  del {
    --sign: '−';
    color: var(--soft);
  }
  ins {
    --sign: '+';
    background: color-mix(in srgb, var(--calls) 14%, transparent);
    font-weight: 600;
  }
  .guilty {
    background: color-mix(in srgb, var(--violated) 16%, transparent);
    box-shadow: inset 3px 0 var(--violated);
  }
  b {
    flex: none;
    border-radius: 4px;
    padding: 0 5px;
    background: var(--violated-ink);
    color: var(--ground);
    font: 600 13px/18px var(--sans);
  }
  @media (width <= 1100px) {
    .listing {
      font-size: 13px;
    }
  }
</style>
