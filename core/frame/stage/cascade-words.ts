import { counted } from '../../text/count.ts';
import { jarWords } from './call-words.ts';
import { callsMade, type StageCascade } from './cascade.ts';
import { type Instant, valueAt } from './track.ts';

/** @returns what a screen reader says about a layer. */
export function layerFacts(cascade: StageCascade, box: string, now: Instant): string[] {
  const depth = cascade.layers.findIndex((layer) => layer.box === box);
  const { limit, budget } = cascade.layers[depth]!;
  const facts = [`tries ${counted(limit, 'times')}`, `has made ${counted(callsMade(cascade, depth, now), 'calls')}`];
  if (!budget) return facts;
  const tokens = jarWords(valueAt(budget.tokens, now) ?? 0);
  return [...facts, `${tokens} for retries`, `${valueAt(budget.denied, now) ?? 0} denied`];
}
