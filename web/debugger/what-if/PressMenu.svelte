<!-- The menu for something that was pressed on the stage: beside it, or a sheet on a phone. It is open while it is mounted. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';

  export interface PressItem {
    label: string;
    /** `for 20 s`. */
    hint?: string | undefined;
    press: () => void;
  }

  interface Props {
    anchor: HTMLElement;
    title: string;
    /** `at 3.2 s`. */
    detail?: string;
    items: readonly PressItem[];
    onclose: () => void;
    /** Shown above the items. */
    children?: Snippet;
  }
  const { anchor, title, detail = '', items, onclose, children }: Props = $props();

  const id = $props.id();
  const [width, gap] = [332, 8];
  let dialog: HTMLDialogElement;
  let height = $state(0);
  const spot = $derived.by(() => {
    const { left, right, top } = anchor.getBoundingClientRect();
    return { x: right + width + 2 * gap > innerWidth ? left - gap - width : right + gap, y: top };
  });
  const buttons = () => [...dialog.querySelectorAll<HTMLElement>('[role="menuitem"]')];

  onMount(() => {
    dialog.showModal();
    dialog.querySelector('button')?.focus();
  });

  export function close(): void {
    dialog.close();
  }

  /** Closes first, since the rest of the page is inert until then. */
  function choose({ press }: PressItem): void {
    dialog.close();
    press();
  }

  function onkeydown(event: KeyboardEvent): void {
    const all = buttons();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) all.at((all.indexOf(document.activeElement as HTMLElement) + step) % all.length)?.focus();
    else if (/^[1-9]$/.test(event.key)) all[Number(event.key) - 1]?.click();
    else return;
    event.preventDefault();
  }
</script>

<!-- A click beside it closes it, as Escape does. -->
<dialog
  bind:this={dialog}
  bind:clientHeight={height}
  aria-labelledby={id}
  style:--x="{spot.x}px"
  style:--y="{spot.y}px"
  style:--width="{width}px"
  style:--height="{height}px"
  {onclose}
  onclick={(event) => event.target === dialog && dialog.close()}
>
  <div class="inside">
    <h2 {id}><b>{title}</b> {detail}</h2>
    {@render children?.()}
    {#if items.length > 0}
      <div role="menu" tabindex="-1" aria-labelledby={id} {onkeydown}>
        {#each items as item, i (item.label)}
          <button type="button" role="menuitem" onclick={() => choose(item)}>
            {item.label} <small>{item.hint}</small><kbd aria-hidden="true">{i + 1}</kbd>
          </button>
        {/each}
      </div>
    {/if}
  </div>
</dialog>

<style>
  dialog {
    left: clamp(8px, var(--x), 100vw - var(--width) - 8px);
    top: clamp(8px, var(--y), max(8px, 100vh - var(--height) - 12px));
    width: var(--width);
    max-height: calc(100vh - 16px);
    margin: 0;
    padding: 0;
    border: 1px solid var(--line);
    border-radius: 12px;
    box-shadow: 0 8px 28px rgb(0 0 0 / 0.14);
  }
  dialog::backdrop {
    background: none;
  }
  .inside {
    padding: 12px 18px 6px;
    font: 15px/1.3 var(--sans);
  }
  h2 {
    margin: 0 0 6px;
    color: var(--soft);
    font: inherit;
  }
  b {
    color: var(--ink);
  }
  [role='menu'] {
    margin: 0 -12px;
  }
  button {
    display: flex;
    gap: 10px;
    align-items: center;
    width: 100%;
    min-height: 44px;
    padding: 0 12px;
    border: 0;
    background: none;
    font: 18px var(--serif);
    text-align: left;
    outline-offset: -2px;
  }
  button:hover {
    background: var(--wash);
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
  @media (hover: none) {
    kbd {
      display: none;
    }
  }
  @media (max-width: 619px) {
    dialog {
      inset: auto 0 0;
      width: 100%;
      max-width: 100%;
      max-height: 70vh;
      border-radius: 14px 14px 0 0;
    }
  }
</style>
