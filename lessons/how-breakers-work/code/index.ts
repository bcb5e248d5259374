import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { recovering, tripping, unguarded } from './printed.ts';

export const code: ChooseCode = ({ own }) => {
  const timeoutMs = inputOf(own, 'callTimeout')?.totalMs;
  if (timeoutMs === undefined) return undefined;
  const call = { literals: [timeoutMs] };
  const openMs = inputOf(own, 'breaker')?.rules.open.firstMs;
  if (openMs === undefined) return listing('callTimeout', unguarded, { call });
  if (openMs === Infinity) return listing('breaker', tripping, { call });
  return listing('breaker', recovering, { call, pause: { literals: [openMs] } });
};
