/** The code with which a store or a service decides what it accepts. */

import { stepsOf } from '../../../../analysis/facts/steps.ts';
import { stockChangesOf } from '../../../../analysis/facts/stock.ts';
import type { StageListing } from '../../stage.ts';
import { instantOf } from '../../track.ts';
import type { Trace } from '../../../../trace/record.ts';
import type { ChargeInput } from '../../../../machines/idempotency/charge.ts';
import type { ResourceInput } from '../../../../machines/lock/resource.ts';
import type { StockInput } from '../../../../machines/stock/stock.ts';
import { numberOf, textOf } from '../../../../trace/fields.ts';
import type { Actor } from '../../../../kernel/actor.ts';
import type { Program } from './listing.ts';
import { lostWrites } from './stores.ts';

const undoLines: Record<StockInput['checks'], string[]> = {
  nothing: ['  count += 1'],
  count: ['  count = min(count + 1, delivered)'],
  repeats: ['  if is_first_undo(order):', '    count += 1'],
  holder: ['  count += taken.pop(order, 0)'],
  order: ['  count += taken.pop(order, 0)', '  undone.add(order)'],
};

function takeLines(checks: StockInput['checks']): string[] {
  return [
    ...(checks === 'order' ? ['  if order in undone: refuse()'] : []),
    '  if count == 0: refuse()',
    '  count -= 1',
    ...(checks === 'order' || checks === 'holder' ? ['  taken[order] = 1  # who has it'] : []),
  ];
}

/** @returns no lines for an actor that checks nothing. */
export function checksOf({ machine, input, disk }: Actor, language?: Program['language']): string[] {
  switch (machine.id) {
    case 'resource':
      if (!(input as ResourceInput).checks) return [];
      return language === 'javascript'
        ? ['if (token < memory.highest)', '  return false;', 'memory.highest = token;', 'return true;']
        : [
            'if token < highest: refuse()',
            disk?.includes('latest') ? 'highest = save_to_disk(token)' : 'highest = token',
          ];
    case 'guardedStore':
      return ['if writer != holder: refuse()'];
    case 'workerQueue': {
      const room = numberOf(input, 'waitingRoom');
      return room ? [`if len(queue) >= ${room}: refuse()`] : [];
    }
    case 'charge': {
      const { knowsKeys, keyTtlMs } = input as ChargeInput;
      const forget = (ms: number) =>
        language === 'javascript' ? `forgetKeysOlderThan(${ms});` : `seen.expire(after=${ms / 1000})`;
      const expiry = keyTtlMs === undefined ? [] : [forget(keyTtlMs)];
      const claim =
        language === 'javascript' ? 'if (!claim(key)) return result(key);' : 'if not claim(key): return result(key)';
      return knowsKeys ? [...expiry, claim] : [];
    }
    case 'stock': {
      const { checks } = input as StockInput;
      return ['def undo(order):', ...undoLines[checks], 'def take(order):', ...takeLines(checks)];
    }
    case 'versioned-store':
      return ['if version != latest: refuse()'];
    case 'stamped-store':
      return textOf(input, 'clock') === 'vector'
        ? ['if stamp > row.stamp: store()', 'elif concurrent: keep_both()']
        : ['if stamp > row.stamp: store()'];
    default:
      return [];
  }
}

/** @returns the line of `checksOf` that is at fault in this run: a comparison that loses a write, or an undo that puts back too much. */
export function blameOf(address: string, { machine, input }: Actor, trace: Trace): StageListing['blame'] {
  if (machine.id === 'stamped-store') {
    const [lost] = lostWrites(trace, address);
    return lost && { line: 0, from: instantOf(lost) };
  }
  if (machine.id !== 'stock') return undefined;
  const changes = stockChangesOf(stepsOf(trace, address), (input as StockInput).delivered);
  const surplus = changes.find(({ isSurplus }) => isSurplus);
  return surplus && { line: 1, from: instantOf(surplus.step) };
}
