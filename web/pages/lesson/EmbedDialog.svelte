<!-- The ways to put a lesson's closing pictures, or a primer's figures, into another page. -->
<script lang="ts">
  import { escaped } from '../../../core/text/escaped.ts';
  import { embedPicture } from './embed-picture.ts';
  import CopyButton from './exhibits/CopyButton.svelte';

  interface Props {
    lesson: string;
    /** A primer's first beat, which stands for it where nothing can run. */
    beat: string | undefined;
    /** The lesson's address. */
    link: string;
    isLinkCopied: boolean;
    onclose: () => void;
  }
  const { lesson, beat, link, isLinkCopied, onclose }: Props = $props();
  const tag = (name: string, attributes: string): string => `<${name} ${attributes}></${name}>`;
  const script = $derived(
    tag('script', `type="module" src="${escaped(new URL('embed/zootrope-figure.js', link).href)}"`),
  );
  const opening = $derived(
    `${script}<zootrope-figure lesson="${lesson}"${beat ? '' : ' view="ending"'} href="${escaped(link)}">`,
  );
  const closing = '</zootrope-figure>';
  const snippets = $derived({
    'In Markdown, with the plugin': [
      '```zootrope',
      `lesson: ${lesson}`,
      beat ? `beat: ${beat}` : 'view: ending',
      '```',
    ].join('\n'),
    'As an SVG file': `npx --offline zootrope figure ${lesson}${beat ? `/${beat}` : ' --view ending'} --out ${lesson}.svg`,
  });
</script>

<dialog
  popover
  aria-label="Share"
  ontoggle={({ newState }) => newState === 'closed' && onclose()}
  {@attach (dialog) => dialog.showPopover()}
>
  <header class="row">
    <p>{isLinkCopied ? '✓ The lesson’s link is copied.' : link}</p>
    <button
      type="button"
      class="quiet link"
      onclick={({ currentTarget }) => currentTarget.closest('dialog')!.hidePopover()}
    >
      Close
    </button>
  </header>
  <h3>Embed {beat ? 'its figures' : 'the two pictures'}</h3>
  {#await embedPicture(lesson, beat, link) then picture}
    <div role="group" aria-label="In any web page">
      <div class="row">
        <h4>In any web page</h4>
        <CopyButton text={opening + picture + closing} />
      </div>
      <pre>{opening}<span class="picture" aria-hidden="true">{picture}</span>{closing}</pre>
    </div>
  {:catch}
    <div role="alert">The code for a web page didn’t load. Check your connection, and reload the page.</div>
  {/await}
  {#each Object.entries(snippets) as [title, code] (title)}
    <div role="group" aria-label={title}>
      <div class="row">
        <h4>{title}</h4>
        <CopyButton text={code} />
      </div>
      <pre>{code}</pre>
    </div>
  {/each}
  <a class="quiet link" href="./manual-embed-lessons.html#show-the-closing-pictures">More about embedding</a>
</dialog>

<style>
  dialog {
    /* Keeps the link to the next lesson free. */
    inset: auto auto 64px calc(var(--edge) - 8px);
    width: min(420px, 100vw - 2 * var(--edge) + 16px);
    max-height: calc(100dvh - 72px);
    border: 1px solid var(--line);
    border-radius: 12px;
    padding: 4px 16px;
    background: var(--panel);
    box-shadow: 0 6px 24px #0003;
    color: var(--ink);
    font: 15px/1.35 var(--sans);
    overflow-wrap: anywhere;
  }
  .row {
    justify-content: space-between;
    gap: 12px;
    margin-block: 4px;
  }
  p {
    color: var(--holds-ink);
    font-weight: 600;
  }
  h3 {
    font: 640 20px/1.2 var(--serif);
  }
  h4 {
    margin: 0;
    font: inherit;
    font-weight: 600;
  }
  pre {
    margin: 0 0 10px;
    border-radius: 8px;
    padding: 8px 10px;
    background: var(--wash);
    font: 13px/1.35 var(--mono);
    white-space: pre-wrap;
  }
  /* Its markup is too long to show, but a selection includes all of it. */
  .picture {
    display: inline-block;
    max-width: 6ch;
    overflow: hidden;
    vertical-align: bottom;
    text-overflow: ellipsis;
    white-space: pre;
  }
  .quiet {
    flex: none;
    min-width: 40px;
    height: 40px;
    font-size: inherit;
  }
</style>
