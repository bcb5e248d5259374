/** Messages between processes that aren't calls: writes to a store, leases, votes. One without a template is quoted. */
import type { Transfer } from '../../../../analysis/facts/messages.ts';
import { shownToken } from '../../../../analysis/facts/fencing-numbers.ts';
import { writesOf } from '../../../../analysis/facts/writes.ts';
import { spaced } from '../../../words/state-words.ts';
import { numberOf, textOf } from '../../../../trace/fields.ts';
import { machineOf } from '../../../../trace/participant-of.ts';
import { votesByAnswer } from '../boxes/quorum.ts';
import type { StageCast } from './cast.ts';
import { isStoreAnswer, type Episode } from './episodes.ts';
import { checkedToken, labelOf } from './labels.ts';
import {
  effectIn,
  exchange,
  reactionOf,
  storedAt,
  type Teller,
  type Telling,
  telling,
  untold,
  withReaction,
} from './telling.ts';

/** These change their receiver, so they are told when they arrive. */
const writes = new Set(['write', 'take', 'undo', 'release', 'save', 'heard', 'apply', 'perform', 'rollback', 'store']);

/** By the type of an answer: what it means for the one who asked, with `#` for the other. */
const answers: Readonly<Record<string, string>> = {
  granted: 'gets a grant from #',
  busy: 'finds the lock taken at #',
  vacant: 'finds the lock free at #',
  renewed: 'gets a renewal from #',
  lapsed: 'hears from # that the lock has expired',
  notOwned: 'is refused by # for not being the holder',
  refused: 'is refused by #',
  throttled: 'is refused by #',
  admitted: 'gets a go-ahead from #',
  told: 'hears from # that the value has changed',
  conflict: 'hears from # that somebody else has saved first',
  soldOut: 'hears from # that none is left',
};

/** These go on all the time. */
const routine = new Set(['renewed', 'busy', 'acked', 'append']);

export function postTeller(cast: StageCast): Teller {
  const stores = (['resource', 'guardedStore', 'programmedStore', 'report'] as const).flatMap((machine) =>
    cast.addressesOf(machine),
  );
  const judged = new Map(
    stores.flatMap((store) => writesOf(cast.run.trace, store)).map((write) => [write.step, write]),
  );
  return (episode) => {
    const { received } = episode;
    if (received?.ended?.kind !== 'arrive') return tellConsulted(cast, episode);
    if (received.body.type === 'consult' || isStoreAnswer(received)) return tellConsulted(cast, episode) ?? untold;
    if (cast.boxOf(received.from)?.kind === 'zookeeper') return untold;
    const write = episode.steps[0] && judged.get(episode.steps[0]);
    if (write) return tellWrite(cast, received, write);
    if (writes.has(received.body.type) && !received.request) return tellChange(cast, episode, received);
    // A question that is answered at once is told with its answer.
    if (received.answer && episode.sent.includes(received.answer)) return untold;
    return tellArrival(cast, episode, received);
  };
}

function tellWrite(cast: StageCast, transfer: Transfer, write: ReturnType<typeof writesOf>[number]): Telling {
  const { from, to, sent, answer } = transfer;
  const [name, store] = [cast.name(from), storeName(cast, to)];
  const { isAccepted, isAnnouncement, lateAfter, overwrites, step } = write;
  const token = checkedToken(cast, to, write.token);
  const more = { transfers: [transfer], lineAt: sent };
  if (!isAccepted) {
    const latest = shownToken(cast.run.trace, numberOf(answer?.body, 'latest'));
    const why =
      token !== undefined && latest !== undefined && token < latest ? `: token ${token} is older than ${latest}` : '';
    return telling(from, `${store} refuses ${name}’s write${why}.`, `is refused by ${store}`, {
      ...more,
      focus: to,
      lineAt: step,
      rank: 'change',
    });
  }
  if (isAnnouncement)
    return telling(
      from,
      `${name} announces ${token === undefined ? 'the takeover' : `token ${token}`} to ${store}.`,
      `announces itself to ${store}`,
      more,
    );
  const amount = /^\d+/.exec(storedAt(cast, to, answer?.sent ?? step) ?? '')?.[0];
  const text = `${name} writes ${amount === undefined ? '' : `${amount} `}to ${store}${token === undefined ? '' : ` with token ${token}`}`;
  if (overwrites)
    return telling(
      from,
      `${text}, over a write by ${cast.name(overwrites.who)} that ${name} never read.`,
      `overwrites ${store}`,
      more,
    );
  if (lateAfter !== undefined)
    return telling(
      from,
      `${text}, although ${cast.name(lateAfter)} has taken over and already written.`,
      `writes late to ${store}`,
      more,
    );
  return telling(from, `${text}.`, `writes to ${store}`, more);
}

/** Where each of several lock services guards a part of one resource, that part has the service's name. */
function storeName({ name, boxOf, machineAt, addressesOf }: StageCast, address: string): string {
  const isPart = machineAt(address) === 'resource' && addressesOf('lockService').length > 1;
  const guard = isPart ? boxOf(machineOf(address)) : undefined;
  return guard?.tier === 'service' ? `${name(address)} behind ${name(guard.id)}` : name(address);
}

