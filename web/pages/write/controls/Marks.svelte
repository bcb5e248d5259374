<!-- Underlines the controls, on an invisible copy of the text. Only numbers take the pointer; all else reaches the field below. -->
<script lang="ts">
  import type { Control } from '../../../../core/authoring/language/edit/index.ts';

  interface Props {
    text: string;
    controls: readonly Control[];
    highlighted: readonly (Control | undefined)[];
    marks: HTMLElement | undefined;
    ongrab: (number: Control, event: PointerEvent) => void;
    ondrag: (steps: number) => void;
  }
  let { text, controls, highlighted, marks = $bindable(), ongrab, ondrag }: Props = $props();

  const stepPx = 10;
  /** Where the pointer was at the last step of a drag. */
  let lastX: number | undefined;

  function grab(event: PointerEvent): void {
    const number = controls[[...marks!.children].indexOf(event.target as Element)];
    if (!number || event.button !== 0) return;
    lastX = event.clientX;
    marks!.setPointerCapture(event.pointerId);
    ongrab(number, event);
  }

  function drag({ clientX }: PointerEvent): void {
    if (lastX === undefined) return;
    const steps = Math.trunc((clientX - lastX) / stepPx);
    lastX += steps * stepPx;
    if (steps !== 0) ondrag(steps);
  }
</script>

<div
  class="marks no-print"
  aria-hidden="true"
  bind:this={marks}
  onpointerdown={grab}
  onpointermove={drag}
  onpointerup={() => (lastX = undefined)}
  onpointercancel={() => (lastX = undefined)}
  onmousedown={(event) => event.preventDefault()}
>
  {#each controls as control, at (at)}{text.slice(controls[at - 1]?.to ?? 0, control.from)}<span
      class:number={control.kind === 'number'}
      class:highlighted={highlighted.includes(control)}
    >
      {text.slice(control.from, control.to)}
    </span>{/each}{text.slice(controls.at(-1)?.to ?? 0) + '\u200b'}
</div>

<style>
  .marks {
    z-index: 1;
    color: transparent;
    white-space: pre-wrap;
    cursor: ew-resize;
    pointer-events: none;
    user-select: none;
    forced-color-adjust: none;
  }
  span {
    border-radius: 4px;
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-decoration-color: var(--line);
    text-decoration-skip-ink: none;
    text-underline-offset: 5px;
  }
  .number {
    margin: 0 -3px;
    padding: 8px 3px;
    background-clip: content-box;
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-decoration-thickness: 2px;
    text-decoration-color: var(--soft);
    pointer-events: auto;
    touch-action: pan-y pinch-zoom;
  }
  .highlighted,
  .number:hover {
    background-color: color-mix(in srgb, var(--ink) 9%, transparent);
    text-decoration-color: var(--ink);
  }
</style>
