import type { AnyActorScope, AnyEventObject, AnyMachineSnapshot, AnyStateMachine, StateValue } from 'xstate';
import { statePath } from '../../kernel/configuration.ts';
import { joinEvent } from '../../kernel/kernel.ts';
import { timerName } from '../../kernel/xstate.ts';
import type { Typed } from '../../trace/record.ts';
import { isPolicy } from '../recorder/listed-fields.ts';
import type { MachineFacts, MachineRecording } from '../recorder/machine-recording.ts';
import type { Recorder } from '../recorder/recorder.ts';

const machines = new WeakMap<object, MachineRecording>();

/** @returns undefined unless the actor has started while this thread was recording. */
export function recordingOf(actor: object): MachineRecording | undefined {
  return machines.get(actor);
}

/** What a machine has asked for during one step. */
interface Asked {
  effects: Typed[];
  delays: Map<string, number>;
  cancelled: Set<string>;
}

/** Makes the kernel's kind of step out of what XState does for one of our machines. */
export class ActorRecording {
  readonly #recorder: Recorder;
  readonly #scope: AnyActorScope;
  #machine: MachineRecording | undefined;
  #asked = nothingAsked();

  constructor(recorder: Recorder, scope: AnyActorScope) {
    this.#recorder = recorder;
    this.#scope = scope;
  }

  readonly actionExecutor: AnyActorScope['actionExecutor'] = (action) => {
    const { event, id = '', sendId = '', delay } = (action.params ?? {}) as ActionParams;
    if (action.type === 'xstate.emit') this.#asked.effects.push(event);
    else if (action.type === 'xstate.cancel' && isTimer(sendId)) this.#asked.cancelled.add(timerName(sendId));
    else if (action.type === 'xstate.raise' && isTimer(id) && Number.isFinite(delay))
      this.#asked.delays.set(timerName(id), delay!);
    this.#scope.actionExecutor(action);
  };

  /** @param known what the actor's creator knows about it, or the recording of an earlier actor that this one continues. */
  start(snapshot: AnyMachineSnapshot, known: Partial<MachineFacts> | MachineRecording | undefined): void {
    const isContinued = known !== undefined && 'id' in known;
    const { id: machine } = snapshot.machine as AnyStateMachine;
    const place = isPolicy(machine) && { stack: this.#recorder.nextId(), policy: machine, address: machine };
    const context = snapshot.context as { policy?: object };
    const facts = { machine, input: { ...context, ...context.policy }, isActor: true, ...place };
    this.#machine = isContinued ? known : this.#recorder.machine({ ...facts, ...known });
    machines.set(this.#scope.self, this.#machine);
    if (!isContinued) this.stepped(undefined, joinEvent, snapshot);
  }

  stepped(before: AnyMachineSnapshot | undefined, event: AnyEventObject, after: AnyMachineSnapshot): void {
    const { effects, delays, cancelled } = this.#asked;
    this.#asked = nothingAsked();
    // The type of an event that the machine doesn't know is the user's own text.
    if (before && !(after.machine as AnyStateMachine).events.includes(event.type)) return;
    this.#machine?.step({
      atMs: 0,
      event,
      from: before ? statePath(before.value as StateValue) : null,
      to: statePath(after.value as StateValue),
      effects,
      ...(delays.size > 0 && { set: Object.fromEntries(delays) }),
      cancelled: [...cancelled].filter((timer) => !delays.has(timer)),
    });
  }

  stop(): void {
    this.#machine?.stop();
    this.#machine = undefined;
  }
}

interface ActionParams {
  event: Typed;
  id?: string;
  sendId?: string;
  delay?: number;
}

function nothingAsked(): Asked {
  return { effects: [], delays: new Map(), cancelled: new Set() };
}

/** An action that was added with `provide` may have delayed events of its own. */
function isTimer(id: string): boolean {
  return id.startsWith('xstate.after.');
}
