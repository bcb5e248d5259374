import { capitalize } from '../../text/sentence.ts';
import { nameOf } from '../../text/names.ts';
import { asWritten } from './as-written.ts';
import { holdersOf, timesOf } from './happened.ts';
import { counters, type Counter } from '../parse/events.ts';
import { jobsDone } from './jobs.ts';
import { occurrences } from './occurrences.ts';
import { clock, stretch } from './wording.ts';
import type { TextRun } from '../index.ts';
import type { RunView } from '../../frame/figure/run.ts';
import type { Interval } from '../../frame/figure/spans.ts';
import { called, type Setup } from '../build/setup.ts';
import { tallyOf } from './counters.ts';

/** What a page says of a run: one sentence. */
export interface Verdict {
  /** `open`: nothing was expected. */
  is: 'true' | 'untrue' | 'open';
  says: string;
  /** A claim that would be true, for a text without any. */
  offer?: string;
  /** All is as expected, and no harm is done: one may ask what would break it. */
  isWell?: boolean;
}

/** @returns nothing for a text with mistakes, which speak for themselves. Names are as they were written. */
export function verdictOf(played: TextRun): Verdict | undefined {
  return played.setup && asWritten(played.setup.names)(plainVerdictOf(played));
}

function plainVerdictOf(played: TextRun): Verdict | undefined {
  const { judged, idle = [], run, setup } = played;
  if (!judged || !run || !setup) return undefined;
  const [late] = idle;
  if (late) return { is: 'untrue', says: `Line ${late.line} never happens: there is no such moment in this run.` };
  const wrong = judged.find(({ holds }) => !holds);
  if (wrong) return { is: 'untrue', says: `${wrong.isClose ? 'Not quite' : 'Not true'}. ${wrong.says}` };
  const lucky = judged.find(({ isClose }) => isClose);
  if (lucky) return { is: 'true', says: `Only by luck. ${lucky.says}` };
  // Of several that are true, the one with something to see says most.
  const told = judged.find(({ atMs }) => atMs !== undefined) ?? judged[0];
  if (!told) return openOf(played);
  return {
    is: 'true',
    says: `True. ${told.says}`,
    isWell: !harmIn(run, setup) && !emptyHanded(run, setup) && !failures(run, setup),
  };
}

const harms: readonly Counter['id'][] = [
  'lateWrite',
  'lostUpdate',
  'strayWrite',
  'falseHolder',
  'falseLeader',
  'deadlock',
  'refusedCall',
];

function openOf(played: TextRun): Verdict {
  const { run, setup } = played;
  const isWritten = setup!.written !== undefined;
  const well = { isWell: true, says: 'Nothing goes wrong.', ...(isWritten && { offer: 'expect no late write' }) };
  return { is: 'open', ...(troubleIn(run!, setup!) ?? doneBefore(played) ?? well) };
}

/** That nothing comes of a fault says little if all are done before it. */
function doneBefore({ script: told, run, setup }: TextRun): Omit<Verdict, 'is'> | undefined {
  const firstMs = Math.min(...told.faults.map(({ when }) => ('atMs' in when ? when.atMs : 0)));
  if (setup!.holds !== 'lock' || told.faults.length === 0) return undefined;
  const lastMs = Math.max(...jobsDone(run!, setup!).map(({ atMs }) => atMs));
  return lastMs < firstMs ? { says: `Everybody is done at ${clock(lastMs)}, before anything breaks.` } : undefined;
}

/** @returns what didn't go well, in a sentence, and a claim that would not be true without it. */
function troubleIn(run: RunView, setup: Setup): Omit<Verdict, 'is'> | undefined {
  return (
    failures(run, setup) ??
    harmIn(run, setup) ??
    emptyHanded(run, setup) ??
    lossIn(run, setup) ??
    unfinished(run, setup)
  );
}

/** Calls and payments of which somebody hears that they failed. */
function failures(run: RunView, setup: Setup): Omit<Verdict, 'is'> | undefined {
  const { names, holds, served } = setup;
  if (holds !== undefined || served === undefined) return undefined;
  const calls = tallyOf('failedCall', run, setup)!;
  if (calls.count > 0) {
    const isRefused = occurrences({ id: 'refusedCall' }, run, setup).length > 0;
    return { says: sentence(calls.says), offer: `expect a ${isRefused ? 'refused' : 'failed'} call` };
  }
  const [who = ''] = names;
  const [failed] = timesOf({ who, does: 'giveUp' }, run, setup);
  const charges = occurrences({ id: 'charge' }, run, setup);
  if (!failed || charges.length > 1) return undefined;
  const charged = charges[0] ? `, and is charged at ${clock(charges[0].atMs)}` : ', and isn’t charged';
  const though = served === 'service' ? '' : charged;
  return { says: `${called(who)} gives up at ${clock(failed.fromMs)}${though}.`, offer: `expect ${who} gives up` };
}

