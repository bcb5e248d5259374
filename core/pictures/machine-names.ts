/**
 * The names of machines, states and fields that pictures read as plain strings, checked against the machines by the compiler.
 *
 * Code that knows its machine uses the types of `core/machines/catalogue.ts` directly, through `states`, `inputOf` and the like. But a
 * step may come from any machine, or from a file, so the code that reads steps uses strings, as in `textOf(effect, 'key')`. This table
 * links those strings to the machines, and its test fails if a reader uses a string that the table lacks. No page downloads the table.
 *
 * If a line here stops compiling after a renaming, search `core/pictures`, `core/analysis/facts` and `lessons` for the old name, and
 * update the readers together with the line. Stored traces keep the old name, so a reader may have to accept both.
 */
import type { EffectOf, EventOf, InputOf, MachineId, StateOf } from '../machines/catalogue.ts';

/** A path names fields, and the `type` of each value that has one: `did.item` is the field `item` of the effect `did`. */
type Paths<Value, Depth extends unknown[] = []> = Depth['length'] extends 4
  ? never
  : Value extends readonly (infer Item)[]
    ? Paths<Item, [...Depth, 0]>
    : Value extends { type: infer Type extends string }
      ? Type | `${Type}.${FieldPaths<Value, Depth>}`
      : Value extends object
        ? FieldPaths<Value, Depth>
        : never;

type FieldPaths<Value, Depth extends unknown[]> = {
  [Field in keyof Value & string]: Field | `${Field}.${Paths<Value[Field], [...Depth, 0]>}`;
}[keyof Value & string];

interface NamesOf<Id extends MachineId> {
  states?: StateOf<Id>[];
  input?: Paths<InputOf<Id>>[];
  effects?: Paths<EffectOf<Id>>[];
  events?: Paths<EventOf<Id>>[];
}

/**
 * A field of a type that several machines share, such as the effect `call`, is listed under only one of them. A reader of steps often
 * serves many machines, so a name that it reads is listed under each machine that could supply it. Most events are another machine's
 * effects or messages, and `events` has only the names that are not.
 */
