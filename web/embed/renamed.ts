import { nameOf } from '../../core/text/names.ts';
import { escaped } from '../../core/text/escaped.ts';
import type { EmbeddedFigure } from './figure.ts';

/**
 * Renames participants throughout a figure and its text. The export of `embed/names.js`. Limitation: names are replaced
 * in finished strings, so an ordinary word that equals a name is replaced too.
 *
 * @param names `ana=scheduler-a, bo=scheduler-b`
 * @throws {RangeError} for an unknown participant.
 */
export function renamed(names: string, shown: EmbeddedFigure): EmbeddedFigure {
  const pairs = names.split(/,|\s+(?=[\w-]+=)/).flatMap((pair) => {
    const [, from = '', to = ''] = /^\s*([^=]*?)\s*=\s*(.*?)\s*$/s.exec(pair) ?? [];
    return to === '' ? [] : [[nameOf(from), to] as const];
  });
  if (pairs.length === 0) throw new RangeError(`"names" takes pairs of names, such as ana=scheduler-a, not "${names}"`);
  const newNames = new Map(pairs);
  const all = [...newNames.keys()];
  const unknown = all.find((name) => !shown.figure.lanes.some((lane) => lane.name === name));
  if (unknown !== undefined) throw new RangeError(`this figure has no participant "${unknown}"`);
  const any = new RegExp(`(?<![\\w-])(?:${all.map((name) => name.replace(/\W/g, '\\$&')).join('|')})(?![\\w-])`, 'g');
  const rename = <T>(value: T): T =>
    JSON.parse(JSON.stringify(value), (key, field: unknown) => {
      if (typeof field !== 'string') return field;
      return field.replace(any, (name) => (key === 'html' ? escaped(newNames.get(name)!) : newNames.get(name)!));
    }) as T;
  const { figure, stops, title, turn } = shown;
  return {
    ...shown,
    ...rename({ figure, stops, title }),
    ...(turn && { turn: { ...rename(turn), attempt: async (value) => rename(await turn.attempt(value)) } }),
  };
}