/** Somebody lost what they had before they let go of it: who has it then? */
function lossIn(run: RunView, setup: Setup): Omit<Verdict, 'is'> | undefined {
  const { names, holds, permits } = setup;
  if (holds === 'registrar') return absence(run, setup);
  if (holds === undefined || permits > 1) return undefined;
  const losses = names.flatMap((who) =>
    timesOf({ who, does: 'lose' }, run, setup).map(({ fromMs }) => ({ who, fromMs })),
  );
  const [first] = losses.sort((a, b) => a.fromMs - b.fromMs);
  if (!first) return undefined;
  const next = holdersOf(run, setup).find(({ fromMs }) => fromMs >= first.fromMs);
  const [what, has] = holds === 'election' ? ['the lead', 'leads'] : ['the lock', 'has it'];
  const then = next ? `${nameOf(next.participant)} ${has} ${stretch(next, run)}` : `nobody ${has} after that`;
  const offer = next && holds === 'election' ? `${next.participant} leads` : `${first.who} loses the lock`;
  return {
    says: `${nameOf(first.who)} loses ${what} at ${clock(first.fromMs)}, and ${then}.`,
    offer: `expect ${offer}`,
  };
}

/** Somebody who had the lock, and didn't come to the end of the work. */
function unfinished(run: RunView, setup: Setup): Omit<Verdict, 'is'> | undefined {
  if (setup.holds !== 'lock') return undefined;
  const jobs = jobsDone(run, setup);
  const who = setup.names.find((name) => !jobs.some((job) => job.who === name));
  const count = jobs.length === 1 ? 'once' : `${jobs.length} times`;
  return who === undefined
    ? undefined
    : {
        says: `${nameOf(who)} doesn’t come to the end of the work.`,
        ...(jobs.length > 0 && { offer: `expect the job runs ${count}` }),
      };
}

const sentence = (says: string) => `${capitalize(says)}.`;

/** @returns what went wrong, in a sentence, and the claim that it does. */
export function harmIn(
  run: RunView,
  setup: Setup,
  ids: readonly Counter['id'][] = harms,
): Omit<Verdict, 'is'> | undefined {
  for (const counter of counters) {
    const all = occurrences(counter, run, setup);
    const [first, second] = all;
    if (counter.id === 'charge' && second)
      return { says: `The same is paid ${all.length} times.`, offer: `expect ${all.length} ${counter.plural}` };
    if (!first || !ids.includes(counter.id) || !canBe(counter.id, setup)) continue;
    return { says: sentence(first.says), offer: `expect a ${counter.singular}` };
  }
  return undefined;
}

/** @returns who never gets the lock, or is on no list in the end. */
export function emptyHanded(run: RunView, setup: Setup): Omit<Verdict, 'is'> | undefined {
  const { names, holds } = setup;
  const without =
    names.length > 6 || holds !== 'lock'
      ? undefined
      : names.find((who) => timesOf({ who, does: 'hold' }, run, setup).length === 0);
  if (without)
    return { says: `${nameOf(without)} never gets the lock.`, offer: `expect ${without} never holds the lock` };
  return holds === 'registrar' ? absence(run, setup, ({ toMs }) => toMs === Infinity) : undefined;
}

/** Who was on the list, and isn't any more. */
function absence(run: RunView, setup: Setup, counts: (gap: Interval) => boolean = () => true) {
  const gaps = setup.names.flatMap((who) =>
    timesOf({ who, does: 'missing' }, run, setup).map((gap) => ({ who, ...gap })),
  );
  const missing = gaps.find(counts);
  if (!missing) return undefined;
  const { who, fromMs, toMs } = missing;
  const [until, end] = toMs === Infinity ? ['on', ' at the end'] : [`to ${clock(toMs)}`, ''];
  return { says: `${nameOf(who)} is missing from ${clock(fromMs)} ${until}.`, offer: `expect ${who} is missing${end}` };
}

/** Whether a harm is one of this kind of run: who is listed for too long has lost no lock. */
function canBe(id: Counter['id'], { isGuarded, holds }: Setup): boolean {
  if (id === 'falseHolder') return holds === 'lock';
  if (id === 'falseLeader') return holds === 'election';
  return isGuarded !== false || !id.endsWith('Write');
}
