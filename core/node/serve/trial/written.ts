import type { Request } from '../../../zk/messages.ts';

/** @returns the paths that a request would change. Of a sequential znode it is the one to which the server appends digits. */
export function pathsWrittenBy(request: Request): string[] {
  const all = request.op === 'multi' ? request.ops : [request];
  return all.flatMap((part) => {
    switch (part.op) {
      case 'create':
      case 'create2':
      case 'createTTL':
      case 'setData':
      case 'delete':
        return [part.path];
      default:
        return [];
    }
  });
}

export function isWithin(path: string, root: string): boolean {
  return path === root || path.startsWith(root === '/' ? root : `${root}/`);
}