// prettier-ignore
export const machineNames: { [Id in MachineId]?: NamesOf<Id> } = {
  adaptiveLimit: { input: ['rule.limit', 'rule.timeoutMs', 'queueLength'], effects: ['draw'] },
  appender: {
    states: ['idle', 'waiting', 'reading', 'editing', 'saving', 'leaving'],
    effects: ['post.message.read', 'post.message.write.lines', 'post.message.write.version', 'acquire', 'release'],
  },
  arrivals: { states: ['asking'], input: ['gapMs', 'keyed', 'keys'], effects: ['draw', 'call.to'], events: ['burst'] },
  asker: { states: ['waiting', 'answered', 'failed', 'gone'], input: ['payload', 'key'] },
  askFirst: { states: ['asking', 'paying'], effects: ['call.to', 'cancel.to'] },
  breaker: {
    states: ['closed', 'open.opening', 'open.resting', 'halfOpen', 'isolated'],
    input: ['rules.window.size', 'rules.window.windowMs', 'rules.window.buckets', 'rules.trips.calls',
      'rules.trips.share', 'rules.trips.per', 'rules.slowMs', 'rules.open.firstMs', 'rules.open.factor',
      'rules.open.jitter', 'rules.open.since', 'rules.halfOpen.permits', 'rules.halfOpen.deadlineMs',
      'rules.errors.successes', 'rules.clock'],
    effects: ['draw'],
    events: ['trip'],
  },
  bulkhead: { input: ['maxConcurrent'], effects: ['draw'] },
  cache: {
    input: ['store', 'rules.keeps', 'rules.bypass.window', 'warm.entries.key'],
    effects: ['draw', 'call.to', 'cancel.to'],
  },
  caller: {
    states: ['idle', 'waiting', 'calling', 'drawing', 'backingOff', 'leaving', 'done', 'refused'],
    effects: ['acquire', 'release', 'close', 'draw', 'post.to', 'post.message.acquire', 'post.message.call.call'],
  },
  callTimeout: { states: ['connecting', 'reading'], input: ['totalMs'] },
  charge: { input: ['serviceMs'], effects: ['charged.key', 'charged.payload'], events: ['lose.calls'] },
  checkingHolder: {
    states: ['waiting', 'calling.working', 'calling.writing', 'leaving'],
    effects: ['post.to', 'post.message.write.write', 'post.message.write.token', 'post.message.write.value', 'acquire',
      'release', 'close', 'look.id'],
  },
  clerk: {
    states: ['saving', 'looking', 'saved', 'refused'],
    effects: ['save.id', 'save.replaces'],
    events: ['enter'],
  },
  clock: {
    input: ['wall.offsetMs', 'wall.steps.atMs', 'rules'],
    effects: ['post.message.heard.id', 'post.message.heard.stamp.vector', 'stamped.id', 'stamped.stamp', 'refused.id'],
  },
  'connecting-call': { input: ['endpoint'], effects: ['post.message.connect.call', 'connected.to'] },
  dispatch: { effects: ['dispatched.call', 'dispatched.to', 'dispatched.isRepeat'], events: ['ship'] },
  editor: { states: ['editing', 'looking'], effects: ['post.message.save.id', 'post.message.save.replaces'] },
  election: {
    states: ['standing', 'withdrawing', 'leading', 'doubtful', 'leaving'],
    input: ['termMs'],
    effects: ['acquire', 'release', 'cancel', 'lead.epoch', 'stepDown'],
  },
  endpoint: {
    effects: ['post.message.answered.call', 'post.message.answered.value', 'post.message.throttled.call',
      'post.message.throttled.retryAfterMs', 'post.message.refused.call', 'post.message.refused.error',
      'post.message.refused.retryAfterMs', 'post.message.refused.status'],
  },
  'endpoint-call': { input: ['endpoint'] },
  errand: {
    states: ['working.locked', 'reading', 'writing', 'hanging', 'leaving', 'refused'],
    effects: ['acquire.to', 'release', 'close'],
  },
  fallback: { states: ['calling'], input: ['value'] },
  flakyService: {
    states: ['asking', 'well', 'halfDown', 'hanging'],
    input: ['failing', 'instances'],
    effects: ['slow.serviceMs', 'post.message.throttled.call', 'post.message.throttled.retryAfterMs',
      'post.message.refused.call', 'post.message.answered.call', 'post.message.answered.value',
      'post.message.refused.error', 'post.message.refused.status', 'draw'],
    events: ['broke', 'fails.failing', 'hung', 'lostInstance'],
  },
  follower: {
    states: ['reading', 'following'],
    input: ['path'],
    effects: ['knows.value', 'knows.version', 'knows.zxid', 'uses.value', 'uses.version'],
  },
  gate: { states: ['calling', 'leaving'], input: ['acquireTimeoutMs'], effects: ['acquire', 'release'] },
  guardedStore: { effects: ['post.message.written.write', 'post.message.refused'] },
  hedge: { input: ['totalCalls'] },
  homemadeLock: {
    states: ['idle', 'joining', 'queued.looking', 'queued.waiting', 'held', 'releasing', 'withdrawing', 'failed'],
    input: ['path'],
    effects: ['held.path', 'released', 'failed.why'],
  },
  idempotency: {},
  idempotencyAsWritten: {
    input: ['keys'],
    effects: ['consult.id', 'consult.from', 'consult.request.op', 'consult.request.key',
      'consult.request.record.status', 'consult.request.record.value', 'consult.request.record.error',
      'consult.request.forMs', 'consult.request.outcome'],
    events: ['consulted.result.nothing', 'consulted.result.found.untilMs', 'consulted.result.superseded'],
  },
  idempotencyStore: { effects: ['post.message.answered.call', 'post.message.answered.result'] },
  kazooConnection: {
    states: ['thread.ended', 'belief.lost', 'belief.connected', 'belief.suspended'],
    input: ['totalCalls'],
    effects: ['lost', 'connected', 'suspended', 'draw'],
  },
  kazooLock: {
    states: ['idle', 'trying.looking', 'backingOff', 'cleaning', 'held', 'releasing'],
    input: ['path', 'acquireTimeoutMs'],
    effects: ['draw', 'queued', 'held.path', 'released', 'failed.why'],
  },
  kazooRetry: { states: ['idle', 'trying'], input: ['totalCalls', 'deadlineMs'], effects: ['draw'] },
  keyLock: { states: ['asking', 'waiting', 'holding', 'releasing'] },
  lanes: { effects: ['call.to', 'cancel.to'] },
  lease: {
    states: ['asking', 'held', 'lost', 'releasing'],
    input: ['termMs', 'renewMs', 'countsFrom'],
    effects: ['draw', 'held.token', 'lost.token', 'released', 'refused', 'failed', 'looked.id', 'looked.holds',
      'looked.token'],
  },
  leaseAsWritten: {
    states: ['held'],
    input: ['termMs'],
    effects: ['post.message.acquire.id', 'post.message.acquire.holder', 'post.message.renew.id',
      'post.message.renew.holder', 'post.message.renew.token', 'post.message.release.id', 'post.message.release.holder',
      'post.message.release.token', 'work.id', 'work.forMs', 'threw.call', 'threw.error'],
    events: ['worked'],
  },
  leaseGrantor: {
    states: ['leased'],
    input: ['termMs'],
    effects: ['post.message.granted.id', 'post.message.granted.token', 'post.message.granted.termMs',
      'post.message.refused.id', 'post.message.renewed.id', 'post.message.renewed.token', 'post.message.renewed.termMs',
      'post.message.lapsed.id', 'post.message.released.id', 'post.message.failed.id', 'post.message.failed.error',
      'leased.holder', 'leased.token', 'ended.holder', 'ended.token'],
  },
  leaseReplica: {
    input: ['termMs'],
    effects: ['propose.id', 'propose.command.request', 'propose.command.from', 'propose.command.atMs'],
    events: ['restarted'],
  },
  leaseWriter: { states: ['writing', 'fenced'] },
  leaseZnode: {
    states: ['taking.looking', 'held', 'doubtful.silent', 'lost', 'releasing.leaving'],
    input: ['path'],
    effects: ['held.token', 'lost', 'doubted', 'released'],
  },
  limiter: { input: ['intervalMs'], effects: ['post.message.admitted'] },
  limiterPolicy: {
    input: ['quota.quota', 'quota.windowMs', 'quota.intervalMs', 'per'],
    effects: ['post.message.admitted', 'post.message.throttled.retryAfterMs'],
  },
  lister: { states: ['asking'], input: ['path'] },
  localSemaphore: { input: ['permits'], effects: ['held', 'released'] },
  lock: {
    states: ['idle', 'joining.seeking', 'queued.waiting', 'held', 'doubtful.silent', 'releasing',
      'cleaning.clearing.seeking', 'cleaning.clearing.cleared', 'cleaning.asking.nobody', 'lost', 'failed'],
    input: ['path', 'permits', 'waitsFor', 'acquireWithinMs'],
    effects: ['submit.id', 'submit.request', 'queued', 'held.token', 'held.path', 'lost.token', 'doubted', 'released',
      'failed.why', 'failed.by'],
  },
  lockClient: {
    states: ['idle', 'waiting.asking', 'waiting.refused', 'waiting.woken', 'held.kept.renewing.trying',
      'held.kept.renewing.refused', 'held.resigning.trying', 'held.resigning.answered', 'held.unheard', 'lost',
      'releasing', 'withdrawing', 'released'],
    input: ['service', 'rules.termMs', 'rules.renewMs', 'acquireWithinMs'],
    effects: ['post.message.acquire.id', 'post.message.acquire.holder', 'post.message.acquire.sentMs',
      'post.message.release', 'post.message.renew', 'failed', 'released', 'draw', 'held.token', 'lost.how'],
    events: ['terminate'],
  },
  lockHolder: {
    states: ['waiting', 'calling.working', 'calling.writing', 'calling.hanging', 'leaving', 'refused'],
    input: ['keeps'],
    effects: ['acquire', 'release', 'close'],
    events: ['hang'],
  },
  lockService: {
    states: ['serving.taken'],
    input: ['rules'],
    effects: ['post.message.granted.id', 'post.message.granted.sentMs', 'post.message.granted.token',
      'post.message.renewed.sentMs', 'post.message.busy.version', 'post.message.vacant', 'post.message.lapsed',
      'post.message.released', 'post.message.notOwned', 'leased.holder', 'leased.token', 'ended.holder', 'ended.why'],
    events: ['fault.fault.process', 'goingDown.outage'],
  },
  log: {
    states: ['up.follower', 'up.leader.leading'],
    effects: ['post.message.standing.epoch', 'post.message.voted.epoch', 'post.message.append.epoch',
      'post.message.append.prevIndex', 'post.message.append.entries.epoch', 'post.message.append.entries.command',
      'post.message.append.entries.id', 'post.message.acked.epoch', 'post.message.acked.accepted',
      'post.message.acked.upTo', 'draw', 'elected.epoch', 'committed.index', 'committed.epoch', 'committed.command',
      'committed.id'],
  },
  lookup: { states: ['looking', 'found', 'missing'], input: ['path'] },
  model: {
    input: ['limit', 'serviceMs'],
    effects: ['post.message.answered.call', 'post.message.throttled.call', 'post.message.throttled.retryAfterMs',
      'draw'],
  },
  naiveConsensus: { states: ['proposing.asking', 'held', 'releasing.asking'], effects: ['released'] },
  order: {
    states: ['taking', 'paying', 'undoing', 'paid', 'refused', 'cancelled'],
    input: ['timeoutMs'],
    effects: ['post.message.take.order', 'post.message.undo'],
  },
  orders: { states: ['announcing', 'ordering', 'leaving'], effects: ['close', 'resign'] },
  participant: {
    input: ['setup.saved', 'setup.interruptions.pause.fromMs', 'setup.interruptions.pause.toMs',
      'setup.interruptions.pause.point', 'setup.values', 'expiries.key'],
    effects: ['submit.line', 'ran.line', 'ran.lines', 'ran.points.point', 'ran.points.line', 'interrupted.line',
      'interrupted.call', 'interrupted.afterLine', 'returned.line', 'returned.value', 'threw.line', 'threw.name',
      'threw.message', 'logged.line', 'logged.text', 'close.line', 'gaveUp', 'usedRandom', 'beganWork.line',
      'beganWork.result', 'finishedWork', 'shipped.line', 'shipped.value', 'showed', 'work.line', 'work.id',
      'work.forMs', 'acquire.line', 'acquire.to', 'acquire.sessionId', 'release', 'start', 'connected', 'resign',
      'withdraw', 'decided.line', 'turnEnded.tasks.id', 'turnEnded.tasks.line', 'turnEnded.tasks.state',
      'marked.mark.text', 'marked.mark.id', 'marked.mark.forMs', 'marked.mark.label', 'marked.mark.call',
      'marked.mark.key', 'marked.mark.change', 'marked.mark.fault.kind', 'marked.mark.fault.forMs',
      'marked.mark.fault.label', 'marked.mark.step', 'marked.mark.path', 'marked.scope.task', 'marked.scope.attempt',
      'post.line', 'post.to', 'post.message.answered.call', 'post.message.answered.label', 'post.message.refused.label',
      'call.line', 'call.to', 'call.call', 'call.from', 'settled.line', 'settled.to', 'settled.call', 'settled.outcome',
      'cancel.line', 'cancel.to', 'cancel.call', 'planned.plan.columns.id', 'planned.plan.columns.kind',
      'planned.plan.columns.name', 'planned.plan.starts.atMs', 'planned.plan.starts.line', 'planned.plan.claims.text',
      'planned.plan.claims.kind', 'planned.plan.claims.line', 'planned.plan.disturbances.kind',
      'planned.plan.disturbances.atMs', 'planned.plan.disturbances.line', 'planned.plan.show.fromMs',
      'planned.plan.show.toMs', 'planned.plan.show.times', 'judged.reading.holds', 'judged.reading.read',
      'judged.reading.missing.name', 'judged.reading.missing.line', 'judged.reading.atMs', 'judged.reading.error.line',
      'judged.reading.error.message', 'spawn.settings.backoff.kind', 'spawn.settings.backoff.jitter',
      'spawn.settings.backoff.factor', 'spawn.settings.failures', 'spawn.settings.windowMs'],
  },
  poller: { states: ['asking', 'working', 'backingOff'], effects: ['draw'] },
  program: {
    states: ['waiting', 'working', 'calling', 'returned', 'crashed', 'gaveUp'],
    input: ['setup'],
    effects: ['submit.line', 'ran.line', 'ran.lines', 'interrupted.line', 'interrupted.call', 'interrupted.afterLine',
      'returned.line', 'returned.value', 'threw.line', 'threw.name', 'threw.message', 'logged.line', 'logged.text',
      'close.line', 'gaveUp', 'usedRandom', 'beganWork.line', 'beganWork.result', 'finishedWork', 'shipped.line',
      'shipped.value', 'showed', 'post.line', 'post.to', 'post.message', 'work.line', 'work.id', 'work.forMs',
      'acquire.line', 'acquire.to', 'acquire.sessionId', 'release', 'start', 'connected', 'cancel', 'resign',
      'withdraw', 'decided.line'],
  },
  programmedStore: {
    effects: ['submit.line', 'ran.line', 'ran.lines', 'interrupted.line', 'interrupted.call', 'interrupted.afterLine',
      'returned.line', 'returned.value', 'threw.line', 'threw.name', 'threw.message', 'logged.line', 'logged.text',
      'close.line', 'gaveUp', 'usedRandom', 'beganWork.line', 'beganWork.result', 'finishedWork', 'shipped.line',
      'shipped.value', 'showed', 'post.line', 'post.to', 'post.message', 'work.line', 'work.id', 'work.forMs',
      'acquire.line', 'acquire.to', 'acquire.sessionId', 'release', 'start', 'connected', 'cancel', 'resign',
      'withdraw', 'decided.line'],
  },
  quorumAsWritten: {
    input: ['timeoutMs'],
    effects: ['post.message.apply.op', 'post.message.rollback', 'concluded.op', 'concluded.results.status'],
  },
  quorumReader: { states: ['asking', 'answered'], input: ['currency'], effects: ['post.message.read', 'sees.value'] },
  quorumReplica: { effects: ['post.message.refused.op', 'post.message.applied', 'has.value'] },
  reader: {
    states: ['syncing', 'refused', 'reading', 'working', 'marking', 'acted'],
    input: ['path'],
    effects: ['acts.value', 'acts.version'],
    events: ['told'],
  },
  register: {
    states: ['working.asking'],
    input: ['timeoutMs'],
    effects: ['post.message.store.to', 'post.message.store.copy', 'repaired.op'],
  },
  registerReplica: {
    effects: ['post.message.answered.to', 'post.message.answered.copy.value', 'post.message.answered.copy.op',
      'post.message.answered.copy.version', 'post.message.stored.to', 'post.message.failed.to', 'has.version.counter'],
  },
  registrar: { states: ['registering.looking', 'registered', 'refused', 'withdrawing.looking'], input: ['path'] },
  relay: {
    states: ['idle', 'running', 'calling'],
    events: ['aborted.isReset', 'aborted.isRefused', 'aborted.chunks', 'aborted.isPartial', 'requested'],
  },
  'replication-lag': { effects: ['answer', 'copy', 'forward'] },
  report: {
    input: ['checksVersions'],
    effects: ['post.message.written', 'post.message.refused', 'post.message.found', 'saved.lines'],
  },
  resource: {
    input: ['checks', 'value'],
    effects: ['post.message.found.read', 'post.message.found.value', 'post.message.written.write',
      'post.message.refused.write', 'post.message.refused.latest'],
  },
  retry: {
    states: ['idle', 'trying', 'waiting'],
    input: ['totalCalls', 'tryTimeoutMs', 'deadlineMs'],
    effects: ['call.call', 'call.from', 'call.key', 'call.attempt', 'call.payload', 'cancel.call', 'cancel.timedOut',
      'settled.call', 'settled.to', 'settled.outcome.succeeded.value', 'settled.outcome.failed.error',
      'settled.outcome.failed.retryAfterMs', 'settled.outcome.failed.status', 'draw'],
  },
  retryBudget: { input: ['budget.keeps'] },
  saga: {
    states: ['up', 'down.undecided'],
    input: ['timeoutMs'],
    effects: ['post.message.perform.op', 'post.message.undo', 'compensated.op', 'completed.op'],
  },
  sagaReplica: { effects: ['post.message.performed.op', 'post.message.undone', 'post.message.failed.op', 'has.value'] },
  scheduledJob: {
    states: ['working', 'skipped'],
    input: ['items', 'note.path'],
    effects: ['acquire', 'release', 'close', 'cancel', 'did.item', 'did.key'],
    events: ['due'],
  },
  semaphore: {
    states: ['queued', 'undoing', 'held', 'doubtful.silent', 'lost', 'failed'],
    input: ['path', 'permits'],
    effects: ['acquire', 'release', 'held.token', 'held.path', 'lost.token', 'doubted', 'failed', 'released'],
  },
  session: {
    states: ['connecting', 'connected', 'suspended', 'closing', 'expired', 'closed'],
    input: ['timeoutMs', 'servers', 'behaviour.ping.since', 'behaviour.ping.share', 'behaviour.hangsUp',
      'behaviour.givesUp.share', 'behaviour.givesUp.since'],
    effects: ['connect.server', 'disconnect', 'send.message', 'connected.sessionId', 'connected.timeoutMs', 'suspended',
      'expired.by', 'closed', 'notified.event', 'notified.path', 'replied.id', 'replied.error', 'replied.body.op',
      'replied.body.path', 'replied.body.stat.version', 'replied.body.stat.ephemeralOwner', 'replied.body.data',
      'replied.body.children', 'replied.body.acl.id', 'replied.body.count', 'replied.body.results.op',
      'replied.body.results.error', 'replied.body.token'],
    events: ['submit.request.mode', 'submit.request.watch', 'submit.request.ops', 'received.message.notification',
      'received.message.reply.xid', 'disconnected.silentMs'],
  },
  shipping: {},
  singleZnodeLock: {
    states: ['idle', 'trying', 'held', 'releasing', 'failed'],
    input: ['znode'],
    effects: ['held', 'failed', 'released'],
  },
  'stamped-replica': {
    input: ['peer', 'clock', 'offsetMs'],
    effects: ['post.message.heard.id', 'post.message.copy.id', 'post.message.copy.stamp.time',
      'post.message.copy.stamp.by', 'post.message.copy.stamp.vector', 'saved.id', 'dropped.clock', 'dropped.stored',
      'kept'],
  },
  'stamped-store': {
    input: ['clock'],
    effects: ['post.message.heard.id', 'post.message.heard.stamp', 'dropped.id', 'dropped.clock', 'dropped.time',
      'dropped.stored', 'kept'],
  },
  statement: {},
  stock: {
    input: ['delivered', 'checks'],
    effects: ['post.message.undone', 'post.message.taken', 'post.message.soldOut', 'has.count'],
  },
  taskSeeker: {
    states: ['seeking.listed', 'seeking.claimed', 'working.busy', 'working.finishing', 'sleeping.asleep', 'queueing'],
    input: ['path'],
    effects: ['acquire', 'release', 'draw', 'claimed.task', 'missed'],
  },
  taskWorker: {
    states: ['claimed', 'working', 'joining', 'seeking', 'queueing', 'backingOff', 'lapsed', 'gone'],
    input: ['path'],
    effects: ['draw', 'acquire', 'release', 'close', 'listed', 'finished.task', 'finished.token', 'claimed',
      'missed.task', 'recovered', 'stopped.error'],
  },
  'versioned-replica': {
    input: ['peer', 'isPrimary'],
    effects: ['post.message.answer.id', 'post.message.answer.replaces', 'post.message.answer.isKept',
      'post.message.answer.row', 'post.message.copy', 'post.message.forward', 'post.message.heard.id', 'saved.id',
      'shown', 'conflict', 'refused.stored', 'kept'],
  },
  'versioned-store': {
    effects: ['post.message.conflict', 'post.message.heard', 'refused.id', 'refused.replaces', 'refused.stored',
      'kept'],
  },
  warehouse: { states: ['reading', 'undecided', 'shipped'], input: ['store'], effects: ['post.message.read.by'] },
  workerQueue: {
    states: ['free'],
    input: ['servers', 'serviceMs', 'waitingRoom', 'hearsCancel'],
    effects: ['draw'],
    events: ['scale.servers'],
  },
  writer: { states: ['writing', 'telling'], input: ['path', 'value'] },
  'zookeeper-call': { input: ['request'] },
};
