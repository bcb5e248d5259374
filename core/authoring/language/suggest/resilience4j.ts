/** Translates one circuit breaker of a pasted resilience4j configuration. Source of the defaults: its `CircuitBreakerConfig`. */
import { counted } from '../../../text/count.ts';
import { formatList } from '../../../text/sentence.ts';
import { parseText } from '../parse/parse-text.ts';
import { formatTime, normalizedLines } from '../parse/tokens.ts';
import {
  canonical,
  readConfiguration,
  splitConfiguration,
  Unresolved,
  valueOf,
  type Property,
} from './configuration.ts';

export interface Translation {
  /** Where the configuration begins. */
  line: number;
  message: string;
  notes: readonly string[];
  /** The text with the sentence in place of the configuration, unless that can't be read. */
  lines?: readonly string[];
}

const count = (value: string): number | undefined => (/^0*[1-9]\d{0,8}$/.test(value) ? Number(value) : undefined);

function percent(value: string): number | undefined {
  return /^\d+(?:\.\d+)?$/.test(value) && Number(value) > 0 && Number(value) <= 100 ? Number(value) : undefined;
}

const unitsMs: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

/** Spring's `10s`, where no unit means milliseconds, or ISO 8601's `PT1M30S`. */
function durationMs(value: string): number | undefined {
  const [, amount, unit = 'ms'] = /^(\d+)(ns|us|ms|s|m|h|d)?$/i.exec(value) ?? [];
  const [, ...parts] = /^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i.exec(value) ?? [];
  const isoMs = ['d', 'h', 'm', 's'].reduce((sum, part, at) => sum + Number(parts[at] ?? 0) * unitsMs[part]!, 0);
  const ms = Math.round(amount === undefined ? isoMs : Number(amount) * unitsMs[unit.toLowerCase()]!);
  return ms >= 1 ? ms : undefined;
}

/** The keys that a sentence has. */
const keys = {
  failureRateThreshold: { byDefault: '50', read: percent, wanted: 'a percentage such as 50' },
  slidingWindowType: {
    byDefault: 'COUNT_BASED',
    read: (value: string) => ['countbased', 'timebased'].find((type) => type === canonical(value)),
    wanted: 'COUNT_BASED or TIME_BASED',
  },
  slidingWindowSize: { byDefault: '100', read: count, wanted: 'a whole number from 1' },
  minimumNumberOfCalls: { byDefault: '100', read: count, wanted: 'a whole number from 1' },
  waitDurationInOpenState: { byDefault: '60s', read: durationMs, wanted: 'a duration such as 10s, 500ms or PT1M30S' },
  permittedNumberOfCallsInHalfOpenState: { byDefault: '10', read: count, wanted: 'a whole number from 1' },
};
type Key = keyof typeof keys;
type Values = { [K in Key]: NonNullable<ReturnType<(typeof keys)[K]['read']>> };

const allKeys = Object.keys(keys) as Key[];
const readKeys = [...allKeys, 'baseConfig'].map(canonical);
const breakerKeys = [...allKeys, 'slowCallRateThreshold'].map(canonical);

/** A whole application.yml fits. */
const maxCharacters = 50_000;

export function hasResilience4j(text: string): boolean {
  if (text.length > maxCharacters) return false;
  const words = canonical(splitConfiguration(text).configuration.join('\n'));
  return /resilience4j/.test(words) || breakerKeys.some((key) => words.includes(key));
}

/** @returns undefined if the text has no such configuration. */
export function translateResilience4j(text: string): Translation | undefined {
  if (!hasResilience4j(text)) return undefined;
  const { configuration, sentences } = splitConfiguration(text);
  const line = configuration.findIndex(Boolean) + 1;
  try {
    const others = normalizedLines(sentences.join('\n'));
    const { name, sentence, notes, caveats } = readBreaker(configuration, others);
    const caller = missingCaller(name, others);
    if (caller !== '') notes.push(`“${caller}” is added, since a breaker needs a caller`);
    const lines = others
      .toSpliced(line - 1, 1, caller, sentence, ...caveats.map((each) => `# ${each}`))
      .filter(Boolean);
    return { line, message: `As a sentence, that is “${sentence}”`, notes: [...notes, ...caveats], lines };
  } catch (error) {
    if (!(error instanceof Unresolved)) throw error;
    return { line, message: 'This resilience4j configuration can’t be translated', notes: [error.message] };
  }
}

