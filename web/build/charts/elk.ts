import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { ELK, ElkNode } from 'elkjs';
import type { Elk } from '../../../core/pictures/statechart/static/lay-out-diagram.ts';
import { hashOf, writeWhole } from '../generator/cache.ts';

let elk: ELK | undefined;

/**
 * ELK is 1.6 MB of code, and takes some 50 ms for a layout. It stays out of the generator's bundle, and is loaded for the first
 * layout that isn't on disk. A layout depends on none of our code, so it is kept beside the generator's cache and outlives it.
 *
 * @param root the repository.
 */
export function elkIn(root: string): Elk {
  const require = createRequire(join(root, 'package.json'));
  return async (graph) => {
    const { version } = require('elkjs/package.json') as { version: string };
    const input = JSON.stringify(graph);
    const file = join(root, 'node_modules/.cache/zootrope/layouts', hashOf(version + input));
    if (!existsSync(file)) {
      elk ??= new (require('elkjs') as new () => ELK)();
      writeWhole(file, JSON.stringify(await elk.layout(JSON.parse(input) as ElkNode)));
    }
    return JSON.parse(readFileSync(file, 'utf8')) as ElkNode;
  };
}
