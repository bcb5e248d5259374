import type { CardBox, CrowdBox, StageListing } from '../frame/stage/stage.ts';
import type { BoxRole, StagedRun } from './roles.ts';

export function cardCode(_role: BoxRole, _run: StagedRun): Pick<CardBox, 'listing' | 'line' | 'values' | 'timer'> {
  return { listing: { lines: [] }, line: [], values: [], timer: [] };
}

export function crowdCode({ members }: BoxRole, _run: StagedRun): Pick<CrowdBox, 'listing' | 'places'> {
  return { listing: { lines: [] }, places: members.map(() => []) };
}

export function panelCode(_role: BoxRole, _run: StagedRun): StageListing | undefined {
  return undefined;
}
