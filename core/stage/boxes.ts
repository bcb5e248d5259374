import type { Stage, StageBox } from '../frame/stage/stage.ts';
import { cardStatusOf } from './boxes/card.ts';
import { conditionOf } from './boxes/condition.ts';
import { type Turns, lineTurnsOf } from './boxes/line.ts';
import { panelOf } from './boxes/panel.ts';
import { talliesIn } from './boxes/pool.ts';
import { serversIn } from './boxes/servers.ts';
import { sessionsIn } from './boxes/sessions.ts';
import { watchesIn } from './boxes/watches.ts';
import { wiresOf } from './boxes/wires.ts';
import { znodesIn } from './boxes/znodes.ts';
import { cardCode, crowdCode, panelCode } from './code-box.ts';
import { processesOf } from '../frame/stage/processes.ts';
import { runsSource, sourceCard, sourceCrowd, sourceListing } from './code/source.ts';
import { type BoxRole, rolesOf } from './roles.ts';
import type { Run } from './run.ts';

export function boxesOf(run: Run): Pick<Stage, 'boxes' | 'wires'> {
  const roles = rolesOf(run);
  const turns = lineTurnsOf(run);
  return { boxes: roles.map((role) => boxOf(run, role, roles, turns)), wires: wiresOf(run, roles) };
}

function boxOf(run: Run, role: BoxRole, roles: readonly BoxRole[], turns: Turns): StageBox {
  const base = { ...role, condition: conditionOf(run.trace, processesOf(role)) };
  const isSource = runsSource(run, role);
  if (role.kind === 'card')
    return {
      ...base,
      kind: 'card',
      ...cardStatusOf(run, role, turns),
      ...(isSource ? sourceCard(run, role) : cardCode(role, run, roles)),
    };
  if (role.kind === 'crowd')
    return { ...base, kind: 'crowd', ...(isSource ? sourceCrowd(run, role) : crowdCode(role, run, roles)) };
  if (role.kind === 'panel') {
    const listing = isSource ? sourceListing(run, role) : panelCode(role, run);
    return { ...base, kind: 'panel', ...panelOf(run, role), ...(listing && { listing }) };
  }
  const tree = znodesIn(run, roles, turns);
  const [servers, sessions] = [serversIn(run, role, tree.znodes), sessionsIn(run, roles)];
  // Meters would stand between the servers' copies and the wires that lead to them.
  const hidesSessions = servers[0]?.copy !== undefined && !sessions.some(({ isExpired }) => isExpired);
  return {
    ...base,
    kind: 'zookeeper',
    ...tree,
    sessions: hidesSessions ? [] : sessions,
    ...watchesIn(run, roles),
    servers,
    ...talliesIn(run, roles),
  };
}
