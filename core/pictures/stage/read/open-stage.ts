import type { CardBox, CrowdBox, Stage, StageBox, StageListing } from '../stage.ts';
import type { Feed } from '../../../trace/feed.ts';
import { crowdTries } from './boxes/cards/callers.ts';
import { cardStatusOf, speakersOf } from './boxes/cards/card.ts';
import { closeUpIn } from './boxes/panels/close-up.ts';
import { boxConditionOf } from './boxes/condition.ts';
import { lockIn } from './boxes/lock.ts';
import { panelOf } from './boxes/panels/panel.ts';
import { poolIn } from './boxes/ensemble/pool.ts';
import { serversIn } from './boxes/ensemble/servers.ts';
import { sessionsIn } from './boxes/ensemble/sessions.ts';
import { stateOf } from './boxes/states.ts';
import { watchesIn } from './boxes/ensemble/watches.ts';
import { wiresOf } from './boxes/wires.ts';
import { znodesIn } from './boxes/ensemble/znodes.ts';
import { type Cast, membersOf } from './cast.ts';
import { flightsOf } from './flights.ts';
import { trackOf } from './open-tracks.ts';
import { machinesOf } from './machines.ts';
import { type BoxRole, rolesOf } from './roles.ts';

/** The code in boxes. It is passed in, so that a page without listings doesn't load them. */
export interface StageCode {
  card: CodeBuilder<Pick<CardBox, 'listing' | 'line' | 'values' | 'timer'>>;
  crowd: CodeBuilder<Pick<CrowdBox, 'listing' | 'places'>>;
  panel: CodeBuilder<StageListing | undefined>;
}

type CodeBuilder<T> = (feed: Feed, cast: Cast, role: BoxRole, roles: readonly BoxRole[]) => T;

/**
 * Call it before the first record.
 * @param cardFeed what the cards follow. With one that gets no records, they stay as they begin.
 * @returns a stage whose tracks and lists grow with the feed. Its boxes, parts and wires depend only on the cast, and it has no steps.
 */
export function openStage(feed: Feed, cast: Cast, code = noCode, cardFeed = feed): Stage {
  const roles = rolesOf(cast);
  const boxes = roles.map((role) => boxOf(role.kind === 'card' ? cardFeed : feed, cast, role, roles, code));
  const wires = wiresOf(feed, cast, roles);
  return {
    boxes,
    wires,
    ...lockIn(feed, cast, boxes),
    flights: flightsOf(feed, cast, roles, wires),
    steps: [],
    machines: machinesOf(feed, cast, roles),
    ...(cast.scene?.isMirrored && { isMirrored: true }),
  };
}

function boxOf(feed: Feed, cast: Cast, role: BoxRole, roles: readonly BoxRole[], code: StageCode): StageBox {
  const { kind } = role;
  const base = { ...role, condition: boxConditionOf(feed, cast, role) };
  if (kind === 'card')
    return { ...base, kind, ...cardStatusOf(feed, cast, role), ...code.card(feed, cast, role, roles) };
  if (kind === 'crowd')
    return { ...base, kind, ...crowdTries(feed, cast, role.members), ...code.crowd(feed, cast, role, roles) };
  if (kind === 'panel') {
    const listing = code.panel(feed, cast, role, roles);
    return { ...base, kind, ...panelOf(feed, cast, role), ...(listing && { listing }) };
  }
  return {
    ...base,
    kind,
    ...znodesIn(feed, cast, roles),
    ...(cast.omits?.includes('recipe') && { hidesRecipe: true }),
    sessions: cast.omits?.includes('sessions') ? [] : sessionsIn(feed, roles),
    ...watchesIn(feed, cast, roles),
    ...closeUpIn(feed, cast),
    servers: cast.scene?.closeUp ? [] : serversIn(feed, cast, role),
    ...poolIn(feed, cast, roles),
  };
}

const noCode: StageCode = {
  card: () => ({ listing: { lines: [] }, line: [[0, 0, -1]], values: [], timer: [[0, 0, null]] }),
  crowd: (feed, cast, { members }) => ({
    listing: { lines: [] },
    places: members.map((who) => {
      const { steps } = speakersOf(membersOf(feed, cast, [who]))[0]!;
      return trackOf(feed, steps, (step) =>
        step.from === step.to ? undefined : { line: -1, tone: stateOf(cast, step).tone },
      );
    }),
  }),
  panel: () => undefined,
};
