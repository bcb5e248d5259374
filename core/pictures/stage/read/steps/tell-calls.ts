/** Calls to services, through retries, timeouts and breakers. */
import { errorIn, isRefusal, isSkip } from '../../../../analysis/facts/calls.ts';
import { callAnswers, type Transfer } from '../../../../analysis/facts/messages.ts';
import { noticeableMs } from '../../../../analysis/facts/beliefs.ts';
import { endsMidReply, ownRequestsOf } from '../../../../analysis/facts/requests.ts';
import { type Step, stepsOn, topStateOf } from '../../../../analysis/facts/steps.ts';
import { firstRegionOf, spaced, wordsFor } from '../../../words/state-words.ts';
import { valueAt } from '../../track.ts';
import type { MachineId } from '../../../../machines/catalogue.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { excerpt } from '../../../../text/excerpt.ts';
import { isHandshake, numberOf, textOf } from '../../../../trace/fields.ts';
import type { Typed } from '../../../../trace/record.ts';
import type { StageCast } from './cast.ts';
import type { Episode } from './episodes.ts';
import { paymentLabel, paymentRoleOf } from './labels.ts';
import {
  type Doing,
  effectIn,
  exchange,
  newStates,
  nth,
  type Teller,
  type Telling,
  telling,
  untold,
} from './telling.ts';

const isAnswer = ({ body }: Transfer) => callAnswers.has(body.type) && 'call' in body;
const isCall = ({ body }: Transfer) => body.type === 'call';
const idOf = (body: Typed) => textOf(body, 'call') ?? '';

/** Calls that start on demand count as a stream once a caller has made more than this many. */
const mostSingleCalls = 5;

export function callTeller(cast: StageCast): Teller {
  const teller = new CallTeller(cast);
  return (episode) => teller.tell(episode);
}

class CallTeller {
  readonly #cast: StageCast;
  readonly #abandoned = new Set<string>();
  /** By call: when it was first made. Only a run with a timeout needs it. */
  #madeMs: Map<string, number> | undefined;
  /** By service: how many charges it has begun, and how many it has made. */
  readonly #begun = new Map<string, number>();
  readonly #charged = new Map<string, number>();

  constructor(cast: StageCast) {
    this.#cast = cast;
  }

