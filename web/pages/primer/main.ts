import { flushSync, mount } from 'svelte';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import type { PrimerData } from '../../../lessons/kit/source/open/poster-beat.ts';
import PrimerPage from './PrimerPage.svelte';

const primers = import.meta.glob<Primer>('../../../lessons/*/primer.ts', { import: 'default' });
const data = JSON.parse(document.getElementById('primer')!.textContent) as PrimerData;
const first = document.getElementById('first') as HTMLElement & { pressed: Element[] };
const buttonsIn = (root: ParentNode) => [...root.querySelectorAll<HTMLElement>('main button')];
const early = first.pressed.map((target) => buttonsIn(first).findIndex((button) => button.contains(target)));

// Replaces the prerendered HTML within one task, so nothing flickers.
first.remove();
const loading = primers[`../../../lessons/${data.id}/primer.ts`]!();
mount(PrimerPage, { target: document.body, props: { data, load: () => loading, hash: location.hash } });
flushSync();
const buttons = buttonsIn(document);
for (const at of early) buttons[at]?.click();
