export interface BeatIds {
  id: string;
  /** Its former ids, which links, embeds and progress may still have. */
  was?: string[];
}

/** @returns every id that leads to a beat, starting with the current one. */
export function idsOfBeat({ id, was = [] }: BeatIds): string[] {
  return [id, ...was];
}

export function findBeat<Beat extends BeatIds>(beats: readonly Beat[], id: string): Beat | undefined {
  return beats.find((beat) => idsOfBeat(beat).includes(id));
}