  tell(episode: Episode): Telling | undefined {
    if (episode.received?.ended?.kind === 'lost') return undefined;
    const told =
      this.#tellCharge(episode) ??
      this.#tellOwnCode(episode) ??
      this.#tellTimeout(episode) ??
      this.#tellMessage(episode);
    for (const { effects } of episode.steps)
      for (const effect of effects) if (effect.type === 'cancel') this.#abandoned.add(idOf(effect));
    if (this.#cast.addressesOf('breaker').length === 0) return told;
    const breaker = episode.steps.findLast(
      ({ actor, from, to }) =>
        from !== to && from !== null && this.#cast.machineAt(actor) === 'breaker' && topOf(from) !== topOf(to),
    );
    return breaker ? this.#withBreaker(breaker, told) : told;
  }

  /** Whether a call is one of a steady stream, in which no single call matters. Its id begins with who made it. */
  #isStream(body: Typed): boolean {
    const id = idOf(body);
    const { trace } = this.#cast.run;
    if (trace.header.ownCode?.onDemand) return Number(/#(\d+)/.exec(id)?.[1]) > mostSingleCalls;
    return this.#cast.machineAt(id.slice(0, id.indexOf('#'))) === 'arrivals';
  }

  #madeMsOf(call: Typed): number | undefined {
    if (!this.#madeMs) {
      const calls = stepsOn(this.#cast.run.trace, 'call');
      this.#madeMs = new Map(calls.toReversed().map(({ event, atMs }) => [idOf(event), atMs]));
    }
    return this.#madeMs.get(idOf(call));
  }

  #tellCharge(episode: Episode): Telling | undefined {
    const charge = this.#cast.addressesOf('charge').length > 0 && effectIn(episode, 'charged');
    if (!charge) return undefined;
    const { actor } = charge.step;
    const order = this.#forOrder(charge.effect);
    const count = increment(this.#charged, actor + order);
    const waiting = charge.step.effects.filter(({ type }) => type === 'settled');
    const isAlone = count === 1 && waiting.every((settled) => this.#abandoned.has(idOf(settled)));
    const { noun } = this.#cast.bankWords;
    const does = count === 1 ? `makes the ${noun}` : `makes ${nth(count, noun)}`;
    const text = `${this.#cast.name(actor)} ${isAlone ? 'keeps working, and ' : ''}${does}${order}.`;
    return telling(actor, text, `makes a ${noun}`, {
      rank: 'change',
      transfers: episode.sent.filter(({ isLocal }) => isLocal),
    });
  }

  /** A reader's code may charge for several orders, which are counted apart. */
  #forOrder(charge: Typed): string {
    return this.#cast.addressesOf('program').length > 0 ? ` for ${excerpt(textOf(charge, 'payload') ?? '')}` : '';
  }

  /** A request is told when it arrives, and a success with its answer. */
  #tellOwnCode(episode: Episode): Telling | undefined {
    const { first, steps, received } = episode;
    if (received || first.kind !== 'step' || this.#cast.addressesOf('relay').length === 0) return undefined;
    if (!steps.some(({ actor }) => this.#cast.machineAt(actor) === 'relay')) return undefined;
    const { actor, event, atMs } = first;
    const [name, error, isStream] = [this.#cast.name(actor), textOf(event, 'error'), this.#isStream(event)];
    if (event['isRefused'])
      return event.type === 'aborted' ? telling(actor, `${name}’s connection is refused.`, 'is refused') : untold;
    const midway = endsMidReply(event) ? ' in the middle of the reply' : '';
    if (event['isReset']) return telling(actor, `${name}’s connection is reset${midway}.`, 'is disconnected');
    if (midway) return telling(actor, `${name} stops reading${midway}.`, 'stops reading');
    // Over HTTP, a service sees neither why a caller hangs up nor how its call ends.
    const isRemote = this.#cast.run.trace.header.ownCode?.onDemand === true;
    if (event.type === 'aborted') {
      const after = `after ${formatDuration(atMs - this.#madeMsOf(event)!)} without an answer`;
      const text = `${after}, ${name} ${isRemote ? 'hangs up' : 'stops waiting'}.`;
      const told = telling(actor, text, isRemote ? 'hangs up' : 'times out');
      const fate = isRemote ? `is abandoned by ${name}` : `times out at ${name}`;
      return isStream ? this.#inStream(episode, told, fate, 'plain') : told;
    }
    if (error === undefined || isRemote) return untold;
    const told = telling(
      actor,
      `${name}’s call fails with “${excerpt(error.replace(/^Error: |\.$/g, ''), 60)}”.`,
      'gives up',
    );
    return isStream ? this.#inStream(episode, told, 'fails for good', 'plain') : told;
  }

  #tellTimeout(episode: Episode): Telling | undefined {
    const { first, sent } = episode;
    if (first.kind !== 'step' || !first.event.type.startsWith('xstate.after')) return undefined;
    const ended = first.effects.find((effect) => effect.type === 'cancel' || errorIn(effect) === 'timeout');
    const madeMs = ended && this.#madeMsOf(ended);
    if (!ended || madeMs === undefined) return undefined;
    const { actor, atMs } = first;
    const name = this.#cast.name(actor);
    const stops = `after ${formatDuration(atMs - madeMs)} without an answer, ${name} stops waiting`;
    const retries = sent.some(isCall) && !sent.some(isAnswer) ? ' and makes another call' : '';
    const told = telling(actor, `${stops}${retries}.${this.#passedOn(episode)}`, 'times out', { transfers: sent });
    return this.#isStream(ended) ? this.#inStream(episode, told, `times out at ${name}`, 'plain') : told;
  }

  #tellMessage(episode: Episode): Telling | undefined {
    const { received, sent } = episode;
    if (episode.steps.some((step) => isSkip(step) && this.#isStream(step.event))) return untold;
    if (received && isHandshake(received.body)) return untold;
    if (received?.body.type === 'acquire' && received.answer?.body.type === 'admitted') return this.#tellAsk(received);
    const local = sent.filter(({ isLocal }) => isLocal);
    const answer = received && isAnswer(received) ? received : local.find(isAnswer);
    const call = received && isCall(received) ? received : local.findLast(isCall);
    if (answer && !(received && isCall(received))) return this.#tellAnswer(episode, answer);
    return call && this.#tellCall(episode, call, received ? [call] : local);
  }

  /** A single request to a limiter is told with its answer. Those of a crowd add up to a step. */
  #tellAsk(request: Transfer): Telling | undefined {
    const { name, boxOf } = this.#cast;
    const { from, to, ended, answer } = request;
    if (boxOf(from)?.kind !== 'crowd' || ended?.atMs !== answer?.sent.atMs) return undefined;
    const does = `asks ${name(to)} for a turn`;
    return telling(from, `${name(from)} ${does}.`, does, { rank: 'silent', focus: to, transfers: [request] });
  }

  #tellCall(episode: Episode, call: Transfer, transfers: Transfer[]): Telling {
    const { name, machineAt, boxOf } = this.#cast;
    const { from, to, body } = call;
    const charge = episode.steps.find(({ actor, event }) => event.type === 'call' && machineAt(actor) === 'charge');
    const starts = effectIn(episode, 'work');
    const isAnswered = call.answer !== undefined && episode.sent.includes(call.answer);
    const passesOn = episode.sent.some((next) => !next.isLocal && !isAnswer(next));
    const isLate = machineAt(from) === 'program' && episode.first.atMs - call.sent.atMs > noticeableMs;
    const calls =
      call.isCopy || isLate
        ? `${call.isCopy ? 'a copy of ' : ''}${name(from)}’s ${isLate ? 'delayed ' : ''}call reaches ${name(to)}`
        : `${name(from)} ${callingOf(this.#cast, call)}`;
    if (charge)
      return telling(from, `${calls}${this.#chargeReaction(charge)}.`, `calls ${name(to)}`, {
        transfers,
        lineAt: call.sent,
      });
    if (isAnswered) return untold;
    if (this.#isStream(body)) {
      if (passesOn) return untold;
      const does = starts ? `is accepted by ${name(to)}` : `has to wait at ${name(to)}`;
      const text = starts
        ? `a call reaches ${name(to)}, which starts work on it.`
        : `a call reaches ${name(to)}, and has to wait.`;
      return { text, focus: to, rank: starts ? 'routine' : 'plain', deeds: [{ who: undefined, does }], transfers };
    }
    const reaction = starts ? ', which starts work on it' : '';
    const focus = boxOf(from)?.tier === 'client' ? from : to;
    const deed = starts && boxOf(from)?.kind === 'crowd' ? verdictOf(this.#cast, to, 'accepts') : `calls ${name(to)}`;
    return telling(from, `${calls}${reaction}.`, deed, {
      transfers,
      focus,
      lineAt: focus === from ? call.sent : episode.last,
    });
  }

  #chargeReaction({ actor, event, effects }: Step): string {
    const { noun } = this.#cast.bankWords;
    if (effects.some(({ type }) => type === 'work')) {
      const order = this.#forOrder(event);
      const count = increment(this.#begun, actor + order);
      return `, which starts ${count === 1 ? `a ${noun}` : nth(count, noun)}${order}`;
    }
    const isKnown = 'key' in event && effects.every((effect) => errorIn(effect) !== 'refused');
    return isKnown
      ? `. ${this.#cast.run.capitalize(this.#cast.name(actor))} knows the key, and starts no new ${noun}`
      : '';
  }

  #tellAnswer(episode: Episode, answer: Transfer): Telling {
    const { name } = this.#cast;
    const { from, to, body } = answer;
    const error = errorIn(body);
    const isAtOnce = answer.request?.ended?.atMs === answer.sent.atMs;
    const transfers = [
      ...(isAtOnce ? exchange(answer) : [answer]),
      ...episode.sent.filter((next) => next.isLocal && next !== answer && isAnswer(next)),
    ];
    const isStream = this.#isStream(body);
    const says = error === undefined ? gistOf(this.#cast, answer) : '';
    if (this.#isUnwanted(episode, answer)) {
      const text = `${name(from)} answers${says && ` ${says}`}, but ${name(to)} is no longer waiting.`;
      const deeds = [{ who: undefined, does: 'is answered too late' }];
      return {
        text,
        focus: from,
        rank: isStream ? 'plain' : 'routine',
        deeds,
        detail: '',
        transfers,
        unwanted: answer,
      };
    }
    const fate = fateOf(name(from), error);
    if (isStream) {
      const focus = error === undefined || this.#cast.boxOf(from)?.tier === 'client' ? from : to;
      const told = { text: `a call ${fate}.`, focus, transfers };
      return this.#inStream(episode, told, outcomeOf(name(from), error), error === undefined ? 'routine' : 'plain');
    }
    const does = error === undefined ? 'gets an answer' : failureOf(this.#cast, answer, error);
    const asks = paymentRoleOf(this.#cast, from) === 'ask' ? `asks ${name(from)} whether the order is paid` : undefined;
    const gets = asks ? `${asks}, and gets ${says}` : `gets ${says || 'an answer'} from ${name(from)}`;
    // A call that is answered at once has had no step of its own, unless it was for a charge.
    const retries = isAtOnce && paymentRoleOf(this.#cast, from) === undefined && isRetry(this.#cast, answer.request!);
    const text =
      error === undefined
        ? `${name(to)} ${retries ? 'retries, and ' : ''}${gets}`
        : `${name(to)}${retries ? ' retries, but the' : '’s'} call ${fate}`;
    return telling(to, `${text}.${this.#passedOn(episode, answer)}`, does, { transfers });
  }

  #isUnwanted({ steps }: Episode, { to, body, isCopy }: Transfer): boolean {
    if (isCopy || this.#abandoned.has(idOf(body))) return true;
    const step = steps.find(({ actor }) => actor === to);
    return step !== undefined && step.from === step.to && wordsFor(this.#cast.run.words, to, step.to).mark === 'lost';
  }

  /** @returns a sentence about the last who learns the outcome, with a space before it; or nothing. */
  #passedOn(episode: Episode, answer?: Transfer): string {
    const { name, run, boxOf } = this.#cast;
    const last = episode.sent.findLast((next) => next.isLocal && next !== answer && isAnswer(next));
    if (!last || this.#isStream(last.body) || this.#isUnwanted(episode, last)) return '';
    if (boxOf(last.to)?.tier === 'client' && newStates(this.#cast, episode, last.to).length === 0) return '';
    const value = answer ? undefined : textOf(last.body['outcome'], 'value');
    const result = errorIn(last.body) === undefined ? 'is told that it worked' : 'is told that it failed';
    return ` ${run.capitalize(name(last.to))} ${value === undefined ? result : `gets ${value}`}.`;
  }

  /** Counts a call instead of its caller, and adds what a breaker's card now shows. */
  #inStream(
    episode: Episode,
    { text, focus, transfers }: Pick<Telling, 'text' | 'focus' | 'transfers'>,
    does: string,
    rank: Telling['rank'],
  ): Telling {
    const counts = rank === 'plain' ? this.#breakerCount(episode) : '';
    return { text: text + counts, focus, rank, deeds: [{ who: undefined, does }], transfers, detail: counts };
  }

  /** @returns a sentence about a failure that a breaker counts, with a space before it; or nothing. */
  #breakerCount({ first, last, steps }: Episode): string {
    const { machineAt, boxOf } = this.#cast;
    const step = steps.find(({ actor, event }) => event.type === 'settled' && machineAt(actor) === 'breaker');
    const box = step && boxOf(step.actor);
    const part = box?.kind === 'card' ? box.parts.find((shown) => shown.is === 'breaker') : undefined;
    if (!part?.limit) return '';
    const before = valueAt(part.failures, { atMs: first.atMs, seq: first.seq - 1 }) ?? 0;
    const now = valueAt(part.failures, last) ?? 0;
    return now > before ? ` The breaker counts ${now} of ${part.limit}.` : '';
  }

  #withBreaker({ actor, to }: Step, told: Telling | undefined): Telling {
    const { name, run } = this.#cast;
    // Avoids “the breaker’s breaker”.
    const standsAlone = name(actor).endsWith('breaker');
    const subject = standsAlone ? name(actor) : `${name(actor)}’s breaker`;
    const does = breakerMoves[topOf(to)] ?? wordsFor(run.words, actor, to).word;
    const isTold = told !== undefined && told !== untold;
    const before = isTold ? `${told.text.replace(/\. .*/, '.')} ` : '';
    const text = `${before}${isTold ? run.capitalize(subject) : subject} ${does}.`;
    const deeds = [{ who: actor, does: standsAlone ? does : `has a breaker that ${does}` }, ...(told?.deeds ?? [])];
    return { text, focus: actor, rank: 'change', deeds, detail: '', transfers: told?.transfers ?? [] };
  }
}

const breakerMoves: Readonly<Record<string, string>> = { open: 'opens', halfOpen: 'turns half-open', closed: 'closes' };

function topOf(state: string): string {
  return topStateOf(firstRegionOf(state));
}

/** A hedged call has a second attempt too, and so has one that is only passed on. */
function isRetry({ boxesWith, boxOf }: StageCast, { from, body }: Transfer): boolean {
  const retriesAt = (machine: MachineId) => boxesWith(machine).has(boxOf(from));
  return (numberOf(body, 'attempt') ?? 1) > 1 && (retriesAt('retry') || retriesAt('kazooRetry'));
}

/** @returns `calls the shop to pay`, `retries the call to the bank`. */
function callingOf(cast: StageCast, call: Transfer): string {
  const callee = cast.name(call.to);
  const { trace } = cast.run;
  if (trace.header.ownCode?.onDemand) return `calls ${callee}`;
  if (trace.header.ownCode && ownRequestsOf(trace).get(idOf(call.body))?.isNewKey)
    return `retries with a new key at ${callee}`;
  if (isRetry(cast, call)) return `retries the call to ${callee}`;
  const isAgain = (numberOf(call.body, 'attempt') ?? 1) > 1;
  return `calls ${callee}${isAgain ? ' again' : ''}${paymentRoleOf(cast, call.to) === 'pay' ? ' to pay' : ''}`;
}

/** @returns what follows “the call” in a sentence about a single one: `to the model fails`. */
function fateOf(callee: string, error: string | undefined): string {
  const fails = error !== undefined && error !== 'inProgress' && !isRefusal(error);
  return fails ? `to ${callee} fails${reasonOf(error)}` : outcomeOf(callee, error);
}

/** @returns what becomes of a call: `is refused by the model`. */
function outcomeOf(callee: string, error: string | undefined): string {
  if (error === undefined) return `is answered by ${callee}`;
  if (isRefusal(error)) return `is refused by ${callee}`;
  return error === 'inProgress'
    ? 'is told that the first is still in progress'
    : `fails at ${callee}${reasonOf(error)}`;
}

function reasonOf(error: string): string {
  return ['broken', 'failed', 'retryError', 'retryFailed'].includes(error) ? '' : ` (${spaced(error).trim()})`;
}

function failureOf(cast: StageCast, { from, to }: Transfer, error: string): Doing {
  if (!isRefusal(error)) return { does: 'gets an error', doesMany: 'gets # errors' };
  return cast.boxOf(to)?.kind === 'crowd' ? verdictOf(cast, from, 'refuses') : 'is refused';
}

function verdictOf({ name }: StageCast, by: string, verb: 'accepts' | 'refuses'): Doing {
  return { does: `makes a call that ${name(by)} ${verb}`, verdict: { by, verb } };
}

/** @returns what an answer says, in quotes; empty if it is only known to be an answer. */
function gistOf(cast: StageCast, answer: Transfer): string {
  const [label, kind = label] = paymentLabel(cast, answer) ?? [];
  return kind === undefined ? '' : `“${kind}”`;
}

function increment(counts: Map<string, number>, key: string): number {
  return counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
}
