/**
 * Works out which sets of logs come from different servers. Two servers' logs can be identical to the byte, so their
 * content can't tell a second server from a backup of the first. Only a second server confirms a transaction.
 */
import { decodeText } from '../text/decode.ts';

interface FileHead {
  name: string;
  head: Uint8Array;
}

/**
 * @param places for each set of logs, its folder with any prefix or suffix of its files' names.
 * @returns for each, the index of the first set that may come from the same server.
 */
export function serverOrigins(places: readonly string[], files: readonly FileHead[]): number[] {
  const idFiles = files.filter(({ name }) => /(?:^|[/\\])myid$/.test(name));
  const ids = places.map((place) => idAt(place, idFiles));
  const areDistinct = (a: number, b: number) =>
    ids[a] !== undefined && ids[b] !== undefined ? ids[a] !== ids[b] : areNumbered(places[a]!, places[b]!);
  const origins: number[] = [];
  for (const at of places.keys()) origins.push(origins.find((origin) => !areDistinct(origin, at)) ?? at);
  return origins;
}

/** @returns the content of the nearest `myid` above this place. */
function idAt(place: string, idFiles: readonly FileHead[]): string | undefined {
  const above = idFiles.filter(({ name }) => place.startsWith(name.slice(0, -'myid'.length)));
  const [nearest] = above.sort((a, b) => b.name.length - a.name.length);
  return nearest && decodeText(nearest.head).trim();
}

/**
 * Whether two paths differ only as the names in a series do: `zk1` and `zk2`, `zk-a` and `zk-b`. A date or a time is
 * not such a number.
 *
 * Limitation: without `myid`, `backup-1` and `backup-2` pass for two servers.
 */
function areNumbered(a: string, b: string): boolean {
  const undated = (path: string) => path.replace(/\d{4}-?\d\d-?\d\d(?:[-_T ]?\d\d(?:[-:]?\d\d){1,2})?/g, '');
  const pattern = (path: string) => undated(path).replace(/\d+|(?<![a-z])[a-z](?![a-z])/gi, '#');
  return undated(a) !== undated(b) && pattern(a) === pattern(b);
}
