<!--
  The small print between the lines: a correction under its wrong words, and a verdict under its sentence. It lies outside
  CodeMirror's text, so that a screen reader doesn't read it as part of a sentence, and Tab reaches the corrections.
-->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import type { TextAnswer } from '../first-answer.ts';
  import type { Mistake } from './mistakes.ts';

  interface Props extends Pick<TextAnswer, 'judged' | 'untested' | 'warnings'> {
    /** A new object whenever CodeMirror has moved its lines. */
    layout: { view: EditorView };
    mistakes: readonly Mistake[];
    onput: (text: string) => void;
  }
  const { layout, mistakes, judged, untested, warnings = [], onput }: Props = $props();

  const gapNotes = {
    'ambiguous-number': 'not tested: a number is ambiguous',
    'fault-hits-nothing': 'hits nothing in this run',
    'fault-never-comes': 'never happens in this run',
    'cut-short': 'not tested: the run is cut short',
    'nothing-to-judge': 'not tested: there is nothing to count',
    'not-at-risk': 'not tested: it is never at risk',
    interrupted: 'not tested: the run was interrupted',
    unobserved: 'not tested: the run could not see it',
  };
  const looks = { '✓': 'holds', '✗': 'breaks', '?': 'untested', '!': 'untested' };
  /** For the only `expect` of a text, whose reason is in the verdict under the text. */
  const brief = { '✓': 'true', '✗': 'not true', '?': 'not tested', '!': 'true, with a caveat' };

  const corrections = $derived(firstOfEachLine(mistakes.filter(({ correction }) => correction)));
  const notes = $derived(
    firstOfEachLine([
      ...warnings.map(({ line, says }) => ({ line, look: 'untested', says })),
      ...untested.map(({ line, code }) => ({ line, look: 'untested', says: gapNotes[code] })),
      ...judged.map(({ line, mark, says }) => ({
        line,
        look: looks[mark],
        says: `${mark} ${judged.length > 1 ? says : brief[mark]}`,
      })),
    ]).filter(({ line }) => !corrections.some((each) => each.line === line)),
  );

  /** Only one row of small type fits between two lines. */
  function firstOfEachLine<Note extends { line: number | undefined }>(
    all: readonly Note[],
  ): (Note & { line: number })[] {
    return all.filter(
      (note, at): note is Note & { line: number } =>
        note.line !== undefined && all.findIndex(({ line }) => line === note.line) === at,
    );
  }

  function topUnder(line: number): number {
    const { state, documentPadding } = layout.view;
    const { from } = state.doc.line(Math.min(line, state.doc.lines));
    return documentPadding.top + layout.view.lineBlockAt(from).bottom - 9;
  }

  /** Puts a correction under its words, or further left if it is too long to fit there. */
  function placeUnder({ line, from }: Mistake) {
    return (node: HTMLElement) => {
      const { view } = layout;
      const origin = view.dom.getBoundingClientRect();
      // CodeMirror doesn't render lines that are far from the window.
      const word = view.coordsAtPos(Math.min(from, view.state.doc.length));
      node.style.top = `${word ? word.bottom - origin.top : topUnder(line)}px`;
      node.style.left = `${Math.min(word ? word.left - origin.left : 0, origin.width - node.offsetWidth)}px`;
    };
  }
</script>

{#each corrections as mistake (mistake.line)}
  {@const { wrong, right, text } = mistake.correction!}
  <button
    type="button"
    class="no-print"
    title={mistake.message}
    onmousedown={(event) => event.preventDefault()}
    onclick={() => onput(text)}
    {@attach placeUnder(mistake)}
  >
    {right || 'leave out'}<span class="unseen"> instead of “{wrong}” in line {mistake.line}</span>
  </button>
{/each}
{#each notes as { line, look, says } (line)}
  <p class="no-print {look}" style:top="{topUnder(line)}px"><span class="unseen">Line {line}:</span> {says}</p>
{/each}

<style>
  p,
  button {
    position: absolute;
    max-width: calc(100% - var(--editor-left));
    font: 500 14px/18px var(--sans);
    white-space: nowrap;
  }
  p {
    left: var(--editor-left);
    overflow: hidden;
    text-overflow: ellipsis;
    pointer-events: none;
  }
  button,
  .breaks {
    color: var(--violated-ink);
  }
  .holds {
    color: var(--holds-ink);
  }
  .untested {
    color: var(--waits-ink);
  }
  /* A target of 40 px, which reaches into the word above. */
  button::after {
    content: '';
    position: absolute;
    inset: -11px -7px;
  }
  button:hover {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
