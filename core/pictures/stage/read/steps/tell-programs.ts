/** What a reader's code does. Its requests are told with their messages, like any other process's. */

import type { Step } from '../../../../analysis/facts/steps.ts';
import type { ProgramEffect } from '../../../../machines/program/protocol.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { excerpt } from '../../../../text/excerpt.ts';
import { formatList } from '../../../../text/sentence.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { StageCast } from './cast.ts';
import type { Episode } from './episodes.ts';
import { quoted, ranks, type Telling, telling, type TellingRank, untold } from './telling.ts';

interface ProgramDeed {
  does: string;
  /** Follows `does`, unless the deed is only counted. */
  detail?: string;
  rank: TellingRank;
}

function deedOf(effect: ProgramEffect): ProgramDeed | undefined {
  const inLine = ` in line ${effect.line}`;
  const shown = (text: string) => quoted(excerpt(text));
  switch (effect.type) {
    case 'beganWork':
      return { does: 'starts work', detail: inLine, rank: 'change' };
    case 'finishedWork':
      return { does: 'finishes the work', rank: 'change' };
    case 'returned':
      return {
        does: effect.value === null ? 'reaches the end of the code' : `returns ${shown(effect.value)}`,
        rank: 'plain',
      };
    case 'threw':
      if (effect.name === 'Throttled') return { does: 'is refused', detail: inLine, rank: 'change' };
      return { does: 'crashes', detail: ` with ${excerpt(effect.name)}${inLine}`, rank: 'change' };
    case 'gaveUp':
      return { does: 'gives up', rank: 'always' };
    case 'logged':
      return { does: 'logs', detail: ` ${shown(effect.text)}`, rank: 'plain' };
    case 'showed':
      return { does: `shows ${shown(effect.value)}`, rank: 'plain' };
    case 'shipped':
      return { does: `ships ${excerpt(effect.value)}`, rank: 'change' };
    case 'interrupted':
      return {
        does: `is ${'afterLine' in effect ? 'about to run' : 'partway through'} line ${effect.line}`,
        rank: 'change',
      };
    default:
      return undefined;
  }
}

const mostDeeds = 3;

function deedsOf({ effects, event, to }: Step): ProgramDeed[] {
  const own = effects as ProgramEffect[];
  const deeds = own.flatMap((effect) => deedOf(effect) ?? []).slice(-mostDeeds);
  const timer = own.findLast((effect) => effect.type === 'work');
  // A timer that comes with a request is its timeout.
  const sleeps = timer && to === 'waiting' && own.every(({ type }) => ['ran', 'work', 'usedRandom'].includes(type));
  if (sleeps)
    deeds.push({
      does: 'sets a timer',
      detail: ` for ${formatDuration(timer.forMs)} in line ${timer.line}`,
      rank: 'routine',
    });
  return event.type === 'start' ? [{ does: 'starts the code', rank: 'silent' }, ...deeds] : deeds;
}

/** Whether the timer that fires was set with a call that is still unanswered. */
function timesOut({ run }: StageCast, { event, from, cause, effects }: Step): boolean {
  const setter = run.trace.records[cause ?? -1];
  if (event.type !== 'worked' || from !== 'calling' || setter?.kind !== 'step') return false;
  const index = setter.effects.findIndex(({ id }) => id === event['id']);
  return setter.effects[index - 1]?.type === 'post' && effects.some(({ type }) => type === 'ran');
}

function isTooLate({ event, effects }: Step): boolean {
  return event.type === 'answered' && effects.length === 0;
}

/** The client's lock makes its parent and keeps an eye on its own znode. The code notices neither. */
function isLockUpkeep({ machineAt }: StageCast, { received, steps }: Episode, { rank }: Telling): boolean {
  if (!received || rank !== 'plain' || machineAt(`${participantOf(received.to)}/caller`) !== 'program') return false;
  if (!['reply', 'notification'].includes(received.body.type) || received.ended?.kind !== 'arrive') return false;
  if (steps.some(({ actor }) => machineAt(actor) === 'program')) return false;
  const locks = steps.filter(({ actor }) => machineAt(actor) === 'lock');
  return received.body['error'] === 'NoNode' || locks.every(({ from }) => /^(held|releasing|idle)/.test(from ?? ''));
}

/** Adds what the code does in an episode to what has been said about its cause. */
export function withProgram(cast: StageCast, episode: Episode, told: Telling): Telling {
  const steps = episode.steps.filter(({ actor }) => cast.machineAt(actor) === 'program');
  const deeds = steps.flatMap((step): ProgramDeed[] => [
    ...(timesOut(cast, step) ? [{ does: 'gets no answer in time', rank: 'change' } as const] : []),
    ...(isTooLate(step) ? [{ does: 'has already stopped waiting for it', rank: 'plain' } as const] : []),
    ...deedsOf(step),
  ]);
  if (deeds.length === 0) return isLockUpkeep(cast, episode, told) ? untold : told;
  const who = steps[0]!.actor;
  const text = `${cast.name(who)} ${formatList(deeds.map(({ does, detail = '' }) => does + detail))}.`;
  const rank = ranks[Math.max(...[told, ...deeds].map((own) => ranks.indexOf(own.rank)))]!;
  const last = deeds.at(-1)!;
  const own = telling(who, text, last.does, {
    rank,
    lineAt: episode.last,
    transfers: episode.received ? [episode.received] : [],
  });
  if (told === untold) return own;
  if (last.rank === 'silent') return told;
  const counted = last.rank === 'routine' ? told.deeds : [...told.deeds, ...own.deeds];
  return { ...told, text: `${told.text} ${cast.run.capitalize(text)}`, rank, deeds: counted };
}
