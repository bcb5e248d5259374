<!-- A list of choices under a word or a button. It isn’t modal: the focus can stay in the field, and typing goes on. -->
<script lang="ts">
  import type { TextChoice } from '../../../../core/authoring/language/edit/index.ts';
  import { listId, type OpenList, optionId } from './list.ts';

  interface Props {
    list: OpenList;
    /** The index of the highlighted choice, or -1. */
    active: number;
    onchoose: (choice: TextChoice) => void;
    onkeydown: (event: KeyboardEvent) => void;
    onblur: () => void;
  }
  const { list, active, onchoose, onkeydown, onblur }: Props = $props();
  const groups = $derived([...new Set(list.choices.map(({ group }) => group))]);

  function reveal(node: HTMLElement): void {
    node.scrollTop = 0;
    if (list.button) node.focus({ preventScroll: true });
    node.scrollIntoView({ block: 'nearest' });
  }

  $effect(() => document.getElementById(optionId(active))?.scrollIntoView({ block: 'nearest' }));
</script>

<div
  id={listId}
  class="list no-print"
  role="listbox"
  tabindex="0"
  aria-label={list.label}
  aria-activedescendant={active < 0 ? undefined : optionId(active)}
  style:--x="{list.x}px"
  style:top="{list.y}px"
  onmousedown={(event) => event.preventDefault()}
  {onkeydown}
  {onblur}
  {@attach reveal}
>
  {#each groups as group (group)}
    <div role="group" aria-label={group}>
      {#if group && groups.length > 1}<div class="group" aria-hidden="true">{group}</div>{/if}
      {#each list.choices as choice, at (at)}
        {#if choice.group === group}
          <button
            type="button"
            role="option"
            tabindex="-1"
            id={optionId(at)}
            aria-selected={at === active}
            onclick={() => onchoose(choice)}
          >
            {choice.label}
          </button>
        {/if}
      {/each}
    </div>
  {/each}
</div>

<style>
  .list {
    --list-width: min(380px, 100%);
    position: absolute;
    z-index: 3;
    left: clamp(0px, var(--x) - 15px, 100% - var(--list-width));
    width: var(--list-width);
    max-height: min(390px, 55vh);
    margin-top: 6px;
    padding: 4px;
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: 10px;
    outline: none;
    background: var(--panel);
    box-shadow: 0 8px 28px rgb(0 0 0 / 0.14);
    scroll-margin: 8px;
  }
  .group {
    padding: 8px 10px 2px;
    color: var(--soft);
    font: 13px/1.3 var(--sans);
  }
  button {
    display: flex;
    align-items: center;
    width: 100%;
    min-height: 40px;
    padding: 4px 10px;
    border-radius: 6px;
    font: 17px/1.25 var(--serif);
    text-align: left;
    scroll-margin: 32px 0 4px;
  }
  button:hover,
  [aria-selected='true'] {
    background: var(--wash);
  }
  [aria-selected='true'] {
    outline: 2px solid var(--calls);
    outline-offset: -2px;
  }
</style>
