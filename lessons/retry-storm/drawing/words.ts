import { jarWords } from '../../../core/pictures/stage/paint/call-words.ts';
import { type Instant, valueAt } from '../../../core/pictures/stage/track.ts';
import { counted } from '../../../core/text/count.ts';
import { callsMade, loadAt, type StageCascade } from './data.ts';

/** @returns what a screen reader says about a layer. */
export function layerFacts(cascade: StageCascade, box: string, now: Instant): string[] {
  const depth = cascade.layers.findIndex((layer) => layer.box === box);
  const { limit, budget } = cascade.layers[depth]!;
  const facts = [`tries ${counted(limit, 'times')}`, `has made ${counted(callsMade(cascade, depth, now), 'calls')}`];
  if (depth === cascade.layers.length - 1 && cascade.questions.length > 1) facts.push(loadWords(cascade, now));
  if (!budget) return facts;
  const tokens = jarWords(valueAt(budget.tokens, now) ?? 0);
  return [...facts, `${tokens} for retries`, `${valueAt(budget.denied, now) ?? 0} denied`];
}

function loadWords(cascade: StageCascade, now: Instant): string {
  const { calls, retries, capacity } = loadAt(cascade, now);
  return `sends ${counted(calls, 'calls')} a second (${counted(retries, 'retries')}) to a service that can serve ${capacity}`;
}
