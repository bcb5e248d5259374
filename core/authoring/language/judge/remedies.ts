import { typedName, typedStore, type Spelled } from '../parse/spellings.ts';
import { presets, type Preset } from '../../../machines/lock-service/presets.ts';
import { counted } from '../../../text/count.ts';
import { inSingular } from '../parse/form.ts';
import type { Action } from '../parse/actions.ts';
import { presetOf } from '../build/service-support.ts';
import type { Script, Assertion, CountAssertion, Declaration } from '../parse/script.ts';
import { findAction, findInAny } from '../build/participants.ts';
import { lockHarms } from '../parse/events.ts';

/** @returns sentences that may fix a text and that it doesn't have yet. */
export function remediesFor({ declarations, settings, spellings }: Script): string[] {
  const has = (does: Action['does']) => findInAny(declarations, does) !== undefined;
  const namesThat = (...does: Action['does'][]) =>
    declarations.flatMap(({ names, actions }) => (actions.some((action) => does.includes(action.does)) ? names : []));
  const sentence = (names: readonly string[], verb: string, rest: string) =>
    names.length === 0
      ? []
      : [
          `${names.map((id) => typedName(id, { spellings })).join(' and ')} ${verb}${names.length > 1 ? '' : 's'} ${rest}`,
        ];
  const written = findInAny(declarations, 'write');
  const working = [...new Set(namesThat('take', 'stand'))];
  const id = presetOf(settings);
  const preset: Preset | undefined = id && presets[id];
  // Stopping helps only if the client gets a notification that its usual program ignores.
  const notification = preset ? preset.insistsMs !== undefined && 'expired' : 'disconnected';
  return [
    ...(written && !has('check') ? [tokenCheckFor(written.what, { spellings })] : []),
    ...(has('useKey') ? [] : sentence(namesThat('pay'), 'use', 'a key')),
    ...(notification && !has('stopWhen') && !has('goOn') ? sentence(working, 'stop', `when ${notification}`) : []),
  ];
}

/** @returns lines that may keep callers within a service's limits. */
export function overloadRemedies({ declarations, spellings }: Script): string[] {
  const [quota, capacity] = [findInAny(declarations, 'allow'), findInAny(declarations, 'serve')];
  const service = declarations.find(({ actions }) => findAction(actions, 'allow') ?? findAction(actions, 'serve'));
  if (!service) return [];
  const callers = declarations.filter(({ actions }) => findAction(actions, 'call')?.target === service.names[0]);
  const keep = (count: number, per: string) => `keep to ${counted(count, 'calls')} ${per}`;
  // At exactly the limit, the network's jitter can push a call into the next window.
  const paces = quota
    ? [quota.count, Math.floor(0.9 * quota.count)].map((count) =>
        keep(count, quota.perMs === 1000 ? 'a second' : 'a minute'),
      )
    : [];
  const clauses = [...paces, ...(capacity ? [keep(capacity.count, 'at a time')] : []), 'use Retry-After'];
  return clauses.map((clause) => callers.map((caller) => sentenceAbout(caller, clause, { spellings })).join('\n'));
}

/** @param clause in the plural, such as `try once`. */
export function sentenceAbout(
  { names, isCrowd }: Pick<Declaration, 'names' | 'isCrowd'>,
  clause: string,
  script: Spelled,
): string {
  const written = names.map((id) => typedName(id, script));
  if (names.length === 1) return `${written[0]} ${inSingular(clause)}`;
  if (isCrowd) return `${names.length} ${written[0]!.replace(/-1(?="?$)/, 's')} ${clause}`;
  return `${written.slice(0, -1).join(', ')} and ${written.at(-1)} ${clause}`;
}

/** `the report checks tokens`, `the invoices check tokens`. */
export function tokenCheckFor(what: string, script: Spelled): string {
  const store = typedStore(what, script);
  return `${store} ${/^the .*[^siu]s$/.test(store) ? 'check' : 'checks'} tokens`;
}

/** @returns the text with a sentence added after its last declaration. */
export function withSentence(text: string, { declarations }: Script, sentence: string): string {
  return text
    .split('\n')
    .toSpliced(Math.max(...declarations.map(({ line }) => line)), 0, sentence)
    .join('\n');
}

/** Whether harm was done, expected or not. @param holds whether the expectation is met. */
export function isHarm(claim: Assertion, holds: boolean): boolean {
  if (!('counter' in claim)) return false;
  const { counter, least, most } = claim;
  if (!isAboutHarm(claim) && counter.id !== 'throttledCall' && counter.id !== 'failedCall') return false;
  if (counter.id === 'charge') return holds ? least > 1 : most === 1;
  return holds ? least > 0 : most === 0;
}

/** Whether an expectation counts something harmful. */
export function isAboutHarm(claim: Assertion): claim is CountAssertion {
  return 'counter' in claim && [...lockHarms, 'charge'].includes(claim.counter.id);
}
