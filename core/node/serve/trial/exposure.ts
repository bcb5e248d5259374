/** Records what a check has been exposed to: the work that it allowed, and the holders that lost its lock. */

export interface HolderLoss {
  lock: string;
  session: string;
  atMs: number;
  /** Whether the app was seen to do anything later. */
  isFollowed: boolean;
}

export type Exposure = ReturnType<typeof openExposure>;

export function openExposure() {
  const losses: HolderLoss[] = [];
  let work = 0;
  let followed = 0;

  function onActivity(): void {
    for (const loss of losses.slice(followed)) loss.isFollowed = true;
    followed = losses.length;
  }

  return {
    losses: losses as readonly HolderLoss[],
    /** How many writes or requests came from a holder. */
    work: (): number => work,
    onActivity,
    onWork(): void {
      work++;
      onActivity();
    },
    onLoss: (lock: string, session: string, atMs: number): void =>
      void losses.push({ lock, session, atMs, isFollowed: false }),
  };
}
