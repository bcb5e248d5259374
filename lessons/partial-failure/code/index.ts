import { stockChangesOf } from '../../../core/analysis/facts/stock.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { blameAt, type ChooseCode, ownSteps } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import {
  cappedStock,
  forgetfulStock,
  idempotentStock,
  order,
  orderOnce,
  stock,
  sureOrder,
  sureOrderOnce,
  trackingStock,
} from './printed.ts';

const stocks = {
  nothing: stock,
  count: cappedStock,
  repeats: idempotentStock,
  holder: forgetfulStock,
  order: trackingStock,
};

export const code: ChooseCode = (program) => {
  const counts = inputOf(program.own, 'stock');
  if (counts) {
    const surplus = () =>
      stockChangesOf(ownSteps(program, 'stock'), counts.delivered).find(({ isSurplus }) => isSurplus);
    const putBack = { flaw: () => blameAt(surplus()?.step, 'assumes it holds one') };
    return listing('stock', stocks[counts.checks], { putBack });
  }
  const rules = inputOf(program.own, 'order');
  if (!rules) return undefined;
  const [retrying, once] = rules.undoesInDoubt ? [order, orderOnce] : [sureOrder, sureOrderOnce];
  return listing('order', rules.retries ? retrying : once, { take: { literals: [rules.timeoutMs] } });
};
