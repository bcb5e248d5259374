import { capitalize } from '../../core/text/sentence.ts';
import type { ProgramSource } from '../../core/trace/record.ts';
import type { DraggedAttack } from '../../lessons/kit/exercise/attack.ts';
import type { ExerciseVerdict } from '../../lessons/kit/exercise/judge.ts';
import type { TextEdit } from '../editor/text-edit.ts';
import { BeatPlayer } from '../player/beat-player.svelte.ts';
import { idleStatus } from '../player/beat-source.ts';
import type { OptionStatus } from '../player/beat-source.ts';
import { createDraft, isSameSource } from './draft.svelte.ts';
import { Engine } from './engine.svelte.ts';
import { ExerciseSource } from './exercise-source.svelte.ts';
import { type CodeOutcome, type PreparedExercise, preparedSources, lookOf } from './outcome.ts';

/** A version of the code that the opponent has judged. */
interface CodeVersion {
  label: string;
  /** In place of the verdict's one word. */
  result?: string | undefined;
  source: ProgramSource;
  verdict: ExerciseVerdict;
  load: () => Promise<CodeOutcome>;
}

const mostTypedVersions = 3;

/** What the reader has tried in one exercise, and which version is on the stage. */
export class CodeAttempts {
  readonly prepared: PreparedExercise;
  readonly draft: ReturnType<typeof createDraft>;
  readonly engine = new Engine();
  readonly player = new BeatPlayer(idleStatus);
  readonly runs = new ExerciseSource((attack) => this.#replay(attack));
  readonly start: CodeVersion;
  readonly edits: CodeVersion[];
  typed = $state.raw<CodeVersion[]>([]);
  /** The versions whose results the reader has seen, or skipped. */
  #seen = $state.raw<CodeVersion[]>([]);
  #typedCount = 0;

  constructor(prepared: PreparedExercise) {
    const { task, verdicts, takes } = prepared;
    const versions = preparedSources(task).map((source, at): CodeVersion => {
      const verdict = verdicts[at]!;
      const load = async () => ({ verdict, take: (await takes[at]!()).default });
      const note = verdict.marks.find(({ kind }) => kind === 'harm')?.text;
      const { label = 'The starting code', result = note } = task.edits[at - 1] ?? {};
      return { label, result, source, verdict, load };
    });
    this.prepared = prepared;
    this.draft = createDraft(task);
    this.start = versions[0]!;
    this.edits = versions.slice(1);
    void this.player.load(this.runs);
  }

  /** Undefined while the editors have code that hasn't been run. */
  get current(): CodeVersion | undefined {
    return [this.start, ...this.edits, ...this.typed].find(({ source }) => isSameSource(source, this.draft.source));
  }

  /** Of the run on the stage. A ready-made edit has one even if its picture fails to load. */
  get verdict(): ExerciseVerdict | undefined {
    if (this.player.state === 'failed') return this.current?.verdict;
    return this.current && this.runs.shown?.verdict;
  }

  get isSolved(): boolean {
    return [...this.edits, ...this.typed].some((version) => this.optionOf(version).tried?.mark === 'holds');
  }

  optionOf(version: CodeVersion): OptionStatus {
    const { label, verdict } = version;
    const isChosen = version === this.current;
    const isSeen = this.#seen.includes(version) || (isChosen && this.player.status.isDone);
    const { mark, lead } = lookOf(verdict);
    const result = capitalize(version.result ?? lead);
    return { label, isChosen, tried: isSeen ? { result, mark } : undefined };
  }

  /** Shows the draft at rest. Code that hasn't been run stands beside the starting code's picture. */
  open(): void {
    this.#show(this.current ?? this.start, 'rest');
  }

  /** A version that has been seen comes back at once, so that the reader can flip between two. */
  choose(version: CodeVersion): void {
    this.#leave();
    this.draft.replace(version.source);
    this.#show(version, version === this.start || this.#seen.includes(version) ? 'rest' : 'play');
  }

  type(part: keyof ProgramSource, text: string, { isWholesale, crossesPageChange }: TextEdit): void {
    this.#leave();
    this.engine.preload(this.prepared.task.id);
    // Other code must not overwrite the open draft.
    if (isWholesale || crossesPageChange) this.draft.replace({ ...this.draft.source, [part]: text });
    else this.draft.type(part, text);
    this.#show(this.current, 'rest');
  }

  restore(): void {
    this.#leave();
    this.draft.restore();
    this.#show(this.current, 'rest');
  }

  /** Lets the opponent attack the draft. */
  async judge(): Promise<void> {
    if (this.current) return this.#show(this.current, 'play');
    const { source } = this.draft;
    const { task, scene, rematch } = this.prepared;
    const outcome = await this.engine.run({ is: 'judge', id: task.id, source, scene, rematch });
    if (!outcome) return;
    const version = { label: `Your try ${++this.#typedCount}`, source, ...judgedAs(outcome) };
    this.typed = [...this.typed, version].slice(-mostTypedVersions);
    if (!outcome.take) this.#seen = [...this.#seen, version];
    this.#show(version, outcome.verdict.failure === 'error' ? 'rest' : 'play');
  }

  #leave(): void {
    this.engine.stop();
    if (this.current) this.#seen = [...this.#seen, this.current];
  }

  #show(version: CodeVersion | undefined, how: 'play' | 'rest'): void {
    this.player.interrupt(() => this.runs.show(version?.load(), how));
  }

  /** If the reader breaks their own code where the opponent couldn't, that run becomes its result. */
  async #replay(attack: DraggedAttack): Promise<CodeOutcome | undefined> {
    const { task, scene } = this.prepared;
    const { current, draft } = this;
    const outcome = await this.engine.run({ is: 'drag', id: task.id, source: draft.source, scene, attack });
    if (outcome?.verdict.status === 'broken' && current && current.verdict.status !== 'broken')
      this.typed = this.typed.map((version) => (version === current ? { ...version, ...judgedAs(outcome) } : version));
    return outcome;
  }
}

function judgedAs(outcome: CodeOutcome): Pick<CodeVersion, 'verdict' | 'load'> {
  return { verdict: outcome.verdict, load: () => Promise.resolve(outcome) };
}
