import { mount } from 'svelte';
import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import FiveMaps from './FiveMaps.svelte';

/**
 * The selected client is in the URL: `#etcd`. Without this script the page shows all rows, and `:target` shows the
 * summary.
 */

const all = <T extends HTMLElement>(selector: string): T[] => [...document.querySelectorAll<T>(selector)];

const links = all<HTMLAnchorElement>('#clients nav a');
const bodies = all<HTMLTableSectionElement>('tbody').map((body) => ({ body, rows: [...body.rows] }));

/** Unlike a plain link, leaves the focus where it is, and scrolls only as far as needed. */
function pick(event: MouseEvent, { hash }: HTMLAnchorElement): void {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  if (hash !== location.hash) history.pushState(null, '', hash);
  show();
  document.querySelector('.summary.picked')?.scrollIntoView({ block: 'nearest' });
}

function show(): void {
  const client = location.hash.slice(1);
  for (const link of links) link.ariaCurrent = link.hash === location.hash ? 'true' : null;
  for (const element of all('[data-client]')) element.classList.toggle('picked', element.dataset['client'] === client);
  const rank = (row: HTMLElement): number => (row.dataset['client'] === client ? 0 : 1);
  for (const { body, rows } of bodies) body.append(...rows.toSorted((a, b) => rank(a) - rank(b)));
}

const [data, target] = ['atlas', 'maps'].map((id) => document.getElementById(id));
if (!data || !target) throw new Error('locks.html has no #atlas or no #maps');

mount(FiveMaps, { target, props: { atlas: JSON.parse(data.textContent) as Atlas } });
for (const link of links) link.addEventListener('click', (event) => pick(event, link));
for (const button of all<HTMLButtonElement>('button.more'))
  button.addEventListener('click', () => (button.ariaExpanded = String(button.ariaExpanded !== 'true')));
addEventListener('hashchange', show);
show();
