<svelte:options namespace="svg" />

<!-- Paints shapes inside an <svg> whose style sheet has their looks. -->
<script lang="ts">
  import type { Shape } from '../../core/pictures/shapes/shape.ts';

  const { shapes }: { shapes: readonly Shape[] } = $props();
</script>

{#each shapes as shape, i (i)}
  {#if shape.is === 'rect'}
    {@const { look, x, y, width, height, radius } = shape}
    <rect data-look={look} {x} {y} {width} {height} rx={radius} />
  {:else if shape.is === 'path'}
    <path data-look={shape.look} d={shape.d} />
  {:else}
    {@const { look, x, y, size, text, anchor, width } = shape}
    {@const lengthAdjust = width ? 'spacingAndGlyphs' : undefined}
    <text data-look={look} {x} {y} font-size={size} text-anchor={anchor} textLength={width || undefined} {lengthAdjust}>
      {text}
    </text>
  {/if}
{/each}
