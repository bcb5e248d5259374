import { EditorView } from '@codemirror/view';

/** The site's colours. The font and the padding come from Editor.svelte, which gives its textarea the same ones. */
export const theme = EditorView.theme({
  '&': { flex: '1 0 auto', color: 'var(--ink)' },
  '&.cm-focused': { outline: 'none' },
  // The editor grows with its text, and the box around it scrolls.
  '.cm-scroller': { flex: '1 0 auto', height: 'auto', overflow: 'visible', font: 'inherit' },
  '.cm-content': { minWidth: '0', padding: 'var(--editor-top, 4px) 0 var(--editor-bottom, 4px)' },
  '.cm-scroller .cm-content': { outline: 'none', caretColor: 'var(--ink)' },
  '.cm-line': { padding: '0 var(--editor-right, 6px) 0 var(--editor-left, 6px)' },
  '.cm-placeholder': { color: 'var(--soft)' },
  '.cm-lintRange-error': {
    paddingBottom: '0',
    backgroundImage: 'none',
    textDecorationLine: 'underline',
    textDecorationStyle: 'wavy',
    textDecorationColor: 'var(--violated)',
    textDecorationThickness: '1px',
    textDecorationSkipInk: 'none',
    textUnderlineOffset: '3px',
  },
  '.cm-lintPoint:after': { borderBottomColor: 'var(--violated)' },
  '.cm-tooltip': {
    border: '1px solid var(--line)',
    borderRadius: '8px',
    background: 'var(--panel)',
    boxShadow: '0 4px 16px rgb(0 0 0 / 0.18)',
    color: 'var(--ink)',
    font: '14px/1.35 var(--sans)',
    letterSpacing: 'normal',
  },
  '.cm-diagnostic': { maxWidth: 'min(480px, 90vw)', border: '0', padding: '6px 10px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    minWidth: 'min(220px, 90vw)',
    maxWidth: 'min(520px, 90vw)',
    maxHeight: '15em',
    borderRadius: '7px',
    fontFamily: 'inherit',
    scrollbarWidth: 'thin',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: 'var(--option-padding) 10px', lineHeight: '20px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': { background: 'var(--ink)', color: 'var(--ground)' },
  '.cm-completionMatchedText': { fontWeight: '700', textDecoration: 'none' },
  '.cm-completionDetail': { marginLeft: '1em', color: 'var(--soft)', fontStyle: 'normal' },
  '[aria-selected] > .cm-completionDetail': { color: 'inherit' },
  '.cm-tooltip.cm-completionInfo': { padding: '6px 10px', whiteSpace: 'normal' },
  // Without room beside the list, a description would cover its options. CodeMirror places it with inline styles.
  '.cm-tooltip.cm-completionInfo[class*="-narrow"]': { inset: '100% 0 auto !important', width: 'auto' },
  '.cm-tooltip-above > .cm-tooltip.cm-completionInfo[class*="-narrow"]': { inset: 'auto 0 100% !important' },
});
