/** Messages in plain words. */
import { errorIn, isRefusal } from '../../../../analysis/facts/calls.ts';
import { shownToken } from '../../../../analysis/facts/fencing-numbers.ts';
import type { Transfer } from '../../../../analysis/facts/messages.ts';
import { keyLabel, ownRequestsOf } from '../../../../analysis/facts/requests.ts';
import { isInState } from '../../../../analysis/facts/steps.ts';
import { checksTokens } from '../../../../analysis/facts/writes.ts';
import { spaced } from '../../../words/state-words.ts';
import { counted } from '../../../../text/count.ts';
import { excerpt } from '../../../../text/excerpt.ts';
import { stampText } from '../../../../text/stamp.ts';
import { fieldOf, numberOf, operationOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { Typed } from '../../../../trace/record.ts';
import { fromBase64 } from '../../../../zk/base64.ts';
import type { Names } from '../../../../zk/name-list.ts';
import { parentOf } from '../../../../zk/paths.ts';
import { decodeUtf8Loosely } from '../../../../zk/utf8.ts';
import { isInSemaphoreCrowd, type StageCast } from './cast.ts';
import { isStoreAnswer } from './episodes.ts';
import { storedAt } from './telling.ts';

/** The short form names only the kind of message, so a crowd's messages are counted by it. `many` follows the count. */
type Label = readonly [label: string, short?: string, many?: string];

/** The kind of a notification to a semaphore's waiter, who may get several at once. */
export const wakeUp = 'wake up';

const release: Label = ['release', 'release', 'releases'];

export function labelOf(cast: StageCast, transfer: Transfer): Label {
  return semaphoreLabel(cast, transfer) ?? plainLabel(cast, transfer);
}

/** A crowd only acquires and releases, so its messages are named in those terms. */
function semaphoreLabel(cast: StageCast, transfer: Transfer): Label | undefined {
  const { from, to, body } = transfer;
  if (body.type === 'notification' && isInSemaphoreCrowd(cast, to))
    return isAboutLine(cast, textOf(body, 'path') ?? '') ? [wakeUp] : undefined;
  const deletes = body.type === 'request' && operationOf(body) === 'delete' && isInSemaphoreCrowd(cast, from);
  return deletes && isInState(submitterState(cast, transfer), 'releasing') ? release : undefined;
}

/** @returns the state of the machine that asked the session for a request; empty if the request had to wait for a connection. */
export function submitterState({ run }: StageCast, { sent }: Transfer): string {
  const { records } = run.trace;
  const submitted = records[sent.cause ?? -1];
  const step = submitted?.kind === 'step' && submitted.event.type === 'submit' && records[submitted.cause ?? -1];
  return step && step.kind === 'step' ? step.to : '';
}

/** A waiter watches the places ahead of it, or the line itself. */
function isAboutLine(cast: StageCast, path: string): boolean {
  return cast.isLine(path) || cast.isLine(parentOf(path) ?? '');
}

function plainLabel(cast: StageCast, transfer: Transfer): Label {
  const { body } = transfer;
  if (body.type === 'request') return requestLabel(cast, body['request']);
  if (body.type === 'reply') return replyLabel(transfer);
  if (body.type === 'notification') {
    const [happened, short] = watchEvents[textOf(body, 'event') ?? ''] ?? ['changed', 'changed'];
    return [`${cast.znodeName(textOf(body, 'path') ?? '')} ${happened}`, short];
  }
  if (body.type === 'connected' && 'sessionId' in body) return [body['timeoutMs'] === 0 ? 'expired' : 'connected'];
  if (body.type === 'write') return writeLabel(cast, transfer);
  if (body.type === 'found') return [storedAt(cast, transfer.from, transfer.sent) ?? 'answer', 'answer', 'answers'];
  if (body.type === 'call') return callLabel(cast, transfer);
  if (body.type === 'consult') return storeRequests[textOf(body['request'], 'op') ?? ''] ?? ['ask'];
  if (isStoreAnswer(transfer)) return storeAnswerLabel(transfer);
  if (body.type === 'heard' || body.type === 'save') {
    const id = textOf(body, 'id') ?? body.type;
    if (cast.boxOf(transfer.to)?.tier !== 'resource' || transfer.request) return [id, 'value'];
    const clock = textOf(cast.run.actors[transfer.to]?.input, 'clock');
    const stamp = clock === undefined ? numberOf(body, 'replaces') : stampText(clock, body['stamp']);
    const noun = clock === undefined ? 'replaces' : 'stamp';
    return [stamp === undefined ? `write “${id}”` : `“${id}”, ${noun} ${stamp}`, 'write'];
  }
  const error = errorIn(body);
  if (error !== undefined) return errorLabel(body, error);
  if (body.type === 'answered' || body.type === 'settled') return paymentLabel(cast, transfer) ?? answerLabel(transfer);
  return postLabels[body.type] ?? [spaced(body.type)];
}

/** @param unknown the label of an error that has no word of its own. */
export function errorLabel(body: Typed, error: string, unknown = 'failed'): Label {
  if ('status' in body) return [`error ${numberOf(body, 'status')}`, 'failed'];
  return isRefusal(error) ? ['refused', 'refused', 'refusals'] : [errorLabels[error] ?? unknown];
}

/** @returns what a call to this address asks for, if that is about a payment. */
export function paymentRoleOf(
  { addressesOf, machineAt }: StageCast,
  callee: string,
): 'charge' | 'ask' | 'pay' | undefined {
  const [bank] = addressesOf('charge');
  if (bank === undefined) return undefined;
  if (machineAt(callee) === 'statement') return 'ask';
  return participantOf(callee) === participantOf(bank) ? 'charge' : 'pay';
}

/** @param keyNoun what to call its idempotency key. */
export function callLabel(cast: StageCast, { to, body }: Transfer, keyNoun = 'key'): Label {
  const role = paymentRoleOf(cast, to);
  if (role === 'ask') return ['is it paid?'];
  const [kind, key] = [role === 'charge' ? cast.bankWords.noun : (role ?? 'call'), textOf(body, 'key')];
  const many = role ? undefined : 'calls';
  const own = cast.run.trace.header.ownCode && ownRequestsOf(cast.run.trace).get(textOf(body, 'call')!);
  if (own) return [key === undefined ? excerpt(own.target, 28) : `${kind}, ${keyLabel(own)}`, kind, many];
  if (key === undefined) return [role === 'charge' ? cast.bankWords.request : kind, kind, many];
  return [`${kind}, ${key.startsWith('key') ? key : `${keyNoun} ${key}`}`, kind, many];
}

/** @returns the label of a successful answer, if it is about a payment. */
export function paymentLabel(cast: StageCast, { from, body }: Transfer): Label | undefined {
  const role = paymentRoleOf(cast, from);
  const value = textOf(body['outcome'] ?? body, 'value');
  if (role === 'ask') return [value === undefined ? 'not paid' : 'paid'];
  if (role === 'pay') return ['it worked'];
  const { done } = cast.bankWords;
  return role === 'charge' && value !== undefined ? [`${done}, receipt ${value}`, done] : undefined;
}

export function answerLabel({ body }: Transfer, noun = 'answer'): Label {
  const value = textOf(body['outcome'] ?? body, 'value');
  return [value !== undefined && value.length <= 20 ? `${noun}: ${value}` : noun, 'answer', 'answers'];
}

function storeAnswerLabel({ body, request }: Transfer): Label {
  const [op, result] = [textOf(request?.body['request'], 'op'), textOf(body['result'], 'type') ?? 'answer'];
  if (result === 'nothing') return ['not found'];
  if (op === 'claim' && result === 'found') return ['already taken'];
  return [op === 'release' && result === 'stored' ? 'released' : spaced(result)];
}

const watchEvents: Readonly<Record<string, Label>> = {
  NodeCreated: ['was created', 'created'],
  NodeDeleted: ['was deleted', 'deleted'],
  NodeDataChanged: ['has changed', 'changed'],
  NodeChildrenChanged: ['has different children', 'changed'],
};

const storeRequests: Readonly<Record<string, Label>> = {
  get: ['look up the key', 'look up'],
  set: ['store the result', 'store'],
  claim: ['claim'],
  finish: ['store the result', 'store'],
  release,
};

const errorLabels: Readonly<Record<string, string>> = { timeout: 'timed out', broken: 'error', declined: 'declined' };

const postLabels: Readonly<Record<string, Label>> = {
  acquire: ['acquire', 'acquire', 'ask for a turn'],
  admitted: ['go ahead', 'go ahead', 'may call'],
  release,
  told: ['it has changed'],
  standing: ['vote for me'],
  voted: ['vote'],
  acked: ['ok'],
  undone: ['OK'],
  apply: ['write'],
  perform: ['write'],
  store: ['write'],
  applied: ['OK'],
  performed: ['OK'],
  stored: ['OK'],
  notOwned: ['not yours'],
  vacant: ['free'],
};

/** @returns a write's token as it is shown; undefined if the resource ignores it. */
export function checkedToken({ run, machineAt }: StageCast, store: string, token: number | undefined) {
  if (machineAt(store) === 'guardedStore') return undefined;
  return machineAt(store) === 'resource' && !checksTokens(run.trace, store) ? undefined : shownToken(run.trace, token);
}

function writeLabel(cast: StageCast, { body, to, ended, answer }: Transfer): Label {
  const token = checkedToken(cast, to, numberOf(body, 'token'));
  const isTaken = ended && answer?.body.type === 'written';
  const amount = isTaken ? /^\d+/.exec(storedAt(cast, to, answer.sent) ?? '')?.[0] : undefined;
  if (token !== undefined && answer?.body.type === 'refused') {
    const newest = shownToken(cast.run.trace, numberOf(answer.body, 'latest'));
    return [`token ${token}${newest === undefined ? '' : ` < ${newest}`}: refused`, `${token}: refused`];
  }
  if (answer?.body.type === 'refused' && cast.machineAt(to) === 'guardedStore')
    return ['not the holder: refused', 'refused', 'refusals'];
  if (token !== undefined) return [`write, token ${token}`, `token ${token}`];
  return [amount === undefined ? 'write' : `write ${amount}`, 'write'];
}

/** @returns a ZooKeeper request as an order: `delete lock-0001`. */
export function requestLabel({ znodeName, isLine }: StageCast, whole: unknown): Label {
  const request = soleWriteOf(whole) ?? whole;
  const op = textOf(request, 'op') ?? 'request';
  const name = znodeName(textOf(request, 'path') ?? '');
  const watches = fieldOf(request, 'watch') === true;
  if (op.startsWith('create'))
    return isSequential(request) ? ['join the line', 'join', 'join the line'] : [`create ${name}`, 'create'];
  if (op.startsWith('getChildren'))
    return [`list ${isLine(textOf(request, 'path') ?? '') ? 'znodes' : name}`, 'list', 'list requests'];
  if (op.startsWith('setWatches')) return ['restore the watches', 'watch'];
  if (op === 'delete') return [`delete ${name}`, 'delete'];
  if (op === 'setData') return setLabel(name, request);
  if (op === 'addWatch' || (watches && /\d{10}$/.test(textOf(request, 'path') ?? '')))
    return [`watch ${name}`, 'watch'];
  if (op === 'getData') return watches ? [`read and watch ${name}`, 'read and watch'] : [`read ${name}`, 'read'];
  if (op === 'exists') return watches ? [`watch ${name}`, 'watch'] : [`look for ${name}`, 'look'];
  return plainRequests[op] ?? [spaced(op)];
}

function setLabel(name: string, request: unknown): Label {
  const version = numberOf(request, 'version') ?? -1;
  if (version >= 0) return [`set ${name} if it’s still version ${version}`, `set if v${version}`];
  return [`set ${name}${dataIn(request) ? ` to ${dataIn(request)}` : ''}`, 'set'];
}

/** @returns the write of a transaction that has only one, besides its checks. */
export function soleWriteOf(request: unknown): unknown {
  const ops = fieldOf(request, 'ops');
  const writes = Array.isArray(ops) ? ops.filter((op) => textOf(op, 'op') !== 'check') : [];
  return writes.length === 1 ? writes[0] : undefined;
}

const plainRequests: Readonly<Record<string, Label>> = {
  ping: ['heartbeat'],
  closeSession: ['close the session', 'close'],
  multi: ['run a transaction', 'transaction'],
  sync: ['sync'],
};

const replyErrors: Readonly<Record<string, string>> = {
  NoNode: 'no such znode',
  NodeExists: 'already exists',
  BadVersion: 'wrong version',
  NotEmpty: 'not empty',
};

/** @returns why ZooKeeper refused a request, or a part of a transaction. */
export function replyError(reply: Typed): string | undefined {
  const results = fieldOf(reply['body'], 'results');
  const failed = Array.isArray(results) ? results.map((result) => textOf(result, 'error')).find(Boolean) : undefined;
  const error = textOf(reply, 'error') ?? failed;
  return error && (replyErrors[error] ?? spaced(error).trim());
}

function replyLabel({ body, request }: Transfer): Label {
  const error = replyError(body);
  if (error !== undefined) return [error];
  const children = listingIn(body);
  if (!children) return successLabel(request?.body['request'], body);
  const numbers = children.length <= 3 ? [...children].flatMap((name) => /\d{6}(\d{4})$/.exec(name)?.[1] ?? []) : [];
  const isLine = numbers.length > 0 && numbers.length === children.length;
  return [isLine ? `znodes: ${numbers.sort().join(', ')}` : counted(children.length, 'znodes'), 'the list', 'replies'];
}

const successes: Readonly<Record<string, string>> = {
  create: 'created',
  create2: 'created',
  delete: 'deleted',
  setData: 'written',
  getData: 'the data',
  exists: 'it exists',
  addWatch: 'watch set',
  multi: 'committed',
  sync: 'caught up',
};

function successLabel(request: unknown, reply: Typed): Label {
  const op = textOf(request, 'op') ?? operationOf(reply);
  const watches = fieldOf(request, 'watch') === true;
  const kind = watches ? 'watch set' : (successes[op] ?? 'ok');
  // A waiter reads the znode ahead of it only to set a watch.
  const data = op === 'getData' && !/\d{10}$/.test(textOf(request, 'path') ?? '') ? dataIn(reply['body']) : undefined;
  return [data ?? kind, kind, op === 'getData' && !watches ? 'replies' : undefined];
}

export function listingIn(reply: Typed): Names | undefined {
  return fieldOf(reply['body'], 'children') as Names | undefined;
}

export function isSequential(request: unknown): boolean {
  return textOf(request, 'mode') === 'ephemeralSequential';
}

/** @returns the data of a request or a reply's body, if it is short enough to quote. */
export function dataIn(carrier: unknown): string | undefined {
  const data = textOf(carrier, 'data');
  if (!data || data.length > 32 || !/^([\w+/]{4})*([\w+/]{2}[\w+/=]=)?$/.test(data)) return undefined;
  const text = decodeUtf8Loosely(fromBase64(data));
  return /^[^\p{C}\ufffd{[]+$/u.test(text) ? text : undefined;
}
