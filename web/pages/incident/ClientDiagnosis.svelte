<!-- The result if there are only client logs: why the clients lost their sessions, and which files to add. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { DiagnosedClient } from '../../../core/incident/match-clients.ts';
  import OpenFiles from './OpenFiles.svelte';

  interface Props extends ComponentProps<typeof OpenFiles> {
    judged: readonly DiagnosedClient[];
    leftOut: readonly string[];
  }
  const { judged, leftOut, ...files }: Props = $props();
  const [first, ...others] = $derived(judged.filter(({ judgement }) => judgement));
</script>

<OpenFiles {...files} />
<article>
  {#if first}
    <h1 tabindex="-1">{files.names.length > 1 ? `${first.name}: ` : ''}{first.judgement!.text}</h1>
    {#each others as { name, judgement } (name)}<p><strong>{name}:</strong> {judgement!.text}</p>{/each}
    <p>
      Who held a lock at that time is in the server’s files: add its <code>version-2</code> folder, or drop it here.
    </p>
    <p>
      What that means for a client: <a class="link" href="./session.html">You’re disconnected. Is your session gone?</a>
    </p>
  {:else}
    <h1 tabindex="-1">Now add the server’s version-2 folder</h1>
    <p>
      {judged.length > 1 ? 'These logs show' : 'This log shows'} no lost session or connection. Who held the lock is in the
      server’s files: add them, or drop them here.
    </p>
  {/if}
  {#each leftOut as text (text)}<p>{text}.</p>{/each}
</article>

<style>
  article {
    max-width: 820px;
    padding: 20px 0 48px;
  }
  h1 {
    font-size: 29px;
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  p {
    margin-top: 18px;
  }
  @media (max-width: 700px) {
    h1 {
      font-size: 22px;
    }
  }
</style>
