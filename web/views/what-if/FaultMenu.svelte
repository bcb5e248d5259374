<!-- The short menu of faults for a click on a participant's bar. -->
<script lang="ts">
  import { formatDuration } from '../../../core/text/duration.ts';
  import { whoIs } from '../../../core/text/names.ts';
  import type { FaultDecision } from '../../../core/scenario/decision.ts';
  import { faultKinds } from '../../../core/scenario/faults.ts';
  import { type FaultSettings, nodeOptions } from './options.ts';

  interface Props {
    name: string;
    chosen: Pick<FaultSettings, 'fromMs' | 'lengthMs' | 'others'>;
    ondecide: (decisions: FaultDecision[]) => void;
    onmore: () => void;
  }
  const { name, chosen, ondecide, onmore }: Props = $props();

  const kinds = ['pause', 'partition', 'kill'] as const;
  const options = $derived(nodeOptions(name, { ...chosen, rate: 1, fsyncMs: 0 }));
  const items = $derived(
    kinds.flatMap((id) => {
      const [text, more] = faultKinds[id].menu!.short!;
      const decisions = options.find((option) => option.id === id)?.decision;
      return decisions ? [{ text, more, decisions }] : [];
    }),
  );

  function onkeydown(event: KeyboardEvent): void {
    const buttons = [...(event.currentTarget as Element).querySelectorAll('button')];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const at = buttons.indexOf(document.activeElement as HTMLButtonElement);
    if (step) buttons.at((at + step) % buttons.length)?.focus();
    else if (/^[1-4]$/.test(event.key)) buttons[Number(event.key) - 1]?.click();
    else return;
    event.preventDefault();
  }
</script>

<h2 class="capitalized" id="what-if"><b>{whoIs(name)}</b> at {formatDuration(chosen.fromMs)}</h2>
<div role="menu" tabindex="-1" aria-labelledby="what-if" {onkeydown}>
  {#each items as { text, more, decisions }, i (text)}
    <button type="button" class="bare row" role="menuitem" onclick={() => ondecide(decisions)}>
      {text} <small>{more}</small><kbd aria-hidden="true">{i + 1}</kbd>
    </button>
  {/each}
  <button type="button" class="bare row" role="menuitem" onclick={onmore}><small>Something else …</small></button>
</div>

<style>
  h2 {
    color: var(--soft);
    font: 15px/1.3 var(--sans);
  }
  b {
    color: var(--ink);
  }
  div {
    margin: 6px -12px 0;
  }
  button {
    gap: 10px;
    width: 100%;
    min-height: 44px;
    padding: 0 12px;
    font: 18px var(--serif);
    outline-offset: -2px;
  }
  small {
    color: var(--soft);
    font: 14px var(--sans);
  }
  kbd {
    margin-left: auto;
    padding: 5px 8px;
    color: var(--soft);
    font: 600 13px/1 var(--sans);
  }
</style>
