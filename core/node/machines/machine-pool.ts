/** Starts, steps and ends the machines of one stack of policies, on one kernel. */

import type { Actor, ActorInstance, Actors } from '../../kernel/actor.ts';
import { joinEvent, Kernel } from '../../kernel/kernel.ts';
import type { BreakerContext } from '../../machines/breaker/breaker.ts';
import type { Layer } from '../../machines/stack/stack.ts';
import { numbered } from '../../trace/append.ts';
import type { StepRecord, TraceRecord, Typed } from '../../trace/record.ts';
import { inThisContext } from '../client/caller-context.ts';
import type { MachineRecording } from '../recorder/machine-recording.ts';
import { recording } from '../recorder/recorder.ts';
import { StackRecording } from '../recorder/stack-recording.ts';
import type { policyClock } from './policy-clock.ts';
import type { StallMeter } from './stall-meter.ts';

/** A policy and its position in the stack. */
export interface StackedPolicy {
  name: string;
  layer: Layer;
  below: StackedPolicy | undefined;
  /** Each machine gets a copy with its own name. Replacing a field in a copy is much faster than adding one. */
  input: { name: string };
  /** By number, from 0. A machine that has ended leaves a gap. */
  machines: (PolicyMachine | undefined)[];
  /** A shared policy has one machine, which is always free. */
  free: PolicyMachine[];
  /** The numbers of the gaps. They are used again, because a retry budget remembers its callers by address. */
  vacant: number[];
  /** The machines that have a call, by that call. Most calls just end, so `busyMachines` builds it when it is first needed. */
  busy: Map<string, PolicyMachine> | undefined;
  /** Only a breaker has one. */
  stalls: StallMeter | undefined;
}

/** What the `subscribe` of a {@link Policy} passes to its listener. */
export interface StateChange {
  /** The wrapper that changed its state, such as `breaker`. */
  policy: string;
  from: string;
  to: string;
  /** The milliseconds since the wrappers were created. */
  atMs: number;
}

/** A step of a machine that handles one call at a time. */
export interface CallStep {
  call: string;
  layer: Layer;
  record: Omit<StepRecord, 'seq'>;
}

/** A step whose effects have yet to be routed. */
export interface PendingStep extends Omit<CallStep, 'call'> {
  /** The machine's call at that step, if it handles one at a time. */
  call: string | undefined;
  by: PolicyMachine;
  seq: number;
  next: PendingStep | undefined;
}

/** How many machines a policy keeps for later calls. Each takes about a kilobyte. */
const keptMachines = 256;

/** The kernel only records these effects. */
const routedByHost: Actor['wires'] = { call: [], cancel: [], settled: [] };

/** It is also the kernel's actor. That part is computed on demand, because there may be a machine for every pending call. */
export class PolicyMachine implements Actor {
  readonly policy: StackedPolicy;
  readonly number: number;
  readonly instance: ActorInstance;
  /** The top-level state: `open` for `open.resting`. */
  state = '';
  /** Its current call, if it handles one at a time. */
  call: string | undefined;

  constructor(policy: StackedPolicy, number: number, kernel: Kernel) {
    this.policy = policy;
    this.number = number;
    this.instance = kernel.unlisted(
      policy.layer.kind === 'shared' ? policy.name : `${policy.name}/${number + 1}`,
      this,
    );
  }

  get machine(): Actor['machine'] {
    return this.policy.layer.machine;
  }

  get input(): object {
    return { ...this.policy.input, name: this.instance.address };
  }

  get wires(): Actor['wires'] {
    return routedByHost;
  }

  get clocked(): boolean {
    return this.policy.layer.clocked === true;
  }
}

export function busyMachines(policy: StackedPolicy): ReadonlyMap<string, PolicyMachine> {
  return (policy.busy ??= new Map(
    policy.machines.flatMap((machine) => (machine?.call === undefined ? [] : [[machine.call, machine] as const])),
  ));
}

type Clock = Pick<ReturnType<typeof policyClock>, 'now' | 'isRealTime'>;

