import { nameOf } from '../../text/names.ts';

/**
 * Lanes name an actor like a person: `Ana`, `billing 2`. But an author who wrote `billing-2` looks for that spelling.
 *
 * @returns what puts the names back into anything that is said of a run.
 */
export function asWritten(names: readonly string[]): <Said>(said: Said) => Said {
  const isMachine = (name: string) => /[-_\d]/.test(name);
  if (!names.some(isMachine)) return (said) => said;
  const told = new Map(names.map((name) => [nameOf(name), name]));
  const longestFirst = [...told.keys()].sort((a, b) => b.length - a.length);
  const any = new RegExp(`(?<![\\w-])(${longestFirst.join('|')})(?![\\w-])`, 'giu');
  const put = (text: string) => text.replace(any, (found) => told.get(found) ?? told.get(found.toLowerCase()) ?? found);
  const inside = (said: unknown): unknown => {
    if (typeof said === 'string') return put(said);
    if (Array.isArray(said)) return said.map(inside);
    if (typeof said !== 'object' || said === null) return said;
    return Object.fromEntries(
      Object.entries(said).map(([key, value]) => [key, untold.has(key) ? value : inside(value)]),
    );
  };
  return (said) => inside(said) as typeof said;
}

/** Fields that name something, and aren't read by anybody. */
const untold = new Set(['id', 'from', 'to', 'between', 'look', 'tone']);
