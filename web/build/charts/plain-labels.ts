/** Labels our own machines in English. */
import type { AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { guardWords, headlineOf, triggerWords } from '../../../core/pictures/statechart/words.ts';
import type { DiagramLabels } from '../../../core/node/own-machine/diagram.ts';
import { ownWords, pathOf, toneOf, triggerOf } from './graph.ts';

export const plainLabels: DiagramLabels = {
  state: (node) => ({ details: detailsOf(node), tone: toneOf(node) }),
  transition: wordsOf,
};

function detailsOf(node: AnyStateNode): string[] {
  const words = node.description ?? ownWords(node);
  return [...(words === undefined ? [] : [words]), ...(node.type === 'parallel' ? ['(all parts at once)'] : [])];
}

/**
 * Two arrows from one state may differ only in their guards, so a guard that the words don't cover is spelled out.
 *
 * @returns undefined for a transition that stays in its state.
 */
function wordsOf(transition: AnyTransitionDefinition): string | undefined {
  const { source, target } = transition;
  const to = target?.find((node) => node !== source);
  if (!to) return undefined;
  const { id } = source.machine;
  const { event, guard } = triggerOf(transition);
  const { text, isListed } = triggerWords(id, { event, guard }, pathOf(to));
  if (event === '' && !isListed) return guard === undefined ? 'otherwise' : `if ${guardWords(guard)}`;
  const isCovered = guard === undefined || text !== triggerWords(id, { event }).text;
  return isCovered ? headlineOf(text) : `${headlineOf(text)} (${guardWords(guard)})`;
}
