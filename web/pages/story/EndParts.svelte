<!-- Chooses what the ending shows in the stage's place. -->
<script lang="ts" module>
  export type EndPart = 'runs' | 'code' | 'recording';
</script>

<script lang="ts">
  import type { Snippet } from '../../../lessons/kit/story/story.ts';

  interface Props {
    parts: readonly EndPart[];
    part: EndPart | undefined;
    /** The first that the reader has yet to open. */
    unseen: EndPart | undefined;
    snippets: readonly Snippet[];
    runCount: number;
    onchoose: (part: EndPart) => void;
  }
  const { parts, part, unseen, snippets, runCount, onchoose }: Props = $props();
  const words = $derived({
    runs: { label: runCount > 1 ? 'Before and after' : 'The finished run', about: 'Replay it, or step through it' },
    code: { label: 'Tested code to copy', about: snippets.map(({ library }) => library).join(' · ') },
    recording: { label: 'On a real ZooKeeper', about: 'The same clients, recorded on a real server' },
  });
</script>

<div role="group" aria-label="Parts of the ending">
  {#each parts as id (id)}
    <button type="button" class:inviting={id === unseen} aria-pressed={id === part} onclick={() => onchoose(id)}>
      <span>
        <b>{words[id].label}</b>
        <small>{words[id].about}</small>
      </span>
    </button>
  {/each}
</div>

<style>
  div {
    display: grid;
    gap: 6px;
  }
  button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    min-height: 40px;
    border: 1.5px solid var(--line);
    border-radius: 10px;
    padding: 0.4em 0.9em;
    background: var(--panel);
  }
  button:hover {
    border-color: var(--ink);
  }
  [aria-pressed='true'] {
    border-color: var(--ink);
    box-shadow: inset 5px 0 var(--ink);
  }
  .inviting {
    border-color: var(--calls);
    background: color-mix(in srgb, var(--calls) 10%, var(--panel));
    color: var(--calls-ink);
  }
  b {
    font-size: 1.05em;
    font-weight: 650;
  }
  small {
    display: block;
    font-size: max(13px, 0.9em);
  }
  button:not(.inviting) small {
    color: var(--soft);
  }
  @media (min-width: 901px) {
    [aria-pressed='false']::after {
      content: '→' / '';
      font-size: 1.2em;
    }
  }
  @media (max-height: 760px) {
    small {
      display: none;
    }
  }
  /* They stand last, so that they stay put when the words above them change. */
  @media (max-width: 900px) {
    div {
      position: sticky;
      bottom: 0;
      grid-auto-columns: 1fr;
      grid-auto-flow: column;
      order: 1;
      background: var(--ground);
    }
    button {
      justify-content: center;
      padding: 2px 8px;
      line-height: 1.1;
      text-align: center;
    }
    [aria-pressed='true'] {
      box-shadow: inset 0 0 0 1px var(--ink);
    }
    small {
      display: none;
    }
  }
</style>