/** A message that changes its receiver, by the effect that it has there. */
function tellChange(cast: StageCast, episode: Episode, transfer: Transfer): Telling {
  const { from, to, body, sent, isCopy, answer } = transfer;
  const [name, other, [label]] = [cast.name(from), cast.name(to), labelOf(cast, transfer)];
  const say = (text: string, does: string) =>
    telling(from, `${text}.`, does, {
      transfers: [transfer],
      lineAt: sent,
      focus: cast.boxOf(from)?.tier === 'client' ? from : to,
    });
  const isValue = body.type === 'heard' || body.type === 'save';
  const what = `“${isValue ? textOf(body, 'id') : label}”`;
  const sends = isRepeatedUndo(cast, transfer) ? 'resends' : 'sends';
  const arrives = isCopy ? `a copy of ${name}’s ${what} reaches ${other}` : `${name} ${sends} ${what} to ${other}`;
  const does = `sends “${spaced(body.type)}” to ${other}`;
  if (body.type === 'release' && answer?.body.type === 'released')
    return say(`${name} gives ${cast.heldBy(from)} back to ${other}`, `releases ${cast.heldBy(from)}`);
  const saves = isCopy ? arrives : `${name} writes ${what} to ${other}`;
  if (effectIn(episode, 'kept')) return say(`${saves}, and the write is kept`, 'saves a value');
  if (effectIn(episode, 'dropped'))
    return say(`${saves}, but the write is dropped: by its timestamp, it isn’t newer`, 'has a write dropped');
  if (effectIn(episode, 'refused')) return say(`${arrives}, but it is refused`, 'has a write refused');
  if (isValue && !isCopy && cast.boxOf(from)?.tier === 'resource')
    return telling(to, `${other} reads ${what} from ${name}.`, `reads ${name}`, { transfers: [transfer] });
  const has = effectIn(episode, 'has')?.effect;
  const amount = numberOf(has, 'count') ?? textOf(has, 'value');
  if (amount !== undefined)
    return say(`${arrives}, which now has ${amount}${has && 'count' in has ? ' left' : ''}`, does);
  return withReaction(cast, episode, { ...say(arrives, does), text: arrives }, to);
}

function isRepeatedUndo({ run }: StageCast, { body, sent, from, to }: Transfer): boolean {
  if (body.type !== 'undo') return false;
  return run.trace.records
    .slice(0, sent.seq)
    .some((own) => own.kind === 'send' && own.actor === from && own.to === to && own.message.type === 'undo');
}

function tellArrival(cast: StageCast, episode: Episode, transfer: Transfer): Telling {
  const { from, to, body, request } = transfer;
  const [name, other] = [cast.name(to), cast.name(from)];
  const template = Object.hasOwn(answers, body.type) ? answers[body.type] : undefined;
  const isAcknowledgement = request !== undefined && writes.has(request.body.type);
  const isVote = body.type in votesByAnswer && machineOf(to) === 'quorum';
  if (
    isAcknowledgement &&
    !isVote &&
    (template === undefined || body.type === 'refused') &&
    !reactionOf(cast, episode, to)
  )
    return untold;
  const more = {
    transfers: isAcknowledgement ? [transfer] : exchange(transfer),
    rank: routine.has(body.type) ? 'routine' : 'plain',
  } as const;
  if (body.type === 'found') {
    const value = storedAt(cast, from, transfer.sent);
    return telling(to, `${name} reads ${other}${value === undefined ? '' : `: ${value}`}.`, `reads ${other}`, more);
  }
  if (cast.machineAt(to) === 'warehouse')
    return telling(to, `${name} gets its address from ${other}.`, `reads ${other}`, more);
  if (body.type === 'acquire' && cast.machineAt(to)?.startsWith('limiter'))
    return telling(from, `${other} asks ${name} for a turn, and has to wait.`, `waits for ${name}`, more);
  const does = template?.replace('#', other) ?? `gets “${labelOf(cast, transfer)[0]}” from ${other}`;
  const told = telling(to, `${name} ${does}`, does, more);
  const withIt = withReaction(cast, episode, told);
  // Grants from different services don't repeat each other.
  return body.type === 'granted' ? { ...withIt, deeds: told.deeds } : withIt;
}

/** By the operation and its result, with `#` for the key. */
const consultations: Readonly<Record<string, string>> = {
  'get nothing': 'looks up #, and finds nothing',
  'get found': 'looks up #, and finds it',
  'set stored': 'stores the result under #',
  'claim claimed': 'claims #',
  'claim found': 'tries to claim #, and finds it taken',
  'finish stored': 'stores the result under #',
  'release stored': 'releases #',
};

/** The answer of a store of idempotency keys. */
function tellConsulted(cast: StageCast, { sent }: Episode): Telling | undefined {
  const answer = sent.find(isStoreAnswer);
  if (!answer) return sent.some(({ body }) => body.type === 'consult') ? untold : undefined;
  const { from, to, body, request } = answer;
  const asked = request?.body['request'];
  const result = textOf(body['result'], 'type') ?? 'an answer';
  const known = consultations[`${textOf(asked, 'op')} ${result}`] ?? `gets “${result}” from ${cast.name(from)}`;
  // A lock on a key is a claim on another key.
  const does = known.replace('#', cast.machineAt(to) === 'keyLock' ? 'the lock' : 'the key');
  return telling(to, `${cast.name(to)} ${does}.`, does, { transfers: exchange(answer) });
}
