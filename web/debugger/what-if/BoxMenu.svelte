<!-- The short menu for a pressed box or lane: freeze, cut off or kill one of its processes, or see its state machine. -->
<script lang="ts">
  import { hasChart } from '../../../core/pictures/stage/has-chart.ts';
  import type { Stage, StageBox } from '../../../core/pictures/stage/stage.ts';
  import { instantAt, valueAt } from '../../../core/pictures/stage/track.ts';
  import { faultKinds } from '../../../core/simulator/scenario/faults.ts';
  import { formatDuration } from '../../../core/text/duration.ts';
  import { justAfter, lastingOf } from '../../branches/decisions.ts';
  import { everyoneFor, fitting, type MenuProps, nodeOptions } from './options.ts';
  import PressMenu, { type PressItem } from './PressMenu.svelte';

  interface Props extends MenuProps {
    anchor: HTMLElement;
    title: string;
    /** The processes to choose from; at least one. */
    targets: readonly string[];
    /** Undefined for a lane that has no box of its own. */
    box: StageBox | undefined;
    stage: Stage;
    lengthMs: number;
    onflip: (box: string) => void;
    /** Asks for all faults of a process. */
    onmore: (name: string) => void;
    onclose: () => void;
  }
  const { anchor, title, targets, box, stage, lengthMs, onflip, onmore, onclose, ...menu }: Props = $props();
  const { index, faults, nowMs, nameOf, ondecide } = $derived(menu);

  const now = $derived(instantAt(nowMs));
  let target = $derived(targets.find((name) => lineOf(name) !== undefined) ?? targets[0]!);
  /** Why no fault can be injected now, if that is so. */
  const obstacle = $derived.by(() => {
    if (nowMs >= index.cast.endMs) return 'The run is over. Step back to break something.';
    return box && valueAt(box.condition, now) === 'dead' ? `${title} is dead at this instant.` : undefined;
  });
  const items = $derived<PressItem[]>([
    ...(obstacle ? [] : faultItems()),
    ...(box?.tier === 'client' && hasChart(stage, box.id)
      ? [{ label: 'Show its state machine', press: () => onflip(box.id) }]
      : []),
    ...(obstacle ? [] : [{ label: 'Something else …', press: () => onmore(target) }]),
  ]);

  /** @returns the line of code that a member of a crowd is on, unless it is done or hasn't started. */
  function lineOf(member: string): string | undefined {
    if (box?.kind !== 'crowd') return undefined;
    const place = valueAt(box.places[box.members.indexOf(member)] ?? [], now);
    return place && box.listing.lines[place.line]?.text.trim();
  }

  function faultItems(): PressItem[] {
    const settings = { fromMs: justAfter(nowMs), lengthMs, others: everyoneFor(index, target), rate: 1, fsyncMs: 0 };
    const options = fitting(nodeOptions(target, settings), faults.only?.process[target]);
    return (['pause', 'partition', 'kill'] as const).flatMap((id) => {
      const decisions = options.find((option) => option.id === id)?.decision;
      if (!decisions) return [];
      const [label, hint] = faultKinds[id].menu!.short!;
      const lasts = lastingOf(decisions) && `for ${formatDuration(lengthMs)}`;
      return [{ label, hint: lasts ?? hint, press: () => ondecide(decisions) }];
    });
  }
</script>

<PressMenu {anchor} {title} detail="at {formatDuration(nowMs)}" {items} {onclose}>
  {#if obstacle}
    <p>{obstacle}</p>
  {:else if targets.length > 1}
    <select aria-label="Which one" bind:value={target}>
      {#each targets as name (name)}
        <option value={name}>{[nameOf(name), lineOf(name)].filter(Boolean).join(': ')}</option>
      {/each}
    </select>
  {/if}
</PressMenu>

<style>
  p {
    padding-bottom: 8px;
  }
  select {
    width: 100%;
    margin-bottom: 4px;
  }
</style>
