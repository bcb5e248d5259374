import { EditorView } from '@codemirror/view';

const stroke = '.cm-line:not(:has(> br:only-child, > .cm-placeholder))::before';
const list = '.cm-tooltip.cm-tooltip-autocomplete > ul';

/** Adds to the theme of all editors, and is listed before it, so that it wins. */
export const theme = EditorView.theme({
  // A finger that moves sideways drags a number. The property has no effect on an inline element, such as the number itself.
  '.cm-content': { touchAction: 'pan-y pinch-zoom' },
  '.cm-line': { position: 'relative' },
  // One stroke per sentence, however many rows it takes.
  [stroke]: {
    content: '""',
    position: 'absolute',
    inset: '9px auto 9px 0',
    width: '2px',
    background: 'var(--stroke, var(--line))',
    transition: 'background 0.2s',
  },
  '&.cm-focused': { '--stroke': 'var(--ink)' },
  '.cm-line:has(.cm-lintRange)': { '--stroke': 'var(--violated)' },
  '.control': {
    // The target is as tall as its row.
    padding: '8px 0',
    borderRadius: '4px',
    backgroundClip: 'content-box',
    textDecorationLine: 'underline',
    textDecorationThickness: '1px',
    textDecorationColor: 'var(--line)',
    textDecorationSkipInk: 'none',
    textUnderlineOffset: '5px',
    cursor: 'pointer',
  },
  '.number': {
    textDecorationStyle: 'dotted',
    textDecorationThickness: '2px',
    textDecorationColor: 'var(--soft)',
    cursor: 'ew-resize',
  },
  '.control:hover, .picked': {
    backgroundColor: 'color-mix(in srgb, var(--ink) 9%, transparent)',
    textDecorationColor: 'var(--ink)',
  },
  '.cm-tooltip': { textIndent: '0' },
  '.cm-diagnosticAction': {
    display: 'block',
    minHeight: '32px',
    margin: '6px 0 2px',
    padding: '0 10px',
    borderRadius: '6px',
    background: 'var(--ink)',
    color: 'var(--ground)',
  },
  [list]: { maxHeight: 'none', font: '17px/1.25 var(--serif)', whiteSpace: 'normal' },
  [`${list} > li`]: { display: 'flex', alignItems: 'center', minHeight: '34px' },
  '@media (hover: hover)': {
    [`${list} > li:hover:not([aria-selected])`]: { background: 'var(--wash)' },
    [`${list} > li[aria-selected]::after, ${list}:not(:has([aria-selected])) > li:first-child::after`]: {
      content: '"Tab" / ""',
      marginLeft: 'auto',
      paddingLeft: '16px',
      font: '13px/1.3 var(--sans)',
      opacity: '0.75',
    },
  },
  '@media print': { '.control': { textDecorationLine: 'none' } },
});
