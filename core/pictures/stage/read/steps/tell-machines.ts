/** Tells what a process does by itself, when a timer fires or its scenario tells it to. */
import { errorIn, isSuccess } from '../../../../analysis/facts/calls.ts';
import { stepsWith } from '../../../../analysis/facts/steps.ts';
import { describeCommit, describeElection } from '../../../../machines/agreement/replicated-log-wording.ts';
import { describeItem } from '../../../../machines/lock/scheduled-job-wording.ts';
import { numberOf, operationOf, textOf } from '../../../../trace/fields.ts';
import { machineOf } from '../../../../trace/participant-of.ts';
import type { StageCast } from './cast.ts';
import type { Episode } from './episodes.ts';
import { type Doing, effectIn, newStates, quoted, reactionOf, type Teller, type Telling, telling } from './telling.ts';

/** Tells the effects that only record what a machine has done. */
export function effectTeller(cast: StageCast): Teller {
  const lastUses = new Map<string, string>();
  const [writer, another] = cast.addressesOf('writer');
  const writes = writer !== undefined && another === undefined ? stepsWith(cast.run.trace, 'knows', writer) : [];
  return (episode) => {
    const use = effectIn(episode, 'uses') ?? effectIn(episode, 'acts');
    if (!use) return tellEffect(cast, episode);
    const { step, effect } = use;
    const [name, value] = [cast.name(step.actor), textOf(effect, 'value') ?? 'no value'];
    const latest = writes.findLast(({ seq }) => seq < step.seq)?.effects.findLast(({ type }) => type === 'knows');
    const current = textOf(latest, 'value');
    const isStale =
      current !== undefined && current !== value && Number(latest!['version']) > Number(effect['version']);
    const verb = effect.type === 'acts' ? 'acts on' : 'uses';
    if (isStale)
      return telling(
        step.actor,
        `${name} still ${verb} ${quoted(value)}, although the value is now ${quoted(current)}.`,
        `${verb} the old value`,
        { lineAt: step },
      );
    const rank = lastUses.get(step.actor) === value ? 'silent' : 'change';
    lastUses.set(step.actor, value);
    const does = textOf(effect, 'value') === undefined ? `${verb} no value` : `${verb} the value ${quoted(value)}`;
    return telling(step.actor, `${name} ${does}.`, does, { rank, lineAt: step });
  };
}

function tellEffect(cast: StageCast, episode: Episode): Telling | undefined {
  const { first } = episode;
  const transfers = episode.received ? [episode.received] : [];
  if (first.kind === 'step' && first.event.type.startsWith('xstate.after.holdDeadline.')) {
    const text = `${cast.name(first.actor)}’s work has taken too long, and its timeout ends it.`;
    return telling(first.actor, text, 'times out', { rank: 'change' });
  }
  const settled = effectIn(episode, 'settled');
  if (settled && machineOf(settled.step.actor) === 'quorum' && !isSuccess(settled.effect)) {
    const { actor } = settled.step;
    const does = `hears “${errorIn(settled.effect) === 'unknown' ? 'unknown' : 'failed'}”`;
    return telling(actor, `${cast.name(actor)} has too few OKs, and ${does}.`, does, { rank: 'change', transfers });
  }
  const did = effectIn(episode, 'did');
  if (did) {
    const { actor } = did.step;
    const { text, deed } = describeItem(cast.name(actor), {
      item: numberOf(did.effect, 'item'),
      key: textOf(did.effect, 'key'),
    });
    return telling(actor, text, deed, { rank: 'routine', detail: '' });
  }
  const elected = effectIn(episode, 'elected')?.step.actor;
  if (elected !== undefined) {
    const { text, deed } = describeElection(cast.name(elected));
    return telling(elected, text, deed, { rank: 'change', transfers });
  }
  const commit = effectIn(episode, 'committed');
  if (commit && textOf(commit.effect, 'id')) {
    const { actor } = commit.step;
    const { text, deed } = describeCommit(cast.name(actor), { index: numberOf(commit.effect, 'index') });
    return telling(actor, text, deed, { detail: '', transfers });
  }
  const ended = episode.received ? undefined : effectIn(episode, 'ended');
  const holder = textOf(ended?.effect, 'holder');
  if (!ended || holder === undefined || first.kind === 'fault') return undefined;
  const { actor } = ended.step;
  const isLease = cast.machineAt(actor) !== 'lockService';
  const what = isLease ? 'lease' : 'lock';
  const name = cast.name(holder);
  const text =
    isLease && episode.sent.every(({ to }) => cast.boxOf(to) !== cast.boxOf(holder))
      ? `the lease expires. Nobody tells ${name}.`
      : `${cast.name(actor)} takes the ${what} away from ${name}.`;
  return telling(actor, text, `ends a ${what}`, { rank: 'always' });
}

/** The last resort: says which state a process is now in. A change that sends a message is told when that arrives. */
export function tellState(cast: StageCast, episode: Episode): Telling | undefined {
  const { first, sent, steps } = episode;
  const actor = steps[0]?.actor;
  if (actor === undefined || steps.every(({ from, to }) => from === to)) return undefined;
  const box = cast.boxOf(actor);
  // A service's load and a stream's pace are told with their calls.
  if (box?.tier === 'service' || cast.machineAt(actor) === 'arrivals') return undefined;
  const reaction = reactionOf(cast, episode, actor);
  const state = newStates(cast, episode, actor).at(-1);
  const does = reaction?.does ?? state?.word;
  if (does === undefined) return undefined;
  const name = cast.name(actor);
  const goesOn = sent.some(({ body }) => operationOf(body) !== 'ping') || effectIn(episode, 'post') !== undefined;
  if (reaction !== undefined) return telling(actor, `${name} ${does}.`, does, { rank: 'change' });
  const event = first.kind === 'step' ? first.event.type : '';
  if (goesOn && box?.kind !== 'crowd') return undefined;
  if (goesOn) return telling(actor, `${name} ${does}.`, deedOf(event) ?? does, { rank: 'silent', transfers: sent });
  const told = telling(actor, `${name} ${does}.`, does, { lineAt: episode.last });
  // Falling idle is not worth counting.
  if (state?.mark === 'idle') return { ...told, rank: 'silent', deeds: [] };
  return state?.mark === 'other' ? { ...told, rank: 'silent' } : told;
}

function deedOf(event: string): Doing | undefined {
  if (event === 'start') return 'starts';
  return event.startsWith('xstate.after.retryWait')
    ? { does: 'wakes up to try again', doesMany: 'makes # retries' }
    : undefined;
}
