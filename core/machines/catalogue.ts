/**
 * The names that each machine defines, as types. Code that refers to a machine, its states or its fields uses these types, so that a
 * renaming fails the type check. The file has only types, and so adds nothing to any download.
 */
import type { EmittedFrom, EventFromLogic, InputFrom, StateSchemaFrom } from 'xstate';

type ListedMachine =
  | typeof import('./agreement/checking-holder.ts').checkingHolderMachine
  | typeof import('./agreement/lease-as-written.ts').leaseAsWrittenMachine
  | typeof import('./agreement/lease-grantor.ts').leaseGrantorMachine
  | typeof import('./agreement/lease-replica.ts').leaseReplicaMachine
  | typeof import('./agreement/lease-writer.ts').leaseWriterMachine
  | typeof import('./agreement/lease-znode.ts').leaseZnodeMachine
  | typeof import('./agreement/lease.ts').leaseMachine
  | typeof import('./agreement/naive-consensus.ts').naiveConsensusMachine
  | typeof import('./agreement/replicated-log.ts').replicatedLogMachine
  | typeof import('./breaker/breaker.ts').breakerMachine
  | typeof import('./cache/cache.ts').cacheMachine
  | typeof import('./calls/call-timeout.ts').callTimeoutMachine
  | typeof import('./calls/connecting-call.ts').connectingCallMachine
  | typeof import('./calls/endpoint-call.ts').endpointCallMachine
  | typeof import('./calls/endpoint.ts').endpointMachine
  | typeof import('./calls/fallback.ts').fallbackMachine
  | typeof import('./calls/hedge.ts').hedgeMachine
  | typeof import('./calls/lanes.ts').lanesMachine
  | typeof import('./calls/relay.ts').relayMachine
  | typeof import('./calls/zookeeper-call.ts').zooKeeperCallMachine
  | typeof import('./clock/clerk.ts').clerkMachine
  | typeof import('./clock/editor.ts').editorMachine
  | typeof import('./clock/node.ts').clockNodeMachine
  | typeof import('./clock/replication-lag.ts').replicationLagMachine
  | typeof import('./clock/stamped-replica.ts').stampedReplicaMachine
  | typeof import('./clock/stamped-store.ts').stampedStoreMachine
  | typeof import('./clock/versioned-replica.ts').versionedReplicaMachine
  | typeof import('./clock/versioned-store.ts').versionedStoreMachine
  | typeof import('./clock/warehouse.ts').warehouseMachine
  | typeof import('./idempotency/as-written.ts').idempotencyAsWrittenMachine
  | typeof import('./idempotency/ask-first.ts').askFirstMachine
  | typeof import('./idempotency/charge.ts').chargeMachine
  | typeof import('./idempotency/dispatch.ts').dispatchMachine
  | typeof import('./idempotency/idempotency.ts').idempotencyMachine
  | typeof import('./idempotency/key-lock.ts').keyLockMachine
  | typeof import('./idempotency/shipping.ts').shippingMachine
  | typeof import('./idempotency/statement.ts').statementMachine
  | typeof import('./idempotency/store.ts').idempotencyStoreMachine
  | typeof import('./limit/adaptive-limit.ts').adaptiveLimitMachine
  | typeof import('./limit/bulkhead.ts').bulkheadMachine
  | typeof import('./limit/limiter-policy.ts').limiterPolicyMachine
  | typeof import('./limit/limiter.ts').limiterMachine
  | typeof import('./limit/local-semaphore.ts').localSemaphoreMachine
  | typeof import('./lock-service/guarded-store.ts').guardedStoreMachine
  | typeof import('./lock-service/lock-client.ts').lockClientMachine
  | typeof import('./lock-service/lock-service.ts').lockServiceMachine
  | typeof import('./lock/election.ts').electionMachine
  | typeof import('./lock/holder.ts').lockHolderMachine
  | typeof import('./lock/homemade-lock.ts').homemadeLockMachine
  | typeof import('./lock/kazoo-lock.ts').kazooLockMachine
  | typeof import('./lock/lock.ts').lockMachine
  | typeof import('./lock/orders.ts').ordersMachine
  | typeof import('./lock/resource.ts').resourceMachine
  | typeof import('./lock/scheduled-job.ts').scheduledJobMachine
  | typeof import('./lock/semaphore.ts').semaphoreMachine
  | typeof import('./lock/single-znode-lock.ts').singleZnodeLockMachine
  | typeof import('./lock/step-list.ts').stepListMachine
  | typeof import('./program/participant.ts').participantMachine
  | typeof import('./program/program.ts').programMachine
  | typeof import('./program/programmed-store.ts').programmedStoreMachine
  | typeof import('./quorum/as-written.ts').quorumAsWrittenMachine
  | typeof import('./quorum/reader.ts').quorumReaderMachine
  | typeof import('./quorum/register-replica.ts').registerReplicaMachine
  | typeof import('./quorum/register.ts').registerMachine
  | typeof import('./quorum/replica.ts').quorumReplicaMachine
  | typeof import('./quorum/saga-replica.ts').sagaReplicaMachine
  | typeof import('./quorum/saga.ts').sagaMachine
  | typeof import('./registry/lister.ts').listerMachine
  | typeof import('./registry/lookup.ts').lookupMachine
  | typeof import('./registry/registrar.ts').registrarMachine
  | typeof import('./report/appender.ts').appenderMachine
  | typeof import('./report/report.ts').reportMachine
  | typeof import('./retry/budget-layer.ts').retryBudgetMachine
  | typeof import('./retry/kazoo-retry-connection.ts').kazooConnectionMachine
  | typeof import('./retry/kazoo-retry.ts').kazooRetryMachine
  | typeof import('./retry/retry.ts').retryMachine
  | typeof import('./session/session.ts').sessionMachine
  | typeof import('./stack/gate.ts').gateMachine
  | typeof import('./stock/order.ts').orderMachine
  | typeof import('./stock/stock.ts').stockMachine
  | typeof import('./tasks/task-seeker.ts').taskSeekerMachine
  | typeof import('./tasks/task-worker.ts').taskWorkerMachine
  | typeof import('./tasks/worker-queue.ts').workerQueueMachine
  | typeof import('./workload/arrivals.ts').arrivalsMachine
  | typeof import('./workload/asker.ts').askerMachine
  | typeof import('./workload/caller.ts').callerMachine
  | typeof import('./workload/flaky-service.ts').flakyServiceMachine
  | typeof import('./workload/model.ts').modelMachine
  | typeof import('./workload/poller.ts').pollerMachine
  | typeof import('./znode/follower.ts').followerMachine
  | typeof import('./znode/reader.ts').readerMachine
  | typeof import('./znode/writer.ts').writerMachine;

/** The keys come from the machines' own `id`s, so the two can't disagree. */
type Machines = { [Machine in ListedMachine as StateSchemaFrom<Machine>['id']]: Machine };

export type MachineId = keyof Machines;

/** A table that has rows for some of the machines. */
export type ByMachine<Row> = Partial<Record<MachineId, Row>>;

export type InputOf<Id extends MachineId> = InputFrom<Machines[Id]>;
export type EffectOf<Id extends MachineId> = EmittedFrom<Machines[Id]>;
export type EventOf<Id extends MachineId> = EventFromLogic<Machines[Id]>;

/** The path of a state, as a trace spells it: `calling` or `calling.writing`. */
export type StateOf<Id extends MachineId> = StatePaths<StateSchemaFrom<Machines[Id]>>;

type StatePaths<Schema> = Schema extends { states: infer States }
  ? { [Name in keyof States & string]: Name | `${Name}.${StatePaths<States[Name]>}` }[keyof States & string]
  : never;

/** A state together with its machine: `lockHolder:calling.writing`. */
export type QualifiedState = { [Id in MachineId]: `${Id}:${StateOf<Id>}` }[MachineId];
