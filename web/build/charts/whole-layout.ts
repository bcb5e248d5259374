import type { ElkExtendedEdge, ElkNode } from 'elkjs';
import type { AnyStateNode } from 'xstate';
import { arrowKey, initialMark, type WholeChart } from '../../../core/frame/chart/chart.ts';
import { onItsLine } from '../../../core/frame/chart/elk-layout.ts';
import { chartText, sizeOfLines, stateLines } from '../../../core/frame/chart/text.ts';
import { guardWords, headlineOf, type ChartTrigger, triggerWords } from '../../../core/frame/chart/words.ts';
import { wrapLines } from '../../../core/frame/figure/shape.ts';
import type { LayOut } from './elk.ts';
import { childrenOf, descendantsOf, ownWords, pathOf, transitionsOf, triggerOf } from './graph.ts';

/** Stands for the machine itself, as the source of transitions that apply in every state. */
const anyState = '*';
const labelWidth = 130;

const spacing = {
  'elk.layered.spacing.nodeNodeBetweenLayers': '10',
  'elk.layered.spacing.edgeNodeBetweenLayers': '10',
  'elk.layered.cycleBreaking.strategy': 'DEPTH_FIRST',
  'elk.layered.thoroughness': '2',
  'elk.spacing.nodeNode': '14',
};

/** @param root of the machine. */
export async function wholeChart(root: AnyStateNode, layOut: LayOut): Promise<WholeChart> {
  const arrows = arrowsOf(root);
  const hasOwnArrows = arrows.some(({ from }) => from === anyState);
  const texts = Object.fromEntries([
    ...(hasOwnArrows ? [[anyState, ['any state']]] : []),
    ...descendantsOf(root).map((node) => [pathOf(node), linesOf(node)]),
    ...arrows.map((arrow) => [arrowKey(arrow), arrow.lines]),
  ]) as WholeChart['texts'];
  const layout = await layOut({
    id: '',
    layoutOptions: { ...spacing, 'elk.direction': 'DOWN', 'elk.hierarchyHandling': 'INCLUDE_CHILDREN' },
    children: [...childrenOf(root).map(nodeOf), ...(hasOwnArrows ? [leafOf(anyState, texts[anyState]!)] : [])],
    edges: arrows.map(({ from, to, lines }): ElkExtendedEdge => ({
      id: arrowKey({ from, to }),
      sources: [from],
      targets: [to],
      labels: [{ text: lines.join(' '), ...sizeOfLines(lines), layoutOptions: onItsLine }],
    })),
  });
  return { layout, texts };
}

function linesOf(node: AnyStateNode): string[] {
  const words = node.description ?? ownWords(node);
  const isInitial = node.parent?.type === 'compound' && node.parent.initial.target[0] === node;
  return [
    `${isInitial ? initialMark : ''}${node.key}`,
    ...(words === undefined ? [] : stateLines(words)),
    ...(node.type === 'parallel' ? ['(all parts at once)'] : []),
  ];
}

function nodeOf(node: AnyStateNode): ElkNode {
  const leaf = leafOf(pathOf(node), linesOf(node));
  const children = childrenOf(node).map(nodeOf);
  if (children.length === 0) return leaf;
  const layoutOptions = { ...spacing, 'elk.padding': `[top=${leaf.height},left=12,bottom=12,right=12]` };
  return { id: leaf.id, children, layoutOptions };
}

function leafOf(id: string, lines: readonly string[]): ElkNode {
  const { width, height } = sizeOfLines(lines);
  return { id, width: width + 24, height: height + 14 };
}

/** One arrow for all transitions from one state to another, with the words of each. */
function arrowsOf(root: AnyStateNode): { from: string; to: string; lines: string[] }[] {
  return [root, ...descendantsOf(root)].flatMap((node) => {
    const byTarget = new Map<string, Set<string>>();
    for (const transition of transitionsOf(node))
      for (const to of (transition.target ?? []).filter((target) => target !== node).map(pathOf))
        byTarget.set(to, (byTarget.get(to) ?? new Set<string>()).add(wordsOf(node, triggerOf(transition), to)));
    return [...byTarget].map(([to, words]) => {
      const lines = wrapLines([...words].join(', or '), labelWidth, chartText.size);
      return { from: pathOf(node) || anyState, to, lines };
    });
  });
}

/** Two arrows from one state may differ only in their guards, so a guard that the words don't cover is spelled out. */
function wordsOf(source: AnyStateNode, { event, guard }: ChartTrigger, to: string): string {
  const { id } = source.machine;
  const { text, isListed } = triggerWords(id, { event, guard }, to);
  if (event === '' && !isListed) return guard === undefined ? 'otherwise' : `if ${guardWords(guard)}`;
  const isCovered = guard === undefined || text !== triggerWords(id, { event }).text;
  return isCovered ? headlineOf(text) : `${headlineOf(text)} (${guardWords(guard)})`;
}