/** The `caveats` say how the real breaker may differ from the sentence, so they stay in the text as comments. */
function readBreaker(configuration: readonly string[], lines: readonly string[]) {
  const { properties, used, skipped } = activeProperties(configuration);
  const { groups, outside } = groupsIn(properties);
  if (groups.length === 0) throw new Unresolved('There is no circuit breaker among the keys that were recognized');
  const chosen = chooseBreaker(groups, lines);
  const chain = inheritanceOf(chosen, groups);
  const settings: Settings = new Map(chain.toReversed().flatMap((group) => [...group.settings]));
  const { values, fallbacks } = readValues(settings, properties);
  const titleOf = ({ isShared, name }: Group) => (name ? `the ${isShared ? 'config' : 'instance'} “${name}”` : []);
  const unread = [...settings].filter(([key]) => !readKeys.includes(key)).map(([, { key }]) => key);
  const siblings = groups.filter((group) => group !== chosen && !group.isShared).map(({ name }) => `“${name}”`);
  const unset = allKeys.filter((name) => !settings.has(canonical(name)));
  const notes = [
    ...listed('Read from', [...chain.flatMap(titleOf), ...used]),
    ...listed('Other instances, which aren’t read:', siblings),
    ...listed('resilience4j’s default is used for', unset),
  ];
  const caveats = [...listed('Ignored:', [...unread, ...outside, ...skipped]), ...listed('Assumed unset:', fallbacks)];
  return { name: chosen.name, sentence: sentenceOf(values), notes, caveats };
}

const listed = (label: string, items: string[]): string[] =>
  items.length > 0 ? [`${label} ${formatList(items)}`] : [];

/** Later documents win. One for a profile counts if the file activates it, or if it is the first and no other has a breaker. */
function activeProperties(configuration: readonly string[]) {
  const all = readConfiguration(configuration);
  const common = all.flatMap(({ profile, properties }) => (profile ? [] : properties));
  const names = (valueOf(common, 'spring.profiles.active') ?? 'default').split(/, */);
  const active = all.filter(({ profile }) => !profile || profile.split(/, */).some((name) => names.includes(name)));
  const relevant = all.filter(({ properties }) => groupsIn(properties).groups.length > 0);
  if (!relevant.some((each) => active.includes(each))) active.push(...relevant.slice(0, 1));
  const profiles = (isActive: boolean) =>
    relevant.flatMap((each) =>
      each.profile && active.includes(each) === isActive ? `the profile “${each.profile}”` : [],
    );
  return { properties: active.flatMap(({ properties }) => properties), used: profiles(true), skipped: profiles(false) };
}

/** By canonical key: the key as it was written, and its value. */
type Settings = Map<string, { key: string; value: string }>;

/** An instance, or a config that instances share. */
interface Group {
  name: string;
  isShared: boolean;
  settings: Settings;
}

/** @returns the breakers, and resilience4j's other modules. */
function groupsIn(properties: readonly Property[]): { groups: Group[]; outside: string[] } {
  const groups = new Map<string, Group>();
  const outside = new Set<string>();
  const parents = new Set(
    properties.flatMap(({ path }) => {
      const at = path.findIndex((key) => breakerKeys.includes(canonical(key)));
      return at === -1 ? [] : path.slice(0, at).join('.');
    }),
  );
  for (const { path, value } of properties) {
    const keyAt = keyIndexOf(path, parents);
    if (keyAt === undefined) {
      if (value !== '' && path.includes('resilience4j')) outside.add(path.slice(0, 2).join('.'));
      continue;
    }
    const name = canonical(path[keyAt - 1]) === 'circuitbreaker' ? '' : (path[keyAt - 1] ?? '');
    const isShared = path[keyAt - 2] === 'configs' || (name === 'default' && keyAt === 1);
    const id = `${isShared}/${name}`;
    const group = groups.get(id) ?? { name, isShared, settings: new Map() };
    groups.set(id, group);
    const key = path[keyAt];
    if (key !== undefined && (value !== '' || readKeys.includes(canonical(key))))
      group.settings.set(canonical(key), { key, value: keyAt < path.length - 1 ? '{…}' : value });
  }
  return { groups: [...groups.values()], outside: [...outside] };
}

/**
 * @param parents the paths that have a breaker's key below them: a pasted fragment may lack `instances`.
 * @returns where in the path a breaker's own key is; undefined if it belongs to something else, such as a retry.
 */
