import { charts } from './all-charts.ts';
import { type Targets, targetsFor } from './target.ts';

/**
 * Makes `import { charts } from 'zootrope:statecharts'` give, by a machine's id, how to load its chart. Each is a module of
 * its own: plain data, so that a page loads the charts of the machines that it shows and no XState.
 */
export function statechartTargets(): Targets {
  const ids = Object.keys(charts);
  const loaders = ids.map((id) => `${JSON.stringify(id)}: () => import('zootrope:statechart/${id}')`);
  return {
    'zootrope:statecharts': { kind: 'module', make: () => `export const charts = { ${loaders.join(', ')} };` },
    ...targetsFor(ids, (id) => ({
      [`zootrope:statechart/${id}`]: { kind: 'module', make: () => `export default ${JSON.stringify(charts[id])};` },
    })),
  };
}
