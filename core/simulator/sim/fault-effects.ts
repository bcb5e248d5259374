/** What each fault does in the simulator. A new kind of fault needs a case in `#takeEffect`. */
import type { Batch } from '../../kernel/kernel.ts';
import { ActiveFaults } from '../../trace/active-faults.ts';
import type { FaultChange } from '../scenario/fault-changes.ts';
import type { Fault } from '../scenario/faults.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { wakeTimersFirst } from '../scenario/waking-order.ts';
import type { SimEvent, SimWorld } from './world.ts';

type ProcessFault = Extract<Fault, { process: string }>;

export class FaultEffects {
  readonly #world: SimWorld;
  /** Actors that asked to receive faults as events. */
  readonly #listeners: readonly string[];
  /** Faults that have begun and not ended, which a listener is told about again when it restarts. */
  readonly #announced = new Set<Fault>();
  readonly #active = new ActiveFaults<FaultChange>();

  constructor(world: SimWorld, { actors }: Scenario) {
    this.#world = world;
    this.#listeners = Object.keys(actors).filter((address) => actors[address]!.hearsFaults);
  }

  apply({ change, fault }: FaultChange): void {
    const actor = 'process' in fault ? fault.process : 'network';
    const atMs = this.#world.nowMs;
    const cause = this.#world.record({ atMs, actor, kind: 'fault', cause: null, change, fault: { ...fault } }, null);
    const begins = change === 'begins';
    if (begins) this.#announced.add(fault);
    else this.#announced.delete(fault);
    for (const listener of this.#listeners) this.#announce(listener, fault, begins, cause);
    this.#takeEffect(fault, begins, this.#active.note({ change, fault }).changesTarget, cause);
  }

  #takeEffect(fault: Fault, begins: boolean, changesTarget: boolean, cause: number): void {
    const { ensemble, link, network, nowMs } = this.#world;
    switch (fault.type) {
      case 'partition':
        if (fault.toMs === undefined) network.setPartition(fault, begins);
        return;
      case 'cut':
        // This acts on single messages, as a partition with a known end does: see network.ts.
        return;
      case 'pause':
        if (!changesTarget) return;
        return begins ? this.#pause(fault.process) : this.#resume(fault.process, fault.first);
      case 'kill':
        if (!changesTarget) return;
        return begins ? this.#kill(fault.process, cause) : this.#restart(fault.process, cause);
      case 'disconnect':
        if (!changesTarget) return;
        return begins
          ? link.closeConnections(fault.process, fault.toMs !== undefined, cause)
          : link.admit(fault.process);
      case 'expire':
        return link.expire(fault.process, cause);
      case 'slowDisk':
        return ensemble.setDisk(fault.process, this.#latestLike(fault)?.fsyncMs);
      case 'skew': {
        const { rate = 1, offsetMs = 0 } = this.#latestLike(fault) ?? {};
        // A listener models its own clock. With no listeners, `setClock` rejects a process that isn't a server.
        if (this.#listeners.length > 0 && !this.#isServer(fault.process)) return;
        return ensemble.setClock(nowMs, fault.process, rate, offsetMs);
      }
      default:
        fault satisfies never;
    }
  }

  /** Of overlapping faults that set a value, the latest applies. */
  #latestLike<F extends ProcessFault>({ type, process }: F): F | undefined {
    const faults = this.#active.all.map(({ fault }) => fault);
    return faults.findLast((fault): fault is F => fault.type === type && fault.process === process);
  }

  #isServer(process: string): boolean {
    return this.#world.ensemble.servers.includes(process);
  }

  #announce(to: string, fault: Fault, begins: boolean, cause: number): void {
    this.#world.schedule(this.#world.nowMs, { type: 'event', to, cause, event: { type: 'fault', begins, fault } });
  }

  #pause(process: string): void {
    const world = this.#world;
    world.processes.pause(process);
    if (this.#isServer(process)) world.ensemble.pause(process);
    else world.kernel.freeze(process);
  }

  #resume(process: string, first: 'timers' | 'news' | undefined): void {
    const world = this.#world;
    const deferred = world.processes.resume(process);
    if (this.#isServer(process)) world.applyOutputs(world.ensemble.resume(world.nowMs, process), null);
    else {
      world.kernel.thaw(process);
      // Overdue timers race with waiting messages. The number is drawn even if `first` overrides it.
      const timersWin = world.random.waking(process) < 0.5;
      if (first ? first === 'timers' : timersWin) return this.#wakeToTimers(process, deferred);
    }
    for (const event of deferred) world.handle(event);
  }

  #wakeToTimers(process: string, deferred: readonly SimEvent[]): void {
    const world = this.#world;
    const missed = deferred.map((event) => ({
      to: 'connection' in event ? event.connection.client : event.to,
      dueMs: event.dueMs,
      handle: () => world.handle(event),
    }));
    const apply = (batch: Batch): void => world.applyBatch(batch, null);
    wakeTimersFirst(process, missed, { kernel: world.kernel, now: () => world.nowMs, apply });
  }

  #kill(process: string, cause: number): void {
    const world = this.#world;
    world.successors.kill(process);
    const deferred = world.processes.kill(process);
    if (this.#isServer(process)) world.applyOutputs(world.ensemble.kill(world.nowMs, process), cause);
    else world.kernel.freeze(process);
    world.link.kill(process, cause);
    for (const event of deferred) world.handle(event);
  }

  #restart(process: string, cause: number): void {
    const world = this.#world;
    world.processes.start(process);
    if (this.#isServer(process)) return world.applyOutputs(world.ensemble.start(world.nowMs, process), cause);
    world.applyBatch(world.kernel.restart(world.nowMs, process), cause);
    if (this.#listeners.includes(process))
      for (const fault of this.#announced) this.#announce(process, fault, true, cause);
    for (const { to, event } of world.successors.start(process, cause, world.nowMs)) world.deliver(to, event, cause);
  }
}