function keyIndexOf(path: readonly string[], parents: ReadonlySet<string>): number | undefined {
  const section = path.findIndex((key) => ['instances', 'backends', 'configs'].includes(key));
  if (section === -1 || section === path.length - 1) {
    const at = path.findLastIndex((_, i) => parents.has(path.slice(0, i).join('.')));
    return at === -1 ? undefined : at;
  }
  return section === 0 || canonical(path[section - 1]) === 'circuitbreaker' ? section + 2 : undefined;
}

/** The instance or config that the text calls, or else the first instance, or else `default`. */
function chooseBreaker(groups: readonly Group[], lines: readonly string[]): Group {
  const rank = ({ isShared, name }: Group) => (isShared ? (name === 'default' ? 1 : 2) : 0);
  const ranked = groups.toSorted((a, b) => rank(a) - rank(b));
  const called = lines.map((line) => canonical(/^[^#]*?\bcalls? (?:the )?([\w.-]*\w)/i.exec(line)?.[1] ?? '#'));
  return ranked.find(({ name }) => called.includes(canonical(name))) ?? ranked[0]!;
}

/**
 * An instance inherits from its `baseConfig`, or else from the config of its own name alone, or else from `default`.
 * Source: `CommonCircuitBreakerConfigurationProperties.createCircuitBreakerConfig`.
 */
function inheritanceOf(chosen: Group, groups: readonly Group[]): Group[] {
  const config = (wanted: string) => groups.find(({ name, isShared }) => isShared && name === wanted);
  const baseOf = ({ settings }: Group) => settings.get('baseconfig')?.value;
  const implied = chosen.isShared || baseOf(chosen) ? undefined : (config(chosen.name) ?? config('default'));
  const chain = implied ? [chosen, implied] : [chosen];
  if (implied?.name === chosen.name) return chain;
  for (let name = baseOf(chain.at(-1)!); name; name = baseOf(chain.at(-1)!)) {
    const base = config(name);
    if (!base) throw new Unresolved(`Its baseConfig “${name}” is missing. Paste that too`);
    if (chain.includes(base)) throw new Unresolved(`The config “${name}” inherits from itself`);
    chain.push(base);
  }
  return chain;
}

/** @returns the values, and the variables whose fallbacks they use. */
function readValues(settings: Settings, properties: readonly Property[]): { values: Values; fallbacks: string[] } {
  const fallbacks: string[] = [];
  const entries = allKeys.map((name) => {
    const { byDefault, read, wanted } = keys[name];
    const { key = name, value = byDefault } = settings.get(canonical(name)) ?? {};
    const [, variable, fallback] = /^\$\{([^:{}]+)(?::([^{}]+))?\}$/.exec(value) ?? [];
    const defined = variable && valueOf(properties, variable);
    if (variable && defined === undefined) fallbacks.push(variable);
    const result = read(defined ?? fallback ?? value);
    if (result === undefined) throw new Unresolved(`The value “${value}” of ${key} can’t be read: write ${wanted}`);
    return [name, result];
  });
  return { values: Object.fromEntries(entries) as Values, fallbacks };
}

function sentenceOf(values: Values): string {
  const { slidingWindowSize: size, minimumNumberOfCalls: least, waitDurationInOpenState: waitMs } = values;
  const last = least < size ? `at least ${least} of the last ${size} calls` : `the last ${size} calls`;
  const calls = values.slidingWindowType === 'timebased' ? `at least ${least} calls in ${size} s` : last;
  const wait = waitMs <= 60_000 ? `${waitMs / 1000} s` : formatTime(waitMs);
  const trials = values.permittedNumberOfCallsInHalfOpenState;
  const isUsual = String(trials) === keys.permittedNumberOfCallsInHalfOpenState.byDefault;
  const halfOpen = isUsual ? '' : `, uses ${counted(trials, 'trial calls')}`;
  return `the breaker opens at ${values.failureRateThreshold} % of ${calls} for ${wait}${halfOpen}`;
}

/** @returns a line that calls the instance; empty if the text has a caller. */
function missingCaller(name: string, lines: readonly string[]): string {
  if (lines.some((line) => /^(?!#|expect)(?:[^:]*:)?[^%:]*[a-z]\d* calls? /i.test(line))) return '';
  const own = `app calls ${name}`;
  const isUsable = !['app', 'default', 'breaker'].includes(name) && parseText(own).diagnostics.length === 0;
  return isUsable ? own : 'app calls api';
}
