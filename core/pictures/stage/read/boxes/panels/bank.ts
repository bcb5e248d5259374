import { chargeReader } from '../../../../../analysis/facts/charges.ts';
import type { Step } from '../../../../../analysis/facts/steps.ts';
import type { PanelBox, StageEntry, Status } from '../../../stage.ts';
import { hasHappened, instantOf } from '../../../track.ts';
import { counted } from '../../../../../text/count.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf } from '../../../../../trace/fields.ts';
import type { Cast, Member } from '../../cast.ts';
import { inputOf } from '../../actors.ts';
import { inHindsight, mostEntries, openEntries, openTrack, put, totalOf } from '../../open-tracks.ts';
import { judged } from '../harmed.ts';

const chargeWords = {
  noun: 'charge',
  request: 'charge the card',
  doing: 'charging',
  done: 'charged',
  result: 'paid',
};
const billWords = { noun: 'bill', request: 'send a bill', doing: 'billing', done: 'billed', result: 'sent' };
export type BankWords = typeof chargeWords;

/** The bank also serves `bill`, and its work goes by the name that the reader's code calls. */
export function bankWordsOf(actors: Cast['actors']): BankWords {
  const input = inputOf(actors, 'program');
  return input?.setup.services?.includes('bill') ? billWords : chargeWords;
}

/** An entry for each charge that the bank begins, and how many charges there are for how many orders. */
export function bankOf(feed: Feed, cast: Cast, { address, steps }: Member): Pick<PanelBox, 'status' | 'parts'> {
  const words = bankWordsOf(cast.actors);
  const entries = openEntries(feed);
  const open = new Map<unknown, StageEntry>();
  const status = openTrack<Status | null>(feed);
  const chargeAt = chargeReader(address, inputOf(cast.actors, 'program') !== undefined);
  // Over HTTP, a bank can't count orders, and only the verdict can call a charge a repeat.
  const isOverHttp = (['relay', 'arrivals'] as const).every((machine) => inputOf(cast.actors, machine) !== undefined);
  let [begun, charges, orders] = [0, 0, 0];
  judged(feed, feed.records('step')).forEach((step) => {
    const charge = chargeAt(step);
    if (step.actor !== address) return;
    const { event, effects } = step;
    const finish = (id: unknown, outcome: Status) => {
      const entry = open.get(id);
      if (entry) put(entry.status, step, outcome);
      open.delete(id);
    };
    if (step.from === null) for (const id of open.keys()) finish(id, { text: 'never made', tone: 'done' });
    const work = effects.find(({ type }) => type === 'work');
    if (work) entries.push(entryOf(step, words, ++begun, numberOf(work, 'forMs') ?? 0));
    if (work) open.set(work['id'], entries.at(-1)!);
    if (event.type !== 'worked') return;
    if (!charge) {
      finish(event['id'], { text: 'declined', tone: 'done' });
      return;
    }
    const isAgain = charge.isRepeat && (!isOverHttp || hasHappened(cast.harms[0], step));
    const tone = hasHappened(cast.harms[0], step) ? 'harm' : 'waits';
    [charges, orders] = [charges + 1, orders + Number(!isAgain)];
    finish(event['id'], isAgain ? { text: `${words.result} again`, tone } : { text: words.result, tone: 'holds' });
    const short = counted(charges, `${words.noun}s`);
    const detail = words === billWords ? `, ${charges - orders} repeated` : ` for ${counted(orders, 'orders')}`;
    put(status, step, {
      text: isOverHttp ? short : short + detail,
      short,
      tone: charges > orders ? tone : 'done',
    });
  });
  const count = totalOf(feed, steps, ({ effects }) => effects.filter(({ type }) => type === 'charged').length);
  const part = inHindsight({ is: 'entries', entries }, () => [
    begun <= mostEntries ? { is: 'entries', entries } : { is: 'count', label: words.done, tone: 'done', count },
  ]);
  return { status, parts: [part] };
}

function entryOf(step: Step, words: BankWords, number: number, forMs: number): StageEntry {
  const attempt = numberOf(step.event, 'attempt');
  return {
    from: instantOf(step),
    label: `${words.noun} ${number}`,
    status: [[step.atMs, step.seq, { text: words.doing, tone: 'calls' }]],
    dueMs: step.atMs + forMs,
    ...(attempt !== undefined && { attempt }),
  };
}
