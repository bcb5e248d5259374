import { type Instant, valueAt } from '../../../core/pictures/stage/track.ts';
import { counted } from '../../../core/text/count.ts';
import { callsMade, hasCrowd, loadAt, type Page, pageAt, retriesLeft, type StageCascade } from './data.ts';

/** @returns what a screen reader says about a layer. */
export function layerFacts(cascade: StageCascade, box: string, now: Instant): string[] {
  const depth = cascade.layers.findIndex((layer) => layer.box === box);
  const layer = cascade.layers[depth]!;
  const facts = [
    `tries ${counted(layer.limit, 'times')}`,
    `has made ${counted(callsMade(cascade, depth, now), 'calls')}`,
  ];
  if (depth === cascade.layers.length - 1 && hasCrowd(cascade)) facts.push(loadWords(cascade, now));
  if (!layer.budget) return facts;
  return [
    ...facts,
    `can afford ${counted(retriesLeft(layer, now)!, 'retries')}`,
    `${valueAt(layer.budget.denied, now) ?? 0} denied`,
  ];
}

function loadWords(cascade: StageCascade, now: Instant): string {
  const { calls, retries, capacity } = loadAt(cascade, now);
  return `sends ${counted(calls, 'calls')} a second (${counted(retries, 'retries')}) to a service that can serve ${capacity}`;
}

/** The longest wording comes first. */
export function pageWords(cascade: StageCascade, { outcome, waitedMs }: Page): string[] {
  if (outcome === 'answered') return ['Answered'];
  if (outcome === 'failed') return ['Error'];
  if (outcome === 'timedOut') return ['Ana has left', 'Ana left'];
  const waited = `${Math.floor(waitedMs / 1000)} s`;
  return hasCrowd(cascade) ? [`Loading for ${waited}`, `Loading ${waited}`] : [`Ana waits ${waited}`];
}

export function pageFact(cascade: StageCascade, now: Instant): string | undefined {
  const page = pageAt(cascade, now);
  return page && `one user’s page shows “${pageWords(cascade, page)[0]}”`;
}
