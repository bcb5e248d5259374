<!-- The code that a stage's boxes run, with each one's mark at its line. -->
<script lang="ts">
  import { codePicture } from '../../core/frame/stage/picture.ts';
  import { planStage } from '../../core/frame/stage/plan.ts';
  import { codeGroupsApart, planCode } from '../../core/frame/stage/plan-code.ts';
  import { createPainter } from '../stage/painter.ts';
  import { lessonPainter } from './painter-context.ts';
  import type { RunFrame } from './run-source.ts';

  interface Props {
    frame: RunFrame;
    /** The card whose code is spelled out. */
    open: string | undefined;
  }
  const { frame, open }: Props = $props();
  const paint = createPainter();
  const painter = lessonPainter();
  let width = $state(320);
  const stage = $derived(frame.stage);
  const groups = $derived(codeGroupsApart(stage));
  const plan = $derived.by(() => {
    const { height, place } = planCode(groups, width, false);
    const room = { x: 0, y: 0, width, height };
    return { ...planStage(stage, room, { code: false, painter }), height, listings: place(room) };
  });
  const label = $derived(
    groups
      .map(([owner]) => `${owner!.name} runs: ${owner!.listing.lines.map(({ text }) => text).join('\n')}`)
      .join('\n'),
  );
</script>

<div bind:clientWidth={null, (measured) => (width = measured || width)}>
  {#if groups.length > 0}
    <svg
      role="img"
      aria-label={label}
      height={plan.height}
      {@attach paint(codePicture(stage, plan, frame.position, open))}
    ></svg>
  {/if}
</div>

<style>
  svg {
    display: block;
    width: 100%;
    overflow: visible;
  }
</style>
