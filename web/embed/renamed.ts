import { nameOf } from '../../core/text/names.ts';
import { escaped } from '../../core/frame/figure/svg.ts';
import type { EmbeddedFigure } from './figure.ts';

/**
 * Puts other names on those who take part, wherever a figure or its words say them. What `embed/names.js` exports.
 *
 * @param names `ana=scheduler-a, bo=scheduler-b`
 * @throws {RangeError} for somebody who is not there.
 */
export function renamed(names: string, shown: EmbeddedFigure): EmbeddedFigure {
  const pairs = names.split(/,|\s+(?=[\w-]+=)/).flatMap((pair) => {
    const [, from = '', to = ''] = /^\s*([^=]*?)\s*=\s*(.*?)\s*$/s.exec(pair) ?? [];
    return to === '' ? [] : [[nameOf(from), to] as const];
  });
  if (pairs.length === 0)
    throw new RangeError(`"names" takes who is called what, such as ana=scheduler-a, not "${names}"`);
  const told = new Map(pairs);
  const all = [...told.keys()];
  const stranger = all.find((name) => !shown.figure.lanes.some((lane) => lane.name === name));
  if (stranger !== undefined) throw new RangeError(`nobody in this figure is called "${stranger}"`);
  const any = new RegExp(`(?<![\\w-])(?:${all.map((name) => name.replace(/\W/g, '\\$&')).join('|')})(?![\\w-])`, 'g');
  const put = <Said>(said: Said): Said =>
    JSON.parse(JSON.stringify(said), (key, value: unknown) => {
      if (typeof value !== 'string') return value;
      return value.replace(any, (name) => (key === 'html' ? escaped(told.get(name)!) : told.get(name)!));
    }) as Said;
  const { figure, stops, title, turn } = shown;
  return {
    ...shown,
    ...put({ figure, stops, title }),
    ...(turn && { turn: { ...put(turn), attempt: async (value) => put(await turn.attempt(value)) } }),
  };
}
