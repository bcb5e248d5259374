import type { Stage, StageBox } from '../frame/stage/stage.ts';
import { cardCode, crowdCode, panelCode } from './code-box.ts';
import { type BoxRole, rolesOf, type StagedRun } from './roles.ts';

export function boxesOf(run: StagedRun): Pick<Stage, 'boxes' | 'wires'> {
  return { boxes: rolesOf(run).map((role) => boxOf(role, run)), wires: [] };
}

function boxOf(role: BoxRole, run: StagedRun): StageBox {
  const base = { ...role, condition: [] };
  if (role.kind === 'card') return { ...base, kind: 'card', status: [], parts: [], ...cardCode(role, run) };
  if (role.kind === 'crowd') return { ...base, kind: 'crowd', ...crowdCode(role, run) };
  if (role.kind === 'panel') return { ...base, kind: 'panel', status: [], parts: [], listing: panelCode(role, run) };
  return { ...base, kind: 'zookeeper', znodes: [], sessions: [], watches: [], servers: [] };
}
