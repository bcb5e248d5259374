/** A thread that lists the site's targets and makes them, one at a time. */
import { parentPort, workerData } from 'node:worker_threads';
import { partsToHtml } from '../../html.ts';
import type { Listing, Target } from '../target.ts';
import { siteTargets } from '../targets.ts';
import { useDiskCache } from './cache.ts';
import type { PoolReply, PoolRequest, WorkerSettings } from './pool.ts';

const { root, cache } = workerData as WorkerSettings;
useDiskCache(cache);
const targets = siteTargets(root);

function listingOf(target: Target): Listing {
  const { kind, group, needs = [] } = target;
  return { kind, group, needs, template: target.kind === 'page' ? target.template : undefined };
}

async function handle(request: PoolRequest): Promise<unknown> {
  if (request.type === 'list')
    return new Map(Object.entries(targets).map(([name, target]) => [name, listingOf(target)]));
  const target = targets[request.name]!;
  if (target.kind === 'page') return partsToHtml(await target.make());
  const made = await target.make();
  return target.kind === 'step' ? undefined : made;
}

parentPort!.on('message', (request: PoolRequest) => {
  const reply = (message: PoolReply): void => parentPort!.postMessage(message);
  handle(request).then(
    (value) => reply({ value }),
    (error: unknown) => reply({ error: error instanceof Error ? error : new Error(String(error)) }),
  );
});
