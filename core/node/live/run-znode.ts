import { randomUUID } from 'node:crypto';
import { ancestorsOf } from '../../zk/paths.ts';
import type { ZooKeeper } from '../client.ts';

/** The new znode that a real run stays below, and the ancestors that had to be created for it. */
export class RunZnode {
  readonly path: string;
  /** The czxid of each ancestor that we created, by its path, with the deepest last. */
  readonly #ancestors = new Map<string, number | undefined>();
  #mayExist = false;

  /** @param parent a path, or empty for the root. */
  constructor(parent: string) {
    this.path = `${parent}/zootrope-${randomUUID()}`;
  }

  async create(zk: ZooKeeper): Promise<void> {
    for (const ancestor of ancestorsOf(this.path)) await this.#createAncestor(zk, ancestor);
    try {
      await zk.create(this.path);
      this.#mayExist = true;
    } catch (error) {
      this.#mayExist = isOutage(error);
      throw error;
    }
  }

  needsErasing(): boolean {
    return this.#mayExist || this.#ancestors.size > 0;
  }

  /**
   * Deletes the znode with all that is below it, and the ancestors that we created and nobody else has used. It is safe to repeat.
   *
   * @returns a line about each ancestor that stays.
   */
  async erase(zk: ZooKeeper): Promise<string[]> {
    if (this.#mayExist) await deleteTree(zk, this.path);
    const stays: string[] = [];
    for (const [path, czxid] of [...this.#ancestors].reverse())
      try {
        const stat = await zk.exists(path);
        if (stat === null) continue;
        // cversion counts every child that came or went, and we had only one.
        const isOursAlone = stat.czxid === czxid && stat.numChildren === 0 && stat.cversion <= 2;
        if (isOursAlone && stat.version === 0 && stat.aversion === 0) await zk.delete(path, 0);
        else stays.push(`${path} was kept, because another client uses it`);
      } catch (error) {
        if (isOutage(error)) throw error;
        const { name } = error as Error;
        if (name !== 'NoNode') stays.push(`${path} could not be deleted: ${name}`);
      }
    return stays;
  }

  async #createAncestor(zk: ZooKeeper, path: string): Promise<void> {
    if (await exists(zk, path)) return;
    try {
      await zk.create(path);
      this.#ancestors.set(path, (await zk.exists(path))?.czxid);
    } catch (error) {
      if ((error as Error).name !== 'NodeExists') throw error;
    }
  }
}

export function isOutage(error: unknown): boolean {
  return ['Unreachable', 'ConnectionLoss', 'SessionExpired'].includes((error as Error).name);
}

async function deleteTree(zk: ZooKeeper, path: string): Promise<void> {
  try {
    await Promise.all((await zk.getChildren(path)).map((child) => deleteTree(zk, `${path}/${child}`)));
    await zk.delete(path);
  } catch (error) {
    if ((error as Error).name !== 'NoNode') throw error;
  }
}

/** Since ZooKeeper 3.9, `exists` needs read permission. Only a znode that exists can deny it. */
async function exists(zk: ZooKeeper, path: string): Promise<boolean> {
  try {
    return (await zk.exists(path)) !== null;
  } catch (error) {
    if ((error as Error).name === 'NoAuth') return true;
    throw error;
  }
}
