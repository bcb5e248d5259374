/** What an observer of the ZooKeeper server reports. Paths are the server's own, so they include any chroot. */

interface Timed {
  /** Milliseconds on the host's monotonic clock. A change may have happened earlier than the observer heard of it. */
  at: number;
}

/** From `watching` on, every change is reported in the server's order. Nothing is known from `lost` to the next `watching`. */
interface ObserverStatus extends Timed {
  observer: 'watching' | 'lost';
}

/** An ephemeral znode was created or deleted, or was found `present` when the observer listed its parent. */
export interface ZnodeObservation extends Timed {
  znode: {
    change: 'created' | 'deleted' | 'present';
    path: string;
    /** Its session and its czxid. They are absent if it had gone before the observer could ask. */
    owner?: string | undefined;
    zxid?: number | undefined;
  };
}

/** All the children that a znode has, by name. Any other child has gone, even if the observer missed that. */
interface ListingObservation extends Timed {
  /** A znode that was created after `askedAt` may be missing from it. */
  listed: { path: string; children: readonly string[]; askedAt: number };
}

export type Observation = ObserverStatus | ZnodeObservation | ListingObservation;
