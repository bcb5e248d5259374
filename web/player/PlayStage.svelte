<!-- A play's stage. Pressing a box or a wire presses its control. -->
<script lang="ts">
  import { describeStage } from '../../core/frame/stage/describe.ts';
  import { pictureOf } from '../../core/frame/stage/picture.ts';
  import { planStage } from '../../core/frame/stage/plan.ts';
  import { instantAt } from '../../core/frame/stage/track.ts';
  import { areaOf } from './areas.ts';
  import Canvas from './Canvas.svelte';
  import type { PlayFrame, PlayStatus } from '../../lessons/kit/source/open/status.ts';
  import type { PosterBeat } from '../../lessons/kit/source/open/poster-beat.ts';

  interface Props {
    frame: PlayFrame;
    beat: PosterBeat;
    status: PlayStatus;
    onpress: (control: string) => void;
  }
  const { frame, beat, status, onpress }: Props = $props();
  let width = $state(0);
  let height = $state(0);
  const stage = $derived(frame.play.stage);
  const plan = $derived(width > 0 ? planStage(stage, { width, height }) : undefined);
  const shapes = $derived(plan ? pictureOf(stage, plan, frame).shapes : []);
  const describedMs = $derived(frame.isStill ? frame.atMs : frame.atMs - (frame.atMs % 1000));
  const label = $derived(describeStage(stage, instantAt(describedMs)).join(' '));

  /** The most natural comes last, and so lies on top: what the goal needs, then what undoes a fault, then the first. */
  const pressable = $derived.by(() => {
    const { controls, needed } = status;
    const rank = (id: string) => (id === needed ? 2 : controls[id]!.value);
    return beat.controls
      .flat()
      .filter(({ id, is }) => is !== 'slider' && !(is === 'choice' && controls[id]!.value))
      .reverse()
      .sort((a, b) => rank(a.id) - rank(b.id));
  });
</script>

<Canvas {shapes} {label} bind:width bind:height />
{#each pressable as control (control.id)}
  {@const area = plan && areaOf(control, stage, plan)}
  {@const { value, isDisabled } = status.controls[control.id]!}
  {#if area}
    <div
      aria-hidden="true"
      data-area={control.id}
      title={value && control.is === 'fault' ? control.undo : control.label}
      style:cursor={isDisabled ? undefined : 'pointer'}
      style:left="{area.x}px"
      style:top="{area.y}px"
      style:width="{area.width}px"
      style:height="{area.height}px"
      onclick={() => onpress(control.id)}
    ></div>
  {/if}
{/each}

<style>
  div {
    position: absolute;
    touch-action: manipulation;
    -webkit-tap-highlight-color: transparent;
  }
</style>
