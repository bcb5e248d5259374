/** Records what a check has been exposed to: the work that it allowed, and the holders that lost its lock. */

export interface HolderLoss {
  lock: string;
  session: string;
  atMs: number;
  /** Whether the app was seen to do anything later. */
  isFollowed: boolean;
  /** Whether its client has held the lock again, and so knows of the loss. */
  isRegained?: true;
  /** A session that later held the same lock undisturbed, until it gave the lock up itself. */
  successor?: string;
}

export type Exposure = ReturnType<typeof openExposure>;

export function openExposure() {
  const losses: HolderLoss[] = [];
  let work = 0;
  let followed = 0;
  let wasHeld = false;

  function onActivity(): void {
    for (const loss of losses.slice(followed)) loss.isFollowed = true;
    followed = losses.length;
  }

  return {
    losses: losses as readonly HolderLoss[],
    /** How many writes or requests came from a holder. */
    work: (): number => work,
    /** Whether anybody has held one of the check's locks. */
    wasHeld: (): boolean => wasHeld,
    /** @param isOwn whether a session belongs to the client that now holds the lock. */
    onHeld(lock: string, isOwn: (session: string) => boolean): void {
      wasHeld = true;
      for (const loss of losses) if (loss.lock === lock && isOwn(loss.session)) loss.isRegained = true;
    },
    onActivity,
    onWork(): void {
      work++;
      onActivity();
    },
    onRelease(lock: string, session: string, heldFromMs: number): void {
      for (const loss of losses) if (loss.lock === lock && loss.atMs <= heldFromMs) loss.successor ??= session;
    },
    onLoss: (lock: string, session: string, atMs: number): void =>
      void losses.push({ lock, session, atMs, isFollowed: false }),
  };
}
