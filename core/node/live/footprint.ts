import type { MultiOp, Reply, Request } from '../../zk/messages.ts';
import { parentOf, rootPath } from '../../zk/paths.ts';
import type { ZooKeeper } from '../client.ts';

type Create = Extract<MultiOp, { mode: unknown }>;

/** The znodes that a run creates and that outlive its sessions. */
export function footprint() {
  const made = new Set<string>();
  /** How many znodes we may have created below each, by its path. */
  const births = new Map<string, number>();
  /** How many times we have changed the data of each. */
  const writes = new Map<string, number>();

  function count(request: Request, by: 1 | -1): void {
    for (const { path } of createsIn(request)) {
      const parent = parentOf(path) ?? path;
      births.set(parent, (births.get(parent) ?? 0) + by);
    }
    for (const operation of operationsIn(request))
      if (operation.op === 'setData') writes.set(operation.path, (writes.get(operation.path) ?? 0) + by);
  }

  async function isOursAlone(zk: ZooKeeper, path: string): Promise<boolean> {
    const stat = await zk.exists(path);
    if (stat === null) return true;
    // cversion counts every child that came or went, and there are none left.
    const hadOurChildren = stat.numChildren === 0 && stat.cversion / 2 <= (births.get(path) ?? 0);
    return hadOurChildren && stat.version === (writes.get(path) ?? 0);
  }

  function asked(request: Request): void {
    count(request, 1);
  }

  function answered(request: Request, { error, body }: Reply): void {
    if (error !== null) return count(request, -1);
    const results = 'results' in body ? body.results : [body];
    for (const [index, one] of operationsIn(request).entries()) {
      const result = results[index];
      if (isCreate(one) && !isEphemeral(one) && result && 'path' in result) made.add(result.path);
    }
  }

  return {
    asked,
    answered,
    /** Creates a persistent znode for the run, unless it is there by now. */
    async create(zk: ZooKeeper, path: string): Promise<void> {
      count({ op: 'create', path, data: '', mode: 'persistent' }, 1);
      try {
        made.add(await zk.create(path));
      } catch (error) {
        if ((error as Error).name !== 'NodeExists') throw error;
      }
    },
    isEmpty: () => made.size === 0,
    /**
     * Deletes them, but for those that somebody else has used: with children, or former children, or data that are not ours.
     * @returns a line about each that stays.
     */
    async erase(zk: ZooKeeper): Promise<string[]> {
      await zk.sync(rootPath);
      const stays: string[] = [];
      for (const path of [...made].sort(deepestFirst))
        try {
          if (await isOursAlone(zk, path)) await zk.delete(path, writes.get(path) ?? 0);
          else stays.push(`${path} stays, as somebody else uses it`);
        } catch (error) {
          const { name } = error as Error;
          if (name !== 'NoNode') stays.push(`${path} stays, as it cannot be deleted: ${name}`);
        }
      return stays;
    },
  };
}

export type Footprint = ReturnType<typeof footprint>;

function deepestFirst(a: string, b: string): number {
  return b.split('/').length - a.split('/').length;
}

function isEphemeral({ mode }: Create): boolean {
  return mode === 'ephemeral' || mode === 'ephemeralSequential';
}

function createsIn(request: Request): Create[] {
  return operationsIn(request).filter(isCreate);
}

function operationsIn(request: Request): readonly Request[] {
  return request.op === 'multi' ? request.ops : [request];
}

function isCreate(request: Request): request is Create {
  return 'mode' in request && 'data' in request;
}
