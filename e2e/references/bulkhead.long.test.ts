import { bulkhead, BulkheadRejectedError } from 'cockatiel';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { bulkheadMachine } from '../../core/machines/limit/bulkhead.ts';
import { drive } from '../../core/machines/fixtures/drive.ts';

const call = (id: string) => ({ type: 'call', call: id, from: 'ana', nowMs: 0 });
const settled = (id: string) => ({
  type: 'settled',
  call: id,
  to: 'bulkhead',
  outcome: { type: 'succeeded' },
  nowMs: 0,
});
const step = fc.record({ what: fc.constantFrom('call', 'settled'), which: fc.nat(20) });

test('the bulkhead admits, queues and rejects the same calls as cockatiel’s', async () => {
  const script = fc.array(step, { maxLength: 40 });
  await fc.assert(
    fc.asyncProperty(fc.integer({ min: 1, max: 4 }), fc.nat(4), script, async (limit, queue, steps) => {
      const ours = drive(bulkheadMachine, { name: 'bulkhead', maxConcurrent: limit, queueLength: queue });
      const theirs = bulkhead(limit, queue);
      const [heard, running] = [[] as string[], new Map<string, () => void>()];
      let count = 0;
      for (const { what, which } of steps) {
        const id = what === 'call' ? `c${count++}` : [...running.keys()][which % running.size];
        const expected: string[] = [];
        if (what === 'call') {
          void theirs
            .execute(() => {
              heard.push(`call ${id}`);
              return new Promise<void>((resolve) => running.set(id!, resolve));
            })
            .catch((error: unknown) => error instanceof BulkheadRejectedError && heard.push(`full ${id}`));
          ours.hear(call(id!));
        } else {
          if (id === undefined) continue;
          running.get(id)!();
          running.delete(id);
          ours.hear(settled(id));
        }
        for (const effect of ours.effects()) {
          if (effect.type === 'call') expected.push(`call ${String(effect['call'])}`);
          else if ((effect['outcome'] as { error?: string }).error) expected.push(`full ${String(effect['call'])}`);
        }
        // Runs after every pending promise callback.
        await new Promise((resolve) => setImmediate(resolve));
        expect(heard.splice(0)).toEqual(expected);
        const { inside, waiting } = ours.context() as Record<'inside' | 'waiting', { length: number }>;
        expect([theirs.executionSlots, theirs.queueSlots]).toEqual([limit - inside.length, queue - waiting.length]);
      }
    }),
    { numRuns: 100 },
  );
});
