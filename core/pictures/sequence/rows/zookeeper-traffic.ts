/** Which of ZooKeeper's messages a sequence diagram shows, and what it calls those of a lock. */
import { faultIntervals } from '../../../analysis/facts/faults.ts';
import { shownToken } from '../../../analysis/facts/fencing-numbers.ts';
import { grantsOf, queueOf } from '../../../analysis/facts/holdings.ts';
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { isInState, stepsOf } from '../../../analysis/facts/steps.ts';
import { checksTokens } from '../../../analysis/facts/writes.ts';
import { znodesOf } from '../../../analysis/facts/znodes.ts';
import type { Instant } from '../../stage/track.ts';
import { isServer } from '../../../simulator/scenario/faults.ts';
import { operationOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { parentOf } from '../../../zk/paths.ts';
import { isSequential, labelOf, replyError } from '../../stage/read/steps/labels.ts';
import { reactionOf } from '../../stage/read/steps/telling.ts';
import type { SequenceSource } from './entry.ts';

/** As a footnote names them. */
export const omissions = {
  acknowledgements: 'acknowledgements',
  heartbeats: 'heartbeats',
  session: 'session setup',
  recipe: 'the lock recipe’s smaller steps',
  polls: 'repeated requests for a lock that is taken',
  watches: 'requests for a watch',
  parents: 'the creation of parent znodes',
  servers: 'messages between ZooKeeper’s servers',
} as const;

/** A message's label, or else why it has no arrow. */
export type TrafficChoice = { label: string } | { omitted: keyof typeof omissions };

export function zookeeperTraffic(source: SequenceSource): (transfer: Transfer) => TrafficChoice {
  const { run, cast, episodes } = source;
  const locks = new Set(queueOf(run.trace).contenders.map(({ path }) => parentOf(path) ?? ''));
  const parents = new Set(znodesOf(run.trace).map(({ path }) => parentOf(path)));
  const blocked = blockedHeartbeats(source);
  // ZooKeeper's notifications tell these clients all that changes.
  const lookups = cast.boxesWith('lookup');
  const isRecipe = (transfer: Transfer): boolean => {
    const path = pathOf(transfer);
    return locks.has(parentOf(path) ?? '') || [...locks].some((lock) => `${lock}/`.startsWith(`${path}/`));
  };
  // The recipe's messages are worth their rows only where they explain what goes wrong.
  const showsRecipe =
    episodes.transfers.some((transfer) => isDropped(transfer) && isRecipe(transfer)) ||
    grantsOf(run.trace).some(({ step }) => episodes.bySeq[step.seq]?.received?.body.type === 'notification');
  return (transfer) => {
    if (cast.boxOf(transfer.from) === cast.boxOf(transfer.to)) return { omitted: 'servers' };
    const [label] =
      isSequential(transfer.body['request']) && isRecipe(transfer)
        ? ['create a numbered znode']
        : labelOf(cast, transfer);
    if (isDropped(transfer) || (transfer.answer && isDropped(transfer.answer)) || blocked.has(transfer))
      return { label };
    if (sessionOperations.test(operationOf((transfer.request ?? transfer).body)))
      return sessionChoice(source, transfer);
    if (lookups.has(cast.boxOf((transfer.request ?? transfer).from))) return { omitted: 'watches' };
    if (!isRecipe(transfer))
      return makesParent(transfer, parents) ? { omitted: 'parents' } : { label: label + serverOf(source, transfer) };
    return showsRecipe ? recipeChoice(source, transfer, label) : lockChoice(source, transfer);
  };
}

const sessionOperations = /^(ping|connect|closeSession|setWatches)/;

function isDropped({ ended }: Transfer): boolean {
  return ended?.kind === 'lost' && ended.why === 'loss';
}

function pathOf(transfer: Transfer): string {
  const { body } = transfer.request ?? transfer;
  return textOf(body['request'] ?? body, 'path') ?? '?';
}

/** The servers of an ensemble share a column, but what a client reads depends on which one it asks. */
function serverOf({ run, cast }: SequenceSource, { to, body }: Transfer): string {
  const isOneOfSeveral = isServer(to) && cast.boxOf(to)!.members.length > 1;
  return body.type === 'request' && isOneOfSeveral ? `, at ${run.whoIs(to)}` : '';
}

/** It creates a parent, or finds that it has to. */
function makesParent(transfer: Transfer, parents: ReadonlySet<unknown>): boolean {
  const { body, answer } = transfer.request ?? transfer;
  return (
    operationOf(body).startsWith('create') && (parents.has(pathOf(transfer)) || answer?.body['error'] === 'NoNode')
  );
}

/** The first heartbeat that each partition stops. */
function blockedHeartbeats({ run, cast, episodes }: SequenceSource): Set<Transfer | undefined> {
  const cards = cast.boxes.filter(({ kind }) => kind === 'card');
  const blocked = cards.flatMap(({ id }) =>
    faultIntervals(run.trace, 'partition', id).map(({ fromMs, toMs }) =>
      episodes.transfers.find(
        ({ from, body, sent, ended, answer }) =>
          !answer &&
          sent.atMs >= fromMs &&
          sent.atMs < toMs &&
          ended?.kind !== 'arrive' &&
          participantOf(from) === id &&
          operationOf(body) === 'ping',
      ),
    ),
  );
  return new Set(blocked);
}

/** A client that comes back learns whether its session has survived. One that closes its session gives up its znodes. */
function sessionChoice(source: SequenceSource, transfer: Transfer): TrafficChoice {
  const { episodes } = source;
  const { from, body, sent, answer, ended } = transfer.request ?? transfer;
  const reconnects = body.type === 'connect' && body['sessionId'] !== '0x0' && answer?.ended?.kind === 'arrive';
  if (reconnects && !isDoneWithLock(source, from, sent)) {
    if (!transfer.request) return { label: 'reconnect' };
    return { label: answer.body['timeoutMs'] === 0 ? 'session expired' : 'session still alive' };
  }
  if (operationOf(body) === 'ping') return { omitted: 'heartbeats' };
  const closes = operationOf(body) === 'closeSession' && !transfer.request && ended;
  const deletes = closes && episodes.bySeq[ended.seq]!.changes.some(({ kind }) => kind === 'znode');
  return deletes ? { label: 'close the session' } : { omitted: 'session' };
}

function isDoneWithLock({ run, cast }: SequenceSource, client: string, now: Instant): boolean {
  const lock = `${participantOf(client)}/lock`;
  const state = stepsOf(run.trace, lock).findLast(({ seq }) => seq < now.seq)?.to ?? '';
  return cast.boxOf(client)?.kind === 'card' && isInState(state, 'releasing');
}

/** Every step of the recipe, except for making the parent znode, and for replies that say nothing. */
function recipeChoice({ cast }: SequenceSource, transfer: Transfer, label: string): TrafficChoice {
  const { body, answer } = transfer.request ?? transfer;
  const operation = operationOf(body);
  const joins = isSequential(body['request']);
  const prepares = joins
    ? answer && replyError(answer.body)
    : operation !== 'delete' && !/\d{10}$/.test(pathOf(transfer));
  if (operation.startsWith('getChildren') || body.type === 'notification') return { label };
  if (prepares || (transfer.request && !joins && !replyError(transfer.body))) return { omitted: 'recipe' };
  const created = transfer.request && joins ? textOf(transfer.body['body'], 'path') : undefined;
  return { label: created === undefined ? label : `created ${cast.znodeName(created)}` };
}

/** The lock as its user sees it: the request that joins the queue, the reply that decides, and the request that leaves. */
function lockChoice({ run, cast, episodes, lockPath, isCandidate }: SequenceSource, transfer: Transfer): TrafficChoice {
  const { from, to, body, request, answer, ended } = transfer;
  const isElection = isCandidate(request ? to : from);
  if (request && ended?.kind === 'arrive') {
    const episode = episodes.bySeq[ended.seq]!;
    const kind = reactionOf(cast, episode, to)?.kind;
    if (kind !== 'acquires' && kind !== 'leads') return { omitted: 'recipe' };
    const grant = checksTokens(run.trace) && grantsOf(run.trace).find(({ step }) => episode.steps.includes(step));
    const token = grant ? shownToken(run.trace, grant.token) : undefined;
    return { label: `${isElection ? 'elected' : 'granted'}${token === undefined ? '' : `, token ${token}`}` };
  }
  const path = pathOf(transfer);
  const lock = lockPath ?? parentOf(path);
  const succeeds = body.type === 'request' && (answer ? !replyError(answer.body) : ended?.kind !== 'lost');
  if (succeeds && isSequential(body['request'])) return { label: isElection ? 'stand for leader' : `acquire ${lock}` };
  if (!succeeds || operationOf(body) !== 'delete') return { omitted: 'recipe' };
  const hasHeld = grantsOf(run.trace).some(({ step }) => step.effects.some((effect) => effect['path'] === path));
  return { label: !hasHeld ? 'leave the queue' : isElection ? 'resign' : `release ${lock}` };
}
