<!-- The faults that can be injected into one participant. -->
<script lang="ts">
  import { formatDuration } from '../../../core/text/duration.ts';
  import { justAfter } from '../../branches/decisions.ts';
  import Amount from './Amount.svelte';
  import { everyoneFor, fitting, type MenuProps, nodeOptions, turnsOf } from './options.ts';
  import OptionRow from './OptionRow.svelte';

  interface Props extends MenuProps {
    name: string;
    /** How long a fault lasts; kept from one menu to the next. */
    lengthMs: number;
  }
  let { name, lengthMs = $bindable(), index, faults, nowMs, nameOf, ondecide }: Props = $props();
  const { only, settings } = $derived(faults);
  const peers = $derived(everyoneFor(index, name));
  const fromMs = $derived(justAfter(nowMs));

  /** Empty: everyone. */
  let other = $state('');
  const others = $derived(other === '' ? peers : [other]);
  let rate = $state(1.5);
  let fsyncMs = $state(100);
  const options = $derived(
    fitting(nodeOptions(name, { fromMs, lengthMs, others, rate, fsyncMs }), only?.process[name]),
  );
  const turns = $derived(settings ? turnsOf(settings.lesson, name) : []);
  let turned = $state<Record<string, number>>({});
</script>

<div class="label length row">
  <span>from now, {formatDuration(nowMs)}, for</span>
  <Amount label="How long" unit="ms" bind:value={lengthMs} min={1} />
</div>
<ul>
  {#each options as option (option.id)}
    <OptionRow {option} {ondecide}>
      {#if option.id === 'partition'}
        <select aria-label="From whom" bind:value={other}>
          <option value="">everyone</option>
          {#each only ? [] : peers as peer (peer)}<option value={peer}>{nameOf(peer)}</option>{/each}
        </select>
      {:else if option.id === 'skew'}
        <Amount label="Rate" unit="×" bind:value={rate} min={0.1} max={10} step={0.1} />
      {:else if option.id === 'slowDisk'}
        <Amount label="A write takes" unit="ms" bind:value={fsyncMs} min={0} />
      {/if}
    </OptionRow>
  {/each}
  {#each turns as knob (knob)}
    {@const { lesson, knobs } = settings!}
    {@const { label = knob, unit = '', min = 0, max = 1e6, step = 1 } = lesson.knobs[knob] ?? {}}
    {@const value = turned[knob] ?? knobs[knob] ?? 0}
    {@const same = value === knobs[knob]}
    <OptionRow
      option={{
        id: knob,
        text: `Set “${label}” to`,
        decision: [{ type: 'turn' as const, knob, value, atMs: fromMs }],
        why: same ? 'Another value makes another run.' : '',
      }}
      {ondecide}
    >
      <Amount {label} {unit} {min} {max} {step} bind:value={() => value, (next: number) => (turned[knob] = next)} />
    </OptionRow>
  {/each}
</ul>

<style>
  .length {
    justify-content: space-between;
    gap: 8px;
  }
  ul {
    margin: 4px -10px 0;
  }
  select {
    max-width: 116px;
    padding: 0 6px;
  }
</style>
