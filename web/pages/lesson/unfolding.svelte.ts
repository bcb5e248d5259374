/** How much of a lesson is on the page. It only ever grows at the end, so nothing moves while the reader is using it. */
import { SvelteSet } from 'svelte/reactivity';
import type { ColumnBlock } from '../../../lessons/kit/story/column.ts';
import {
  caseAnswerKey,
  furthestIn,
  markSeen,
  reachedIn,
  readStored,
  removeStored,
  seenIn,
  writeStored,
} from '../../storage/storage.ts';
import { blockIndexOf, type ColumnStory } from './column-story.ts';

const modeKey = 'column/all-at-once';

export class Unfolding {
  isAllAtOnce = $state(false);
  /** The index of a block. The page runs up to the first gate from there on. */
  #reached = $state(0);
  readonly #done = new SvelteSet<string>();
  readonly #story: ColumnStory;

  /** It starts folded, as the page is prerendered. */
  constructor(story: ColumnStory) {
    this.#story = story;
  }

  get shown(): readonly ColumnBlock[] {
    const { blocks } = this.#story.column;
    const end = blocks.findIndex((block, at) => at >= this.#reached && block.is === 'beat' && this.isOnPath(block.id));
    return this.isAllAtOnce || end === -1 ? blocks : blocks.slice(0, end + 1);
  }

  /** Unfolds what the reader has read on earlier visits. */
  restore(): void {
    const { id } = this.#story;
    this.isAllAtOnce = readStored(modeKey) === 'yes';
    const [passed = '', ...done] = readStored(`column:${id}`)?.split(' ') ?? this.#readAsSlides();
    this.#reached = this.#indexOf(passed) + 1;
    for (const beat of done) this.#done.add(beat);
  }

  /** Whether a beat is on the main path, and is neither in an aside nor the ending. Such a beat is a gate: the page ends there until the reader goes on. */
  isOnPath(id: string): boolean {
    return this.#story.counted.slice(0, -1).some(([own]) => own === id);
  }

  isShown(id: string): boolean {
    return this.#indexOf(id) < this.shown.length;
  }

  isDone(id: string): boolean {
    return this.#done.has(id);
  }

  /** Unfolds the page as far as a chapter, an aside or a beat. That isn't progress, since a link can do it. */
  reach(id: string): void {
    this.#reach(this.#indexOf(id));
  }

  /** Unfolds what follows a beat. */
  pass(id: string): void {
    if (this.isOnPath(id)) this.#reach(this.#indexOf(id) + 1);
  }

  /** Counts a beat as progress. The ending counts only after all the gates. */
  finish(id: string): void {
    const { id: lesson, counted } = this.#story;
    const at = counted.findIndex(([own]) => own === id);
    const isEarly = at === counted.length - 1 && !this.#hasPassedEveryGate();
    if (isEarly || this.#done.has(id)) return;
    this.#done.add(id);
    if (at >= 0) markSeen(lesson, counted, at);
    this.#store();
  }

  /** @param reading where the reader is, which stays on the page when it folds up again. */
  setAllAtOnce(isOn: boolean, reading: string | undefined): void {
    if (!isOn && reading !== undefined) this.reach(reading);
    this.isAllAtOnce = isOn;
    writeStored(modeKey, isOn ? 'yes' : 'no');
  }

  /** Folds the lesson up for the next visit, with its new case unanswered. The reader's progress stays. */
  forget(): void {
    removeStored(caseAnswerKey(this.#story.id));
    writeStored(`column:${this.#story.id}`, '');
    writeStored(modeKey, 'no');
  }

  #hasPassedEveryGate(): boolean {
    const { id, counted } = this.#story;
    const seen = seenIn(id, counted);
    const reached = reachedIn(id, counted);
    return counted.every(([own], at) => at < reached || seen[at] === true || !this.isOnPath(own!));
  }

  /** @returns the last beat that was passed, and then all that are done. The furthest slide was only opened, so it isn't done. */
  #readAsSlides(): string[] {
    const { id, counted } = this.#story;
    const seen = seenIn(id, counted);
    const reached = reachedIn(id, counted);
    const passed = counted.slice(0, counted[reached - 1]?.includes(furthestIn(id)) ? reached - 1 : reached);
    return [passed.at(-1)?.[0] ?? '', ...passed.filter((_, at) => seen[at]).map(([own]) => own!)];
  }

  #reach(index: number): void {
    if (index <= this.#reached) return;
    this.#reached = index;
    this.#store();
  }

  #store(): void {
    const passed = this.#story.column.blocks.slice(0, this.#reached).findLast((block) => block.is === 'beat');
    writeStored(`column:${this.#story.id}`, [passed?.id ?? '', ...this.#done].join(' '));
  }

  #indexOf(id: string): number {
    return blockIndexOf(this.#story.column.blocks, id);
  }
}