/** The machines' steps go to listeners and are not kept. They queue up for `takeStep`. */
export class MachinePool {
  readonly policies = new Map<string, StackedPolicy>();
  readonly #clock: Clock;
  readonly #kernel = new Kernel({});
  readonly #stateListeners = new Map<object, (change: StateChange) => void>();
  readonly #recordListeners: ((record: TraceRecord) => void)[] = [];
  #steps = 0;
  #firstPending: PendingStep | undefined;
  #lastPending: PendingStep | undefined;
  #recording: StackRecording | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** It is undefined while nothing is recorded. A session's `trace` can start the recorder after the stack was built. */
  get recording(): StackRecording | undefined {
    return recording.active && (this.#recording ??= new StackRecording(recording.active));
  }

  add(policy: StackedPolicy): void {
    this.policies.set(policy.name, policy);
    policy.free.push(this.#start(policy));
  }

  #start(policy: StackedPolicy): PolicyMachine {
    const machine = new PolicyMachine(policy, policy.vacant.pop() ?? policy.machines.length, this.#kernel);
    policy.machines[machine.number] = machine;
    this.#step(this.#clock.now(), machine, { type: joinEvent.type }, null);
    return machine;
  }

  /** Gives a call its own machine of a policy that handles one call at a time. */
  acquire(policy: StackedPolicy, call: string): PolicyMachine {
    const machine = policy.free.pop() ?? this.#start(policy);
    machine.call = call;
    policy.busy?.set(call, machine);
    return machine;
  }

  /** Ends a surplus machine, unless somebody records the steps: a replay needs every machine that the records name. */
  release(machine: PolicyMachine): void {
    const { policy, number } = machine;
    policy.busy?.delete(machine.call!);
    machine.call = undefined;
    if (number < keptMachines || this.#recordListeners.length > 0) return void policy.free.push(machine);
    // Until the next full collection, even an unreachable old object keeps the young ones that it refers to alive.
    machine.instance.state = undefined;
    policy.machines[number] = undefined;
    policy.vacant.push(number);
    if (policy.vacant.length < policy.machines.length - keptMachines) return;
    policy.vacant = [];
    policy.machines.length = keptMachines;
  }

  /** @param event gets the time added and goes into a record, so nothing else may refer to it. */
  deliver(machine: PolicyMachine, event: Typed, cause: number | null): void {
    // The machine has ended, because its call was cancelled while this event was on its way.
    if (!machine.instance.state) return;
    const { stalls } = machine.policy;
    const nowMs = this.#clock.now();
    const isMetered = stalls !== undefined && this.#clock.isRealTime();
    const pending = isMetered ? (machine.instance.state.context as BreakerContext).inFlight.length : 0;
    const stalledMs = stalls?.read(nowMs, pending);
    if (stalledMs) event['stalledMs'] = stalledMs;
    this.#step(nowMs, machine, event, cause);
  }

  /** @returns undefined if the machine has ended, as one that has given up on a call may have when the answer comes. */
  at(address: string): PolicyMachine | undefined {
    const slash = address.indexOf('/');
    if (slash < 0) return this.policies.get(address)!.machines[0];
    return this.policies.get(address.slice(0, slash))!.machines[Number(address.slice(slash + 1)) - 1];
  }

  wake(): void {
    const steps = this.#kernel.wake(this.#clock.now()).records as StepRecord[];
    // A listener of one step may cancel the call of another, and thereby end its machine.
    const machines = steps.map(({ actor }) => this.at(actor)!);
    steps.forEach((step, index) => this.#onStep(step, null, machines[index]!));
  }

  /** @returns the oldest step that hasn't been taken yet. */
  takeStep(): PendingStep | undefined {
    const step = this.#firstPending;
    if (!step) return undefined;
    this.#firstPending = step.next;
    if (!step.next) this.#lastPending = undefined;
    step.next = undefined;
    return step;
  }

  nextDeadlineMs(): number | undefined {
    return this.#kernel.nextDeadlineMs();
  }

  onRecord(listener: (record: TraceRecord) => void): void {
    this.#recordListeners.push(inThisContext(listener));
  }

  readonly subscribe = (listener: (change: StateChange) => void): (() => void) => {
    this.#stateListeners.set(listener, inThisContext(listener));
    return () => void this.#stateListeners.delete(listener);
  };

  /** The current machines, for replaying the records. */
  readonly actors = (): Actors => {
    const all = [...this.policies.values()].flatMap(({ machines }) => machines.filter((machine) => !!machine));
    return Object.fromEntries(
      all.map(({ instance, machine, input, wires, clocked }) => [instance.address, { machine, input, wires, clocked }]),
    );
  };

  #step(nowMs: number, machine: PolicyMachine, event: Typed, cause: number | null): void {
    this.#onStep(this.#kernel.stepUnlisted(nowMs, machine.instance, event) as StepRecord, cause, machine);
  }

  #onStep(record: StepRecord, cause: number | null, by: PolicyMachine): void {
    const seq = this.#steps++;
    if (recording.active) recordingOf(by, this.recording!).step(record);
    const { layer, name: policy } = by.policy;
    const from = by.state;
    if (record.to !== record.from) by.state = topLevelOf(record.to);
    const to = by.state;
    // Queued, because a listener may cancel the call.
    const pending: PendingStep = { call: by.call, layer, record, by, seq, next: undefined };
    if (this.#lastPending) this.#lastPending.next = pending;
    else this.#firstPending = pending;
    this.#lastPending = pending;
    if (this.#recordListeners.length > 0) {
      const whole = numbered(record, seq, cause);
      for (const listener of this.#recordListeners) listener(whole);
    }
    if (layer.kind === 'shared' && from !== '' && from !== to)
      for (const listener of this.#stateListeners.values()) listener({ policy, from, to, atMs: record.atMs });
  }
}

/** It is no field of the machine, because that would take memory for every pending call while nothing is recorded. */
const recordings = new WeakMap<PolicyMachine, MachineRecording>();

function recordingOf(machine: PolicyMachine, { recorder, id: stack }: StackRecording): MachineRecording {
  const known = recordings.get(machine);
  if (known) return known;
  const { name: policy, below, input } = machine.policy;
  const place = { stack, policy, wraps: below?.name, address: machine.instance.address };
  const started = recorder.machine({ machine: machine.machine.id, input, ...place });
  recordings.set(machine, started);
  return started;
}

function topLevelOf(state: string): string {
  const dot = state.indexOf('.');
  return dot < 0 ? state : state.slice(0, dot);
}
