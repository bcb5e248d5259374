/** A lesson as its page receives it, and the places in it that a link can name. */
import type { PosterBeat } from '../../../lessons/kit/source/open/poster-beat.ts';
import { findBeat, idsOfBeat } from '../../../lessons/kit/story/beat-ids.ts';
import type { ColumnBlock } from '../../../lessons/kit/story/column.ts';
import type { Beat, Story } from '../../../lessons/kit/story/story.ts';
import type { BeatNumbers } from '../../storage/storage.ts';

export type ColumnBeat = Beat | PosterBeat;

export interface ColumnStory extends Story<ColumnBeat> {
  /** It stands above the heading, where the lesson's title could give an answer away. */
  topic: string;
  minutes: number;
  /** The beats that the reader's progress counts, as the home page and courses list them. */
  counted: BeatNumbers<string>;
  /** Its subject, if `zootrope watch --example` shows that too. */
  example?: 'lock' | 'breaker' | 'gate' | undefined;
}

export interface LessonPlace {
  /** Of a chapter, an aside or a beat. */
  id: string;
  query: string;
}

/** @returns the index of the block that has this id, or of the aside that contains it, or else -1. */
export function blockIndexOf(blocks: readonly ColumnBlock[], id: string): number {
  return blocks.findIndex(
    (block) => ('id' in block && block.id === id) || (block.is === 'aside' && blockIndexOf(block.blocks, id) >= 0),
  );
}

/**
 * @param hash `#fixes?option=margin`. A slide's number leads to the beat that has replaced it, and `#99` to the ending.
 * @returns undefined for the top of the page, which is where the slide `#0` was, and where an unknown name leads.
 */
export function placeAt({ beats, column }: ColumnStory, hash: string): LessonPlace | undefined {
  const [, name = '', query = ''] = /^#([^?&]*)[?&]?(.*)$/.exec(hash) ?? [];
  if (name === '' || (name === '0' && query === '')) return undefined;
  const highest = Math.max(...beats.flatMap(idsOfBeat).map(Number).filter(Number.isInteger));
  const { id } = findBeat(beats, name) ?? (highest >= 0 && Number(name) > highest ? beats.at(-1)! : { id: name });
  return blockIndexOf(column.blocks, id) >= 0 ? { id, query } : undefined;
}

export function isPrimer({ beats }: ColumnStory): boolean {
  return beats.some(({ kind }) => kind === 'live');
}

export function linkToPlace({ id, query }: LessonPlace): string {
  return `#${id}${query && `?${query}`}`;
}
