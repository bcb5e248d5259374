export interface StageSize {
  width: number;
  height: number;
}

export interface Sizes {
  /** Font sizes. Nothing is set smaller than 13. */
  name: number;
  text: number;
  code: number;
  /** The heights of a box's heading and of a line of code. */
  head: number;
  line: number;
  padding: number;
}

export const roomy: Sizes = { name: 17, text: 14, code: 14, head: 38, line: 24, padding: 14 };
export const tight: Sizes = { name: 14, text: 13, code: 13, head: 24, line: 17, padding: 8 };

/** The heights of the rows in ZooKeeper's box, under its heading. */
export function zookeeperRows(sizes: Sizes): { servers: number; znodes: number; sessions: number } {
  return sizes === tight ? { servers: 47, znodes: 30, sessions: 24 } : { servers: 59, znodes: 72, sessions: 36 };
}
