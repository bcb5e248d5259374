import { ink, looks, type StyleRule, styleSheetOf, when } from '../../shapes/looks.ts';

const round = { 'stroke-linecap': 'round', 'stroke-linejoin': 'round' };

/** The looks that only the stage has. */
export const stageRules: readonly StyleRule[] = [
  { of: 'text', word: 'mono', sets: { 'font-family': ink('mono'), 'font-weight': '400', 'white-space': 'pre' } },
  { of: 'text', word: 'onwaits', sets: { fill: '#1d1f23' } },
  when('box', { fill: ink('wash') }),
  when('plate', { fill: ink('ground'), stroke: ink('line'), 'stroke-width': '1' }),
  when('lit', { fill: ink('panel'), stroke: ink('soft'), 'stroke-width': '1.5' }),
  when('listing', { fill: ink('panel'), stroke: ink('hair'), 'stroke-width': '1' }),
  when('tint', { fill: ink('c', 20) }),
  when('solid', { fill: ink('i') }),
  when('outlined', { fill: ink('ground'), stroke: ink('i'), 'stroke-width': '1.25' }),
  when('trough', { fill: ink('line'), 'fill-opacity': '.45' }),
  when('wire', { fill: 'none', stroke: ink('line'), 'stroke-width': '1.5' }),
  when('tip', { fill: ink('line') }),
  when('dotted', { 'stroke-dasharray': '2 5', 'stroke-linecap': 'round' }),
  when('frost', { fill: 'none', stroke: ink('done'), 'stroke-width': '1.25', 'stroke-opacity': '.22' }),
  when('dial', { fill: ink('panel'), stroke: ink('hair'), 'stroke-width': '5' }),
  when('ailing', { fill: ink('c'), 'fill-opacity': '.12' }),
  when('planned', { fill: ink('c'), 'fill-opacity': '.2', stroke: ink('c') }),
  when('channel', { fill: 'none', stroke: ink('line'), 'stroke-opacity': '.3', 'stroke-width': '18', ...round }),
  when('ghostly', { 'stroke-width': '1.75', 'stroke-dasharray': '3 2.5' }),
  when('dim', { opacity: '.18' }),
  { of: 'text', word: 'muted', sets: { fill: ink('soft'), stroke: 'none', 'font-weight': '300' } },
  when('spotlight', { fill: 'none', stroke: ink('calls'), 'stroke-width': '3.5', 'stroke-opacity': '.8' }),
  when('round', round),
  when('scored', { stroke: ink('ground') }),
  when('struck', { 'text-decoration': 'line-through' }),
  when('medium', { 'stroke-width': '3' }),
  when('heavy', { 'stroke-width': '5' }),
  when('slim', { 'stroke-width': '10' }),
  ...[0, 1, 2, 3, 4].map((fifths) =>
    when(`o${fifths}`, { 'fill-opacity': `${fifths / 5}`, 'stroke-opacity': `${fifths / 5}` }),
  ),
];

/**
 * The timeline's looks, and those that only the stage has. Every timeline on a page brings its looks again, so the
 * stage's own need the more specific selector to win over one that comes later.
 */
export const stageLooks = looks + styleSheetOf(stageRules).replaceAll(/^(?=.)/gm, 'svg ');
