import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import { escaped } from '../../../core/text/escaped.ts';
import { nameOf } from '../../../core/text/names.ts';

/** Reads `names`, of an element or a fence. @throws {RangeError} for an unknown participant. */
export function newNamesIn(names: string, figure: Timeline): Map<string, string> {
  const pairs = names.split(/,|\s+(?=[\w-]+=)/).flatMap((pair) => {
    const [, from = '', to = ''] = /^\s*([^=]*?)\s*=\s*(.*?)\s*$/s.exec(pair) ?? [];
    return to === '' ? [] : [[nameOf(from), to] as const];
  });
  if (pairs.length === 0) throw new RangeError(`"names" takes pairs of names, such as ana=scheduler-a, not "${names}"`);
  const newNames = new Map(pairs);
  const all = [...newNames.keys()];
  const unknown = all.find((name) => !figure.lanes.some((lane) => lane.name === name));
  if (unknown !== undefined) throw new RangeError(`this figure has no participant "${unknown}"`);
  return newNames;
}

/**
 * @returns a copy of plain data with the new names in all its strings. Limitation: names are replaced in finished
 *   strings, so an ordinary word that equals a name is replaced too.
 */
export function withNewNames<T>(newNames: ReadonlyMap<string, string>, data: T): T {
  const all = [...newNames.keys()].map((name) => name.replace(/\W/g, '\\$&'));
  const any = new RegExp(`(?<![\\w-])(?:${all.join('|')})(?![\\w-])`, 'g');
  const rename = (value: unknown, key?: string): unknown => {
    if (typeof value === 'string')
      return value.replace(any, (name) => (key === 'html' ? escaped(newNames.get(name)!) : newNames.get(name)!));
    if (Array.isArray(value)) return value.map((item) => rename(item));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, rename(field, name)]));
  };
  return rename(data) as T;
}
