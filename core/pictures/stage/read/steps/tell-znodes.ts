/** Requests to ZooKeeper: a write is told when it takes effect, and a read when its answer is back. */
import type { Transfer } from '../../../../analysis/facts/messages.ts';
import { sessionsOf } from '../../../../analysis/facts/sessions.ts';
import { isInState } from '../../../../analysis/facts/steps.ts';
import { aheadOf } from '../../../../machines/lock/line.ts';
import { counted } from '../../../../text/count.ts';
import { fieldOf, numberOf, operationOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { RecordOf } from '../../../../trace/record.ts';
import { ancestorsOf, baseName, joinPath, parentOf } from '../../../../zk/paths.ts';
import { isInSemaphoreCrowd, type StageCast } from './cast.ts';
import type { Episode, Episodes } from './episodes.ts';
import { listingIn, dataIn, isSequential, replyError, requestLabel, soleWriteOf, submitterState } from './labels.ts';
import { processName } from './tell-faults.ts';
import { firedWatches, notificationsIn } from './tell-sessions.ts';
import {
  type Doing,
  exchange,
  quoted,
  reactionOf,
  type Teller,
  type Telling,
  telling,
  untold,
  withReaction,
} from './telling.ts';

type Change = Pick<RecordOf<'znode'>, 'change' | 'path'>;

const changesByOperation: Readonly<Record<string, Change['change']>> = {
  create: 'created',
  create2: 'created',
  setData: 'changed',
  delete: 'deleted',
};
const znodeWords = { created: 'creates', changed: 'changes', deleted: 'deletes' };
const housekeeping = new Set(['ping', 'closeSession', 'auth', 'setWatches', 'setWatches2']);

const setsWatch: Doing = { does: 'sets a watch', doesMany: 'sets # watches' };
const isNotified: Doing = { does: 'gets a notification', doesMany: 'gets # notifications' };
const waitsInLine: Doing = { does: 'waits in line', doesMany: 'waits in line' };
const isWoken: Doing = { does: 'is woken up', doesMany: 'is woken up' };

/** A server that applies a change this much later than the first has been behind. */
const lagMs = 200;

export function znodeTeller(cast: StageCast, episodes: Episodes): Teller {
  const teller = new ZnodeTeller(cast, episodes);
  return (episode) => teller.tell(episode);
}

class ZnodeTeller {
  readonly #cast: StageCast;
  /** Znodes that only hold others. Making them is not told. */
  readonly #parents = new Set<string>();
  /** Parents of ephemeral sequential znodes. */
  readonly #lines = new Set<string>();
  readonly #writesByZxid = new Map<number, Transfer>();
  readonly #appliedMs = new Map<number, number>();
  /** By client: the place in line that it was last given. */
  readonly #places = new Map<string, string>();
  /** The places from which their owners have listed the line. */
  readonly #listed = new Set<string>();
  /** By path: a successful delete that a recording didn't see arrive, until it is told. */
  readonly #unseenDeletes = new Map<string, Transfer>();
  readonly #toldEarly = new Set<Transfer>();
  /** The writes that no reply says have failed. */
  readonly #writes: Transfer[] = [];
  #hasShownWaiting = false;

  constructor(cast: StageCast, { transfers }: Episodes) {
    this.#cast = cast;
    const created = new Set<string>();
    for (const transfer of transfers) {
      if (transfer.body.type !== 'request') continue;
      const [op, path] = [operationOf(transfer.body), pathOf(transfer)];
      if (op.startsWith('getChildren')) this.#parents.add(path);
      if (op.startsWith('create')) created.add(path);
      if (isSequential(transfer.body['request'])) this.#lines.add(parentOf(path) ?? '');
      const reply = transfer.answer?.body;
      const isWrite = op in changesByOperation || op === 'multi' || op === 'closeSession';
      if (isWrite && !(reply && replyError(reply))) this.#writes.push(transfer);
      if (!reply || !isWrite || replyError(reply)) continue;
      this.#writesByZxid.set(numberOf(reply, 'zxid') ?? -1, transfer);
      if (op === 'delete' && !transfer.ended) this.#unseenDeletes.set(path, transfer);
    }
    for (const path of created) for (const ancestor of ancestorsOf(path)) this.#parents.add(ancestor);
  }

  tell(episode: Episode): Telling | undefined {
    const { received } = episode;
    const changes = episode.changes.filter((record) => record.kind === 'znode');
    if (changes.length > 0) return this.#tellChanges(episode, changes);
    if (received?.ended?.kind !== 'arrive') return undefined;
    if (isHeldSync(received)) {
      const text = `${this.#cast.name(received.from)} calls “sync”, and has to wait for the server to hear from its leader.`;
      return telling(received.from, text, 'waits for a sync', { transfers: [received], lineAt: received.sent });
    }
    if (received.body.type === 'notification') return this.#tellNotification(episode, received);
    if (received.body.type === 'reply' && received.request) return this.#tellReply(episode, received, received.request);
    return this.#cast.boxOf(received.to)?.kind === 'zookeeper' || received.body.type === 'reply' ? untold : undefined;
  }

  #tellChanges(episode: Episode, records: readonly RecordOf<'znode'>[]): Telling {
    const cast = this.#cast;
    const isObserved = cast.run.trace.header.vantage === 'client';
    const fresh = records.filter(({ zxid }) => isObserved || !this.#appliedMs.has(zxid));
    const late = records.filter(({ zxid, atMs }) => atMs - (this.#appliedMs.get(zxid) ?? atMs) > lagMs);
    for (const { zxid, atMs } of fresh) this.#appliedMs.set(zxid, atMs);
    const changes = (fresh.length > 0 ? fresh : late).filter((change) => !this.#isScaffolding(change));
    const [first] = changes;
    if (!first) return untold;
    const transfers = notificationsIn(episode);
    const fired = firedWatches(cast, episode);
    if (fresh.length === 0) {
      const text = `${processName(cast, first.actor)} catches up, and ${this.#describe(changes)} too.${fired}`;
      return telling(first.actor, text, 'lets a server catch up', { transfers });
    }
    const request = isObserved ? this.#writeBehind(first, episode) : this.#writesByZxid.get(first.zxid);
    if (request && isObserved) this.#toldEarly.add(request);
    if (!request || changes.some(({ zxid }) => zxid !== first.zxid))
      return telling(first.actor, `ZooKeeper ${this.#describe(changes)}.${fired}`, 'changes znodes', { transfers });
    const told = this.#tellWrite(request, changes);
    // A client that isn't on the stage is only told of once it changes what a reader's code works with.
    if (!cast.boxOf(request.from) && first.change === 'changed' && cast.addressesOf('program').length > 0)
      Object.assign(told, { focus: first.actor, rank: 'change' });
    const isUnwatched = first.change === 'changed' && this.#isUnwatched(episode, first);
    const after = isUnwatched ? ' No watch is set, so nobody is told.' : fired;
    const orphan = orphanAtFront(cast, episode);
    return {
      ...told,
      text: `${told.text}.${after || orphan}`,
      ...(orphan !== '' && { rank: 'change' }),
      transfers: [request, ...transfers],
    };
  }

  /** The observer of a real run doesn't learn the zxid of a deletion, and a reply that has one may be lost. */
  #writeBehind({ change, path, zxid, seq, owner }: RecordOf<'znode'>, { changes }: Episode): Transfer | undefined {
    if (change !== 'deleted' && this.#writesByZxid.has(zxid)) return this.#writesByZxid.get(zxid);
    const ending = changes.find((record) => record.kind === 'session');
    if (ending?.change === 'expired') return undefined;
    const who = sessionsOf(this.#cast.run.trace).owners.get(owner);
    return this.#writes.findLast((write) => {
      if (write.sent.seq > seq || this.#toldEarly.has(write)) return false;
      if (ending) return operationOf(write.body) === 'closeSession' && participantOf(write.from) === who;
      const request = soleWriteOf(write.body['request']) ?? write.body['request'];
      const asked = isSequential(request) ? path.slice(0, -10) : path;
      return changesByOperation[textOf(request, 'op') ?? ''] === change && textOf(request, 'path') === asked;
    });
  }

  /** Worth saying only if somebody has watched the znode before. In an ensemble, another server may have a watch. */
  #isUnwatched(episode: Episode, { actor, path, seq }: RecordOf<'znode'>): boolean {
    const box = this.#cast.boxOf(actor);
    if (box?.kind !== 'zookeeper' || box.members.length > 1 || this.#cast.run.trace.header.vantage === 'client')
      return false;
    const fires = episode.changes.some(({ kind }) => kind === 'watch') || notificationsIn(episode).length > 0;
    return !fires && box.watches.some((watch) => watch.path === path && watch.from.seq < seq);
  }

  #isScaffolding({ change, path }: Change): boolean {
    return change !== 'changed' && this.#parents.has(path);
  }

  #describe(changes: readonly Change[]): string {
    const deeds = changes.map(({ change, path }) => `${znodeWords[change]} ${this.#cast.znodeName(path)}`);
    return deeds.length > 2 ? `changes ${deeds.length} znodes` : deeds.join(' and ');
  }

  #tellWrite(request: Transfer, changes: readonly Change[]): Telling {
    const { from, body, sent } = request;
    const [op, data] = [operationOf(body), dataIn(body['request'])];
    const { change, path } = changes[0]!;
    const znode = this.#cast.znodeName(path);
    const say = (text: string, does: Doing) =>
      telling(from, `${this.#cast.name(from)} ${text}`, does, { lineAt: sent });
    if (op === 'closeSession') return say(`closes the session, which ${this.#describe(changes)}`, 'closes its session');
    if (op === 'multi' && !soleWriteOf(body['request']))
      return say(`${this.#describe(changes)}, in one transaction`, 'runs a transaction');
    if (isSequential(body['request'])) return say(`joins the line with the znode ${znode}`, 'joins the line');
    if (change === 'changed')
      return say(data ? `sets ${znode} to ${quoted(data)}` : `writes to ${znode}`, `writes to ${znode}`);
    if (change === 'created') {
      const where = parentOf(path) === '/' ? '' : ` in ${parentOf(path)}`;
      const doing = { does: `creates a znode${where}`, doesMany: `creates # znodes${where}` };
      return say(`creates ${znode}${data ? ` with the value ${quoted(data)}` : ''}`, doing);
    }
    const state = submitterState(this.#cast, request);
    const releases = `releases ${this.#cast.heldBy(from)}`;
    if (isInState(state, 'releasing')) return say(`${releases} by deleting ${znode}`, releases);
    if (isInState(state, 'withdrawing')) return say(`gives up waiting, and deletes ${znode}`, 'gives up');
    if (isInState(state, 'cleaning')) return say(`leaves the line by deleting ${znode}`, 'leaves the line');
    return say(`deletes ${znode}`, 'deletes a znode');
  }

  #tellNotification(episode: Episode, received: Transfer): Telling {
    const cast = this.#cast;
    const { to, body } = received;
    const path = textOf(body, 'path') ?? '';
    const znode = cast.znodeName(path);
    const news: Record<string, string> = {
      NodeDeleted: `${znode} was deleted`,
      NodeCreated: `${znode} was created`,
      NodeChildrenChanged: this.#lines.has(path) ? 'the line has changed' : `the children of ${znode} have changed`,
    };
    const text = `${cast.name(to)} is notified that ${news[textOf(body, 'event') ?? ''] ?? `${znode} has changed`}`;
    const doing = isInSemaphoreCrowd(cast, to) && this.#lines.has(parentOf(path) ?? '') ? isWoken : isNotified;
    const told = withReaction(cast, episode, telling(to, text, doing, { transfers: [received] }));
    const cause = textOf(body, 'event') === 'NodeDeleted' ? this.#unseenDeletes.get(path) : undefined;
    const { seq } = episode.first;
    if (!cause || this.#toldEarly.has(cause) || cause.sent.seq > seq || (cause.answer?.ended?.seq ?? 0) < seq)
      return told;
    // The notification has overtaken the answer, at which the delete would be told.
    this.#unseenDeletes.delete(path);
    this.#toldEarly.add(cause);
    const deletes = this.#tellWrite(cause, [{ change: 'deleted', path }]).text;
    return { ...told, text: `${deletes}. ${cast.run.capitalize(told.text)}`, transfers: [cause, received] };
  }

  #tellReply(episode: Episode, reply: Transfer, request: Transfer): Telling {
    const cast = this.#cast;
    const [op, who, error] = [operationOf(request.body), reply.to, replyError(reply.body)];
    const path = textOf(reply.body['body'], 'path') ?? pathOf(request);
    if (!error && isSequential(request.body['request'])) this.#places.set(participantOf(who), path);
    if (housekeeping.has(op)) return untold;
    const told = error ? this.#tellError(request, reply, error) : this.#tellSuccess(episode, request, reply, path);
    const isTold = told !== untold;
    if (!isTold && reactionOf(cast, episode, who)?.kind !== 'acquires') return untold;
    const heard = isTold ? told : telling(who, `${cast.name(who)} hears back from ZooKeeper`, 'hears back');
    return withReaction(cast, episode, { ...heard, transfers: isTold ? exchange(reply) : [reply] });
  }

  #tellError(request: Transfer, reply: Transfer, error: string): Telling {
    const cast = this.#cast;
    const [op, path, { from }] = [operationOf(request.body), pathOf(request), request];
    const isMissing = reply.body['error'] === 'NoNode';
    const isSetUp = this.#parents.has(path) && !op.startsWith('getChildren') && !watches(request);
    if (isSetUp || (isMissing && op.startsWith('create'))) return untold;
    const [name, znode] = [cast.name(from), cast.znodeName(path)];
    if (isMissing && op === 'exists') {
      const text = watches(request) ? `${name} sets a watch on the missing ${znode}` : `${name} finds no ${znode}`;
      return telling(from, text, 'finds no znode');
    }
    const rank = isMissing && isInState(submitterState(this.#cast, request), 'releasing') ? 'silent' : 'plain';
    const [order] = requestLabel(cast, request.body['request']);
    const text = `${name} tries to ${order}, but ZooKeeper says “${error}”`;
    return telling(from, text, { does: `gets the error “${error}”`, doesMany: `gets # “${error}” errors` }, { rank });
  }

  #tellSuccess(episode: Episode, request: Transfer, reply: Transfer, path: string): Telling {
    const cast = this.#cast;
    const [op, { from }] = [operationOf(request.body), request];
    const [name, znode] = [cast.name(from), cast.znodeName(path)];
    const change = changesByOperation[op];
    if (change || op === 'multi') {
      // A recording doesn't see a write arrive, so it is told when the answer is back.
      if (request.ended || this.#toldEarly.has(request) || (change && this.#isScaffolding({ change, path })))
        return untold;
      return change
        ? this.#tellWrite(request, [{ change, path }])
        : telling(from, `${name} runs a transaction`, 'runs a transaction');
    }
    if (listingIn(reply.body)) return this.#tellListing(episode, request, reply);
    if (op === 'sync')
      return telling(from, `${name}’s “sync” returns: the server has caught up with the leader`, 'syncs');
    if (op === 'addWatch') return telling(from, `${name} sets a persistent watch on ${znode}`, setsWatch);
    if (op === 'exists' && this.#parents.has(path) && !watches(request)) return untold;
    if (op !== 'getData' && op !== 'exists')
      return telling(from, `${name} gets an answer from ZooKeeper`, 'gets an answer');
    const isInLine = this.#lines.has(parentOf(path) ?? '');
    const data = isInLine ? undefined : dataIn(reply.body['body']);
    if (watches(request)) {
      const text = data ? `reads ${quoted(data)} from ${znode}, and sets a watch on it` : `sets a watch on ${znode}`;
      return telling(from, `${name} ${text}`, isInLine && isInSemaphoreCrowd(cast, from) ? waitsInLine : setsWatch);
    }
    if (op === 'exists') return telling(from, `${name} finds that ${znode} exists`, 'finds a znode');
    return telling(from, `${name} reads ${data ? `${quoted(data)} from ` : ''}${znode}`, 'reads from ZooKeeper');
  }

  #tellListing(episode: Episode, request: Transfer, reply: Transfer): Telling {
    const cast = this.#cast;
    const [path, { from }, children] = [pathOf(request), request, listingIn(reply.body)!];
    const name = cast.name(from);
    const place = this.#places.get(participantOf(from)) ?? '';
    const ahead = parentOf(place) === path ? aheadOf([...children], baseName(place)) : undefined;
    if (!ahead) {
      const what = this.#lines.has(path) ? 'the znodes' : cast.znodeName(path);
      const found = children.length === 0 ? 'nothing' : counted(children.length, 'znodes');
      const doing = { does: `lists ${what}`, doesMany: `lists ${what} # times` };
      return telling(from, `${name} lists ${what}, and finds ${found}`, doing);
    }
    const isAgain = this.#listed.has(place);
    this.#listed.add(place);
    const lists = `${name} lists the znodes${isAgain ? ' again' : ''}`;
    const goesIn = reactionOf(cast, episode, from) !== undefined;
    const does = isInSemaphoreCrowd(cast, from) ? 'checks its place in line' : 'lists the znodes';
    if (ahead.length === 0) return telling(from, `${lists}${goesIn ? ', is first' : ', and is first'}`, does);
    // The second to queue up does what the first did, and the watch that follows says enough.
    const rank = !isAgain && this.#hasShownWaiting && episode.sent.some(watches) ? 'silent' : 'plain';
    this.#hasShownWaiting = true;
    const next = cast.znodeName(joinPath(path, ahead.at(-1)!));
    return telling(from, `${lists}: ${next} is ${isAgain ? 'still' : 'just'} ahead`, does, { rank });
  }
}

/** @returns a sentence about a znode that comes to the front and blocks the line, with a space before it; or nothing. */
function orphanAtFront({ boxOf, name, znodeName }: StageCast, { first, last }: Episode): string {
  const box = boxOf('ensemble');
  const orphan = (box?.kind === 'zookeeper' ? box.znodes : []).find(
    ({ owner, status }) =>
      owner && status.some(([, seq, { isBlocking }]) => isBlocking && first.seq <= seq && seq <= last.seq),
  );
  return orphan
    ? ` Now ${znodeName(orphan.path)} is first in line, but ${name(orphan.owner!)} has left it behind.`
    : '';
}

function isHeldSync({ body, ended, answer }: Transfer): boolean {
  return body.type === 'request' && operationOf(body) === 'sync' && (answer?.sent.atMs ?? 0) - ended!.atMs > lagMs;
}

function pathOf({ body }: Transfer): string {
  return textOf(body['request'], 'path') ?? '';
}

function watches({ body }: Transfer): boolean {
  return fieldOf(body['request'], 'watch') === true;
}
