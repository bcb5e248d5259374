<!-- Messages about the code, each with a way to its line. -->
<script lang="ts">
  import type { LineNote } from './verdict-of.ts';

  interface Props {
    notes: readonly (Omit<LineNote, 'kind'> & Partial<LineNote>)[];
    online: (line: number) => void;
  }
  const { notes, online }: Props = $props();
  const maxShown = 200;
</script>

<ul>
  {#each notes.slice(0, maxShown) as { kind, line, message }, at (at)}
    <li>
      {#if line}<button type="button" class="link" onclick={() => online(line)}>Line {line}</button>{/if}
      <span>
        {#if kind === 'fault'}<b>Warning:</b>{/if}
        {message}
      </span>
    </li>
  {/each}
  {#if notes.length > maxShown}<li>and {notes.length - maxShown} more</li>{/if}
</ul>

<style>
  li {
    display: flex;
    align-items: baseline;
    gap: 10px;
    font: 15px/1.4 var(--sans);
    overflow-wrap: anywhere;
  }
  button {
    flex: none;
    min-height: 26px;
    border: 0;
    padding: 0;
    background: none;
    font-weight: 600;
    outline-offset: -2px;
  }
  b {
    color: var(--waits-ink);
  }
  @media (pointer: coarse) {
    button {
      min-height: 40px;
    }
  }
</style>
