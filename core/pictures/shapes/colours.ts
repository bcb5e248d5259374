import { styleRules, type Ink, type StyleRule } from './looks.ts';

export type Theme = 'light' | 'dark';

/** The site’s own, as in web/style/tokens.css; a test keeps them equal. */
export const colours: Readonly<Record<Theme, Readonly<Record<string, string>>>> = {
  light: {
    ground: '#fbfaf6',
    panel: '#ffffff',
    ink: '#1d1f23',
    soft: '#5f636b',
    hair: '#e4e0d6',
    line: '#c9c4b6',
    waits: '#e69f00',
    'waits-ink': '#8f6200',
    holds: '#009e73',
    'holds-ink': '#007a59',
    calls: '#0072b2',
    'calls-ink': '#0069a6',
    doubtful: '#cc79a7',
    'doubtful-ink': '#a0447a',
    done: '#8b9097',
    violated: '#d55e00',
    'violated-ink': '#b34a00',
  },
  dark: {
    ground: '#14161a',
    panel: '#1b1e23',
    ink: '#e9e6df',
    soft: '#9aa0a8',
    hair: '#2c3037',
    line: '#444a53',
    waits: '#f0b232',
    'waits-ink': '#f0b232',
    holds: '#2fbf95',
    'holds-ink': '#2fbf95',
    calls: '#4aa3df',
    'calls-ink': '#4aa3df',
    doubtful: '#e29ac4',
    'doubtful-ink': '#e29ac4',
    done: '#6f757d',
    violated: '#f07b3a',
    'violated-ink': '#f07b3a',
  },
};

/** With those that no timeline uses, and that its SVG therefore doesn't declare. */
export const allColours: typeof colours = {
  light: { ...colours.light, wash: '#f3f0e8' },
  dark: { ...colours.dark, wash: '#20242a' },
};

/** Properties that only a style sheet can set, or that the whole drawing shares. */
const unpainted = ['--c', '--i', 'font-family', 'font-variant-numeric', 'user-select', 'white-space'];

/**
 * @returns how a shape looks, for a page that has none of our style sheets: the light colours as attributes, which everything that draws an
 * SVG understands, and those that differ in the dark also as a style that follows the page. With a theme, only that one.
 */
export function paintOf(is: string, look: string, theme?: Theme, rules = styleRules): Record<string, string> {
  const words = look.split(' ');
  const fitting = rules.filter(({ of = is, word }) => of === is && (word === undefined || words.includes(word)));
  const [general, special] = [fitting.filter(({ of }) => !of), fitting.filter(({ of }) => of)];
  return painted(Object.assign({}, ...[...general, ...special].map(({ sets }) => sets)) as StyleRule['sets'], theme);
}

export function painted(sets: StyleRule['sets'], theme?: Theme): Record<string, string> {
  const paint: Record<string, string> = {};
  const both: string[] = [];
  for (const [name, value] of Object.entries(sets)) {
    if (name === 'font-family' && typeof value === 'object' && value.ink === 'mono')
      paint[name] = 'Menlo,Consolas,monospace';
    // It has no attribute.
    if (name === 'white-space') both.push(`${name}:${value as string}`);
    if (unpainted.includes(name)) continue;
    if (typeof value === 'string') {
      paint[name] = value;
      continue;
    }
    const [day, night] = [colourOf(value, sets, 'light'), colourOf(value, sets, 'dark')];
    paint[name] = theme === 'dark' ? night : day;
    if (theme === undefined && day !== night) both.push(`${name}:light-dark(${day},${night})`);
  }
  return both.length === 0 ? paint : { ...paint, style: both.join(';') };
}

function colourOf({ ink, share = 100 }: Ink, sets: StyleRule['sets'], theme: Theme): string {
  const own = sets[`--${ink}`];
  const colour = typeof own === 'object' ? colourOf(own, sets, theme) : allColours[theme][ink]!;
  return share === 100 ? colour : mixed(colour, colours[theme]['panel']!, share / 100);
}

/** Fewer programs support `color-mix` than plain colours. */
function mixed(color: string, other: string, share: number): string {
  const channels = [1, 3, 5].map((at) => {
    const [a = 0, b = 0] = [color, other].map((colour) => parseInt(colour.slice(at, at + 2), 16));
    return Math.round(b + (a - b) * share)
      .toString(16)
      .padStart(2, '0');
  });
  return `#${channels.join('')}`;
}
