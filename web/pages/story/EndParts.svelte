<!-- Chooses what the ending shows in the stage's place. -->
<script lang="ts" module>
  export type EndPart = 'runs' | 'code' | 'recording';
</script>

<script lang="ts">
  interface Props {
    parts: readonly EndPart[];
    part: EndPart | undefined;
    runCount: number;
    /** Of the code, if the reader has chosen one before. */
    language: string | undefined;
    onchoose: (part: EndPart) => void;
  }
  const { parts, part, runCount, language, onchoose }: Props = $props();
  const labels = $derived({
    runs: runCount > 1 ? 'Before and after' : 'The finished run',
    code: language ? `Tested code in ${language}` : 'Tested code',
    recording: 'On a real ZooKeeper',
  });
</script>

<div role="group" aria-label="Parts of the ending">
  {#each parts as id (id)}
    <button type="button" aria-pressed={id === part} onclick={() => onchoose(id)}>{labels[id]}</button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex: none;
    border-radius: 10px;
    background: var(--wash);
  }
  button {
    flex: auto;
    min-height: 40px;
    border: 1px solid transparent;
    border-radius: 10px;
    padding: 2px 4px;
    font: 600 max(13px, 0.92em) / 1.1 var(--sans);
    text-align: center;
  }
  [aria-pressed='false']:hover {
    text-decoration: underline;
  }
  [aria-pressed='true'] {
    border-color: var(--soft);
    background: var(--panel);
  }
  /* They stand last, so that they stay put when the words above them change. */
  @media (max-width: 900px) {
    div {
      position: sticky;
      bottom: 0;
      order: 1;
    }
  }
</style>
