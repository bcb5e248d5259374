import { presets, type Preset } from '../../machines/lock-service/presets.ts';
import type { Action } from '../parse/actions.ts';
import type { Counter } from '../parse/events.ts';
import { presetOf } from '../build/service-support.ts';
import type { Expectation, Script } from '../parse/script.ts';

/** @returns sentences that may fix a text and that it doesn't have yet. */
export function remediesFor({ declarations, settings }: Script): string[] {
  const has = (does: Action['does']) =>
    declarations.some(({ actions }) => actions.some((action) => action.does === does));
  const who = (...does: Action['does'][]) =>
    declarations.filter(({ actions }) => actions.some((action) => does.includes(action.does)));
  const written = declarations.flatMap(({ actions }) => actions).find((action) => action.does === 'write');
  const working = [...new Set(who('take', 'stand').flatMap(({ names }) => names))];
  const paying = who('pay').flatMap(({ names }) => names);
  const id = presetOf(settings);
  const preset: Preset | undefined = id && presets[id];
  // Stopping helps only if the client gets a notification that its usual program ignores.
  const notification = preset ? preset.insistsMs !== undefined && 'expired' : 'disconnected';
  return [
    ...(written && !has('check') ? [`the ${written.what} checks tokens`] : []),
    ...(paying.length > 0 && !has('useKey')
      ? [`${paying.join(' and ')} ${paying.length > 1 ? 'use' : 'uses'} a key`]
      : []),
    ...(notification && working.length > 0 && !has('stopWhen') && !has('goOn')
      ? [`${working.join(' and ')} ${working.length > 1 ? 'stop' : 'stops'} when ${notification}`]
      : []),
  ];
}

/** @returns the text with a sentence added after its last declaration. */
export function withSentence(text: string, { declarations }: Script, sentence: string): string {
  return text
    .split('\n')
    .toSpliced(Math.max(...declarations.map(({ line }) => line)), 0, sentence)
    .join('\n');
}

/** Whether harm was done, expected or not. @param holds whether the expectation is met. */
export function isHarm(claim: Expectation['claim'], holds: boolean): boolean {
  if (!isAboutHarm(claim)) return false;
  const { counter, least, most } = claim;
  if (counter.id === 'charge') return holds ? least > 1 : most === 1;
  return holds ? least > 0 : most === 0;
}

/** Whether an expectation counts something harmful. */
export function isAboutHarm(claim: Expectation['claim']): claim is Extract<Expectation['claim'], { counter: Counter }> {
  return (
    'counter' in claim &&
    ['lateWrite', 'lostUpdate', 'strayWrite', 'falseHolder', 'falseLeader', 'deadlock', 'charge'].includes(
      claim.counter.id,
    )
  );
}
