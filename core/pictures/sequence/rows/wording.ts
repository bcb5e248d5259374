/** The words for faults, locks and retries, which the diagrams of texts and of designs share. */

export const faultWords = {
  pause: { begins: 'Frozen', ends: 'Wakes up' },
  kill: { begins: 'Crashes', ends: 'Restarts' },
  partition: { begins: 'Cut off', ends: 'The network is back' },
} as const;

export type StandingWords = Record<'holds' | 'waits' | 'doubts', string>;

/** @param held `the lock`. */
export function holderWords(held: string): StandingWords {
  return { holds: `holds ${held}`, waits: `waits for ${held}`, doubts: `may have lost ${held}` };
}

export function standingLegend(words: StandingWords): StandingWords & { mistaken: string } {
  return { ...words, mistaken: `wrongly thinks it ${words.holds}` };
}

/** @param session `Ana’s session`. */
export function expiryText(
  session: string,
  { cause = 'No heartbeats', held, znode }: Partial<Record<'cause' | 'held' | 'znode', string | undefined>>,
): string {
  const result = held ? `, and it loses ${held}` : znode ? `, which deletes ${znode}` : '';
  return `${cause}: ${session} expires${result}`;
}

/** A larger limit on tries stands for “until it works”, and isn't mentioned. */
export const largestLimit = 99;

export function backoffText(duration: string): string {
  return `Backs off for ${duration}`;
}
