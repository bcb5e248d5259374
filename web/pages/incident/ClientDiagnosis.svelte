<!-- The result if there are only client logs: why the clients lost their sessions, and which files to add. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { DiagnosedClient } from '../../../core/incidents/client-log/diagnose.ts';
  import { quoteUnknownErrors, summariseLogs, whyNoDiagnosis } from '../../../core/incidents/client-log/summary.ts';
  import QuotedErrors from '../../search/QuotedErrors.svelte';
  import OpenFiles from './OpenFiles.svelte';

  interface Props extends ComponentProps<typeof OpenFiles> {
    judged: readonly DiagnosedClient[];
    leftOut: readonly string[];
    findLessons?: ((log: string) => Promise<{ href: string; title: string }[]>) | undefined;
  }
  const { judged, leftOut, findLessons, ...files }: Props = $props();
  const summary = $derived(summariseLogs(judged));
  const errors = $derived(quoteUnknownErrors(judged));
</script>

<OpenFiles {...files} />
<article>
  <h1 tabindex="-1">{summary?.headline ?? `${whyNoDiagnosis(judged)}.`}</h1>
  {#if summary}
    <p>{summary.detail}</p>
    <ul>
      {#each summary.items as item (item)}<li>{item.says} <small>{item.where}</small></li>{/each}
    </ul>
  {/if}
  {#if errors}<QuotedErrors {...errors} />{/if}
  {#if judged.some(({ isRecognised }) => isRecognised)}
    <p>
      Who held a lock at that time is in the server’s files: add its <code>version-2</code> folder, or drop it here.
    </p>
    <p>
      What a lost connection means for a client:
      <a class="link" href="./session.html">Your server goes silent. Is your session gone?</a>
    </p>
  {:else}
    {#await findLessons?.(judged.map(({ excerpt }) => excerpt).join('\n')) then lessons}
      {#each lessons ?? [] as { href, title } (href)}
        <p>A lesson that matches its words: <a class="link" {href}>{title}</a></p>
      {/each}
    {/await}
    <p>If this program uses ZooKeeper, add its client library’s log or the server’s files.</p>
  {/if}
  {#each leftOut as text (text)}<p><small>{text}.</small></p>{/each}
</article>

<style>
  article {
    max-width: 820px;
    padding: 20px 0 48px;
    overflow-wrap: anywhere;
  }
  h1 {
    font-size: 29px;
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  li {
    padding: 8px 0;
    border-top: 1px solid var(--hair);
    list-style: none;
  }
  small {
    display: block;
    color: var(--soft);
    font: 14px/1.4 var(--sans);
  }
  p,
  ul {
    padding: 0;
    margin-top: 18px;
  }
  @media (max-width: 700px) {
    h1 {
      font-size: 22px;
    }
  }
</style>
