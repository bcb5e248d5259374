/** What `zk.lock` does for a design, which the author's own library may not do. */

/** For a pass that covers many runs of a design that uses `zk.lock`. */
export const lockCaveat: string =
  'This relies on zk.lock, which retries a failed release and finds its znode again after a lost reply; ' +
  'if your library doesn’t, write its steps with zk.create and zk.delete.';
