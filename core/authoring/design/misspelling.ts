import type { DesignPlan, MissingName } from '../../machines/program/design-protocol.ts';
import { wordsIn, type SourceNames } from '../sandbox/source-names.ts';
import { didYouMean } from '../../text/did-you-mean.ts';
import type { DesignDiagnostic } from './design.ts';
import type { FieldHistory } from './field-history.ts';

interface NameSources {
  plan: DesignPlan;
  names: SourceNames;
  /** Of this run, and of the run as written. */
  histories: readonly FieldHistory[];
}

/** A claim that reads what nothing can set would pass whatever happens. @returns the error, if that is so. */
export function misspelling(missing: MissingName, sources: NameSources): DesignDiagnostic | undefined {
  if (canBeSet(missing, sources) || wasSet(missing, sources)) return undefined;
  const { who, name, isKey, line, known } = missing;
  const owner = sources.plan.columns.find(({ id }) => id === who)?.name;
  const changed = sources.histories.flatMap(({ latest }) => [...(latest.get(who ?? '')?.keys() ?? [])]);
  const meant =
    didYouMean(name, [...new Set([...known, ...changed])]) ??
    (owner === undefined && known.length === 1 ? known[0] : undefined);
  const remedy =
    meant === undefined
      ? 'Check its spelling, or declare it with its first value.'
      : `Did you mean ${JSON.stringify(meant)}?`;
  const what = owner === undefined ? 'the property' : `${owner}’s ${isKey ? 'key' : 'field'}`;
  return {
    line,
    message: `This claim reads ${what} ${JSON.stringify(name.slice(0, 80))}, which nothing sets. ${remedy}`,
  };
}

/** Properties of what JavaScript, a participant or ZooKeeper provides. */
const providedNames = [
  'length',
  'size',
  'name',
  'message',
  'code',
  'status',
  'memory',
  'token',
  'state',
  'data',
  'stat',
  'version',
  'path',
  'type',
  'value',
  'reason',
];

/** Finds a typo in a part of a claim that may never be evaluated: after `&&` or `?.`, or in a callback over an empty list. */
export function unreadMisspelling(sources: NameSources): DesignDiagnostic | undefined {
  const { claimed, assigned, keys } = sources.names;
  const known = [...new Set([...keys, ...assigned, ...providedNames])];
  for (const [name, line] of claimed) {
    if (known.includes(name) || name in Math || name in Number || didYouMean(name, known) === undefined) continue;
    if (sources.histories.some(({ latest }) => [...latest.values()].some((fields) => fields.has(name)))) continue;
    const error = misspelling({ name, isKey: false, line, known }, sources);
    if (error) return error;
  }
  return undefined;
}

function canBeSet({ who, name, isKey }: MissingName, { plan, names }: NameSources): boolean {
  const isStore = plan.columns.some(({ id, kind }) => id === who && kind === 'store');
  const mayBeComputed = who === undefined || isKey || isStore || names.hasComputedWrites;
  if (mayBeComputed && wordsIn(name).every((word) => names.words.has(word))) return true;
  return names.assignedOutsideMethods.has(name) && plan.starts.some((start) => start.who === who);
}

function wasSet({ who, name }: MissingName, { histories }: NameSources): boolean {
  if (who !== undefined) return histories.some(({ latest }) => latest.get(who)?.has(name));
  const key = `${JSON.stringify(name)}:`;
  return histories.some(({ updates }) =>
    updates.some(({ update }) => update.changes.some(([, json]) => json?.includes(key))),
  );
}
