/** A colour: one of the site’s tokens, or what a look has set as its own, `c` for areas and `i` for letters. */
export interface Ink {
  ink: string;
  /** The percentage of it that is mixed into the panel colour; 100 by default. */
  share?: number;
}

export interface StyleRule {
  /** Only for these shapes. */
  of?: 'text';
  /** Only for looks with this word. */
  word?: string;
  sets: Readonly<Record<string, string | Ink>>;
}

export const ink = (name: string, share?: number): Ink => ({ ink: name, share });
const tone = (word: string, area = word, letters = `${area}-ink`): StyleRule => {
  return { word, sets: { '--c': ink(area), '--i': ink(letters) } };
};
export const when = (word: string, sets: StyleRule['sets']): StyleRule => ({ word, sets });
const [own, ground] = [ink('c'), ink('ground')];

/** How shapes look. Later rules win, except that those for one sort of shape win over those for all. */
export const styleRules: readonly StyleRule[] = [
  { sets: { '--c': ink('done'), '--i': ink('soft') } },
  tone('holds'),
  tone('waits'),
  tone('doubtful'),
  tone('calls'),
  tone('harm', 'violated'),
  tone('ink', 'ink', 'ink'),
  {
    of: 'text',
    sets: {
      fill: ink('i'),
      'font-family': ink('sans'),
      'font-weight': '500',
      'font-variant-numeric': 'tabular-nums',
      'user-select': 'none',
    },
  },
  { of: 'text', word: 'strong', sets: { 'font-weight': '700' } },
  when('halo', { 'paint-order': 'stroke', stroke: ground, 'stroke-width': '4px', 'stroke-linejoin': 'round' }),
  // The colours of bars are light enough for dark letters in both themes.
  { of: 'text', word: 'onbar', sets: { fill: '#0b0c0e' } },
  when('onhatch', { 'stroke-width': '9px' }),
  { of: 'text', word: 'onpill', sets: { fill: ground } },
  {
    of: 'text',
    word: 'onrows',
    sets: { fill: ground, 'paint-order': 'stroke', stroke: own, 'stroke-width': '6px', 'stroke-linejoin': 'round' },
  },
  when('backdrop', { fill: ground }),
  when('fill', { fill: own }),
  when('pale', { fill: own, 'fill-opacity': '.45' }),
  when('band', { fill: own, 'fill-opacity': '.15' }),
  when('wedge', { fill: ink('soft'), 'fill-opacity': '.55' }),
  when('line', { fill: 'none', stroke: own, 'stroke-width': '2' }),
  when('thick', { 'stroke-width': '3' }),
  when('hatch', { fill: 'none', stroke: own, 'stroke-width': '3' }),
  when('thinly', { 'stroke-width': '1.25' }),
  when('ground', { fill: ink('c', 15), stroke: own, 'stroke-width': '1.5' }),
  when('paper', { fill: ink('panel'), stroke: ink('line'), 'stroke-width': '1.5' }),
  when('dashed', { fill: 'none', stroke: own, 'stroke-width': '1.5', 'stroke-dasharray': '4 4' }),
  when('hollow', { fill: ground, stroke: own, 'stroke-width': '1.5' }),
  when('light', { fill: ink('c', 38) }),
  when('under', { fill: ink('c', 28) }),
  when('hair', { fill: 'none', stroke: ink('hair'), 'stroke-width': '1' }),
  when('pointer', { fill: 'none', stroke: ink('soft'), 'stroke-width': '1.5' }),
  when('grip', { fill: ink('panel'), stroke: ink('ink'), 'stroke-width': '2' }),
];

/**
 * The rules as a style sheet, for both painters. Selectors are on `data-look`, so that no style of a page that a figure
 * is pasted into collides with them. Colours are the site's tokens; a standalone SVG brings its own.
 */
export const looks = styleSheetOf(styleRules);

export function styleSheetOf(rules: readonly StyleRule[]): string {
  const lines = rules.map(({ of = '', word, sets }) => {
    const all = Object.entries(sets).map(
      ([name, value]) => `${name}:${typeof value === 'string' ? value : cssOf(value)}`,
    );
    return `${of}[data-look${word === undefined ? '' : `~=${word}`}]{${all.join(';')}}\n`;
  });
  return `\n${lines.join('')}`;
}

function cssOf({ ink: name, share }: Ink): string {
  return share === undefined ? `var(--${name})` : `color-mix(in srgb,var(--${name}) ${share}%,var(--panel))`;
}
