/** Decides which paths and names of a machine may be recorded. */

import { ancestorsOf, parentOf } from '../../zk/paths.ts';
import { announcedName } from '../wire/client-name.ts';
import type { Vocabulary } from './listed-fields.ts';

const mostRemembered = 2000;

/** Forgets the entry that was set longest ago when the map is full. */
function remember<Value>(map: Map<string, Value>, key: string, value: Value): Value {
  map.delete(key);
  map.set(key, value);
  if (map.size > mostRemembered) map.delete(map.keys().next().value!);
  return value;
}

/** The paths of a session's locks, elections and registrations, with their ancestors and their contenders. */
export class ListedPaths {
  readonly #chroot: string;
  /** True for a recipe's own path, and false for one that is only an ancestor. */
  readonly #paths = new Map<string, boolean>();

  constructor(chroot: string) {
    this.#chroot = chroot;
  }

  add(path: string): void {
    for (const above of ancestorsOf(path)) remember(this.#paths, above, this.#paths.get(above) ?? false);
    remember(this.#paths, path, true);
  }

  /** A path has the chroot in front while it is on the wire. */
  has(path: string): boolean {
    return this.#has(path) || (path.startsWith(this.#chroot) && this.#has(path.slice(this.#chroot.length) || '/'));
  }

  #has(path: string): boolean {
    if (path === '/' || this.#paths.has(path)) return true;
    const isContender = /(__|-lock-)(\d{10})?$/.test(path) && this.#paths.get(parentOf(path) ?? '') === true;
    return isContender || (path.lastIndexOf('/') === 0 && !!announcedName({ op: 'exists', path, watch: false }));
  }
}

const same = (name: string): string => name;

/** For a machine that gets all its events from our own code. */
export function ownVocabulary(paths: ListedPaths | undefined): Vocabulary {
  return { isListedPath: (path) => paths?.has(path) === true, call: same, address: same, request: same };
}

/** For an XState actor, whose calls, addresses and requests the user may have named. They get numbers instead. */
export function actorVocabulary(paths: ListedPaths | undefined, ownName: unknown, ownAddress: string): Vocabulary {
  const aliases = new Map<string, string>();
  let count = 0;
  const aliasOf = (name: string, prefix: string) => remember(aliases, name, aliases.get(name) ?? `${prefix}${++count}`);
  return {
    ...ownVocabulary(paths),
    call(name) {
      const [, parent = '', attempt] = /^(.*)\.(\d{1,3})$/.exec(name) ?? [];
      return aliases.has(parent) ? `${aliasOf(parent, 'call#')}.${attempt}` : aliasOf(name, 'call#');
    },
    address: (name) => (name === ownName ? ownAddress : 'caller'),
    request: (id) => (/^(name|session\/own|lock-\d+\/[a-z-]+)$/.test(id) ? id : aliasOf(id, 'request-')),
  };
}
