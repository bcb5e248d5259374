import type { MachineLine, StepLine } from '../../trace/recording/line.ts';
import type { StepRecord, Typed } from '../../trace/record.ts';
import type { DeclaredMachine, LineOutput, LineWriter } from './line-writer.ts';
import { isPolicy, listedMessage, listedSettings, type Vocabulary } from './listed-fields.ts';
import { actorVocabulary, ListedPaths, ownVocabulary } from './vocabularies.ts';

/** What is known about a machine when it starts. */
export interface MachineFacts extends Pick<MachineLine, 'machine' | 'name' | 'stack' | 'policy' | 'wraps' | 'address'> {
  input: object;
  session?: MachineRecording | undefined;
  lock?: MachineRecording | undefined;
  continues?: MachineRecording | undefined;
  /** Whether it is an XState actor, to which the user can send events. */
  isActor?: boolean;
  /** The file of a session's option `trace`. */
  trace?: LineOutput | undefined;
}

/** The timers in `set` are due at times on the clock of `atMs`. */
export type RecordedStep = Pick<StepRecord, 'atMs' | 'event' | 'from' | 'to' | 'effects' | 'set' | 'cancelled'>;

/** Records one machine, and remembers what it takes to declare the machine again. */
export class MachineRecording implements DeclaredMachine {
  readonly id: number;
  readonly isPolicy: boolean;
  /** The session machine that this machine belongs to, which may be itself. A policy has none. */
  readonly owner: MachineRecording | undefined;
  readonly trace: LineOutput | undefined;
  readonly #recorder: LineWriter;
  readonly #declared: Omit<MachineLine, 'at'>;
  /** The machines that its declaration mentions. */
  readonly #mentioned: MachineRecording[];
  readonly #paths: ListedPaths | undefined;
  readonly #vocabulary: Vocabulary;
  /** The recorder's edition in which it was last declared. */
  #edition = -1;
  #check: 'none' | 'expected' | 'running' = 'none';

  constructor(recorder: LineWriter, id: number, facts: MachineFacts) {
    const { input, session, lock, continues, isActor, trace, ...plain } = facts;
    const { chroot = '', name } = input as { chroot?: string; name?: unknown };
    this.id = id;
    this.trace = trace;
    this.#recorder = recorder;
    this.isPolicy = isPolicy(facts.machine);
    this.owner = (session ?? continues)?.owner ?? (this.isPolicy ? undefined : this);
    this.#mentioned = [session, lock, continues].filter((other) => !!other);
    if (!this.isPolicy) this.#paths = this.owner === this ? new ListedPaths(chroot) : this.owner!.#paths;
    this.#vocabulary = isActor ? actorVocabulary(this.#paths, name, facts.machine) : ownVocabulary(this.#paths);
    this.#declared = {
      kind: 'machine',
      id,
      ...plain,
      input: listedSettings(facts.machine, input, this.#vocabulary),
      session: session?.id,
      lock: lock?.id,
      continues: continues?.id,
    };
    if (continues) this.#declared.name = continues.#declared.name;
  }

  declare(at: number): void {
    if (this.#edition === this.#recorder.edition) return;
    this.#edition = this.#recorder.edition;
    for (const other of this.#mentioned) other.declare(at);
    this.#recorder.write({ at, ...this.#declared }, this.owner);
  }

  step({ atMs, event, from, to, effects, set, cancelled }: RecordedStep): void {
    const { machine, input } = this.#declared;
    const at = this.#recorder.begin();
    if (from !== null) this.#declared.state ??= from;
    if (typeof input['path'] === 'string') this.#paths!.add(input['path']);
    this.declare(at);
    const listed = (message: Typed) => listedMessage(machine, message, this.#vocabulary);
    const line: StepLine = {
      at,
      kind: 'step',
      id: this.id,
      event: listed(event),
      from,
      to,
      effects: effects.map(listed),
    };
    if (event.type === 'acquire') line.within = this.#recorder.scope().within;
    if (set) line.set = delaysOf(set, atMs);
    if (cancelled?.length) line.cancelled = cancelled;
    if (this.#check !== 'none' && this.#isCheck(event, to)) line.isCheck = true;
    this.#recorder.write(line, this.owner);
    if (!this.isPolicy) line.effects.forEach((effect) => this.#remember(effect));
    if (to !== this.#declared.state) this.#recorder.setResting(this, /^(idle|closed|lost|failed)\b/.test(to));
    this.#declared.state = to;
  }

  isDoubted(): boolean {
    return this.#check !== 'running' && /^(doubtful|lost)/.test(this.#declared.state ?? '');
  }

  /** The next `suspended` that this lock gets is feigned. */
  expectCheck(): void {
    this.#check = 'expected';
  }

  stop(): void {
    const at = this.#recorder.begin();
    this.declare(at);
    this.#recorder.write({ at, kind: 'stop', id: this.id }, this.owner);
    this.#recorder.setResting(this, true);
  }

  /** A check ends with the step that removes the doubt, or just before anything that gives a real reason for doubt. */
  #isCheck({ type }: Typed, to: string): boolean {
    if (this.#check === 'expected') {
      if (type === 'suspended') this.#check = 'running';
      return type === 'suspended';
    }
    const isInterrupted = type === 'suspended' || to === 'doubtful.silent';
    if (isInterrupted || !to.startsWith('doubtful')) this.#check = 'none';
    return !isInterrupted;
  }

  #remember(effect: Typed): void {
    if (effect.type === 'held') this.#declared.znode = effect['path'] as string;
    else if (effect.type === 'released' || effect.type === 'lost') this.#declared.znode = undefined;
    else if (effect.type === 'expired') this.#declared.granted = undefined;
    else if (effect.type === 'connected')
      this.#declared.granted = { sessionId: effect['sessionId'] as string, timeoutMs: effect['timeoutMs'] as number };
  }
}

function delaysOf(set: Record<string, number>, atMs: number): Record<string, number> {
  const delays: Record<string, number> = {};
  for (const timer in set) delays[timer] = Math.min(Math.round((set[timer]! - atMs) * 1000) / 1000, Number.MAX_VALUE);
  return delays;
}
