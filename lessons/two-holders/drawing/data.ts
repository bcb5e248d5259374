import type { Instant, Track } from '../../../core/pictures/stage/track.ts';

/** The day's orders, as each query counts them and the report shows them. */
export interface Dashboard {
  /** By worker: its latest query, until it sends the result. */
  queries: Record<string, Track<Query | null>>;
  writes: ReportWrite[];
  /** What the report shows before the first write. */
  first: number;
}

export interface Query {
  fromMs: number;
  toMs: number;
  orders: number;
}

export interface ReportWrite {
  by: string;
  orders: number;
  token?: number | undefined;
  sent: Instant;
  /** When it moves on, if the network has held it up. */
  resumesMs: number;
  /** Absent if it never does. */
  arrives?: Instant | undefined;
  fate: 'stored' | 'late' | 'refused';
}
