import type { Primer } from '../../../lessons/kit/source/open/primer.ts';

const primers = import.meta.glob<Primer>('../../../lessons/*/primer.ts', { import: 'default' });

export const loadPrimer = (id: string): Promise<Primer> => primers[`../../../lessons/${id}/primer.ts`]!();
