import { formatDuration } from '../../../text/duration.ts';
import { nameOf as plainName } from '../../../text/names.ts';
import { countRetrying, poolWords } from './call-words.ts';
import { drawingOf } from './drawings.ts';
import { herdTally } from '../herd.ts';
import type { NameLookup } from './parts/kind.ts';
import { describePart } from './parts/table.ts';
import { type DrawingPainter, hasNewSession, isAlive } from './scene.ts';
import type { CardBox, CrowdBox, PanelBox, Stage, StageBox, StageListing, ZooKeeperBox } from '../stage.ts';
import { hasHappened, type Instant, valueAt } from '../track.ts';

/** @returns what the stage shows at an instant, in a sentence or two for each box. This is what a screen reader reads. */
export function describeStage(stage: Stage, now: Instant, painter?: DrawingPainter): string[] {
  const drawing = drawingOf(stage, painter);
  return stage.boxes.map((box) => {
    const usual = (): Facts => factsOf(stage, box, now);
    const own = drawing?.facts?.(box, now, usual) ?? usual();
    const facts = [valueAt(box.condition, now), ...own].filter(Boolean);
    const code = 'listing' in box && box.listing ? describeCode(box.listing, now) : '';
    return `${box.fullName ?? box.name}: ${facts.join('; ') || 'nothing to report'}.${code}`;
  });
}

type Facts = (string | undefined)[];

function factsOf(stage: Stage, box: StageBox, now: Instant): Facts {
  const nameOf: NameLookup = (who) => {
    const named = stage.boxes.find(({ id }) => id === who);
    return named?.fullName ?? named?.name ?? plainName(who);
  };
  if (box.kind === 'zookeeper') return zookeeperFacts(stage, box, now);
  if (box.kind === 'crowd') return crowdFacts(box, now);
  if (box.kind === 'panel') return panelFacts(box, now, nameOf);
  // For the living, their belief and whether it is false say as much as the padlock.
  const diedHolding = valueAt(stage.lock?.holder ?? [], now) === box.id && valueAt(box.condition, now) === 'dead';
  return [
    ...cardFacts(box, now, nameOf),
    diedHolding ? `is still the ${stage.lock?.isLead ? 'leader' : 'holder'}` : undefined,
  ];
}

function describeCode({ lines, blame }: StageListing, now: Instant): string {
  const code = lines.map(
    ({ text, changed }, index) => ` Line ${index + 1}${changed ? ', changed' : ''}: ${text.trim()}.`,
  );
  const fault =
    blame && hasHappened(blame.from, now)
      ? ` Line ${blame.line + 1} is at fault${blame.note ? `: ${blame.note}` : ''}.`
      : '';
  return code.join('') + fault;
}

function zookeeperFacts({ boxes }: Stage, zookeeper: ZooKeeperBox, now: Instant): Facts {
  const { servers, znodes, sessions, watches, crowdWatches = [], pool } = zookeeper;
  const boxName = (owner: string) => boxes.find(({ id }) => id === owner)?.name;
  const alive = znodes.filter((znode) => isAlive(znode, now));
  const isFew = alive.length <= 6 && !zookeeper.hidesRecipe;
  const line = alive.map(({ owner = '' }, place) => `${boxName(owner)} ${place === 0 ? 'holds the lock' : 'waits'}`);
  const summary = zookeeper.hidesRecipe ? line.join(', ') || 'the lock is free' : `${alive.length} znodes`;
  return [
    ...servers.map(({ name, status, copy = [], link = [] }) =>
      [`${name} ${valueAt(status, now)?.text ?? ''}`, valueAt(copy, now)?.data, valueAt(link, now)?.text]
        .filter(Boolean)
        .join(', '),
    ),
    ...(pool ? poolWords(pool, now) : []),
    pool?.herd &&
      `of the workers, ${
        herdTally(pool.herd, now)
          .map(({ text }) => text)
          .join(', ') || 'none has started'
      }`,
    ...(isFew ? alive.map(({ name, status }) => `${name} (${valueAt(status, now)?.text})`) : [summary]),
    ...watches
      .filter((watch) => isFew && isAlive(watch, now))
      .map(
        ({ owner, path }) => `${boxName(owner)} watches ${znodes.find((znode) => znode.path === path)?.name ?? path}`,
      ),
    valueAt(crowdWatches, now) ? `watches set: ${valueAt(crowdWatches, now)}` : undefined,
    ...sessions
      .filter((session) => isAlive(session, now) && session.expiresMs.length > 0)
      .map(({ owner, expiresMs }) => {
        const leftMs = valueAt(expiresMs, now)! - now.atMs;
        return `${boxName(owner)}’s session ${leftMs > 0 ? `has ${formatDuration(leftMs)} left` : 'ends at the next check'}`;
      }),
    ...sessions
      .filter(({ isExpired, to }) => isExpired && hasHappened(to, now))
      .map(({ owner, from }) => {
        const expired = `a session of ${boxName(owner)} has expired`;
        if (!hasNewSession(zookeeper, owner, from, now)) return expired;
        const isWatching = watches.some((watch) => watch.owner === owner && isAlive(watch, now));
        const hadWatch = watches.some((watch) => watch.owner === owner && hasHappened(watch.from, now));
        return `${expired}, and a new one has started${hadWatch && !isWatching ? ', with no watch' : ''}`;
      }),
  ];
}

function cardFacts(card: CardBox, now: Instant, nameOf: NameLookup): Facts {
  const { status, line, values, listing } = card;
  const belief = valueAt(status, now);
  const current = valueAt(line, now) ?? -1;
  return [
    belief && `${belief.text}${belief.isFalse ? ', which is false' : ''}`,
    current in listing.lines ? `at line ${current + 1}` : undefined,
    ...values.map((track, index) =>
      valueAt(track, now) ? `line ${index + 1} has ${valueAt(track, now)?.text}` : undefined,
    ),
    ...partFacts(card, now, nameOf),
  ];
}

function crowdFacts({ places, listing, tries }: CrowdBox, now: Instant): Facts {
  if (tries && listing.lines.length === 0) return [`${countRetrying(tries, now)} retrying`];
  const lines = places.map((place) => valueAt(place, now)?.line);
  return [...listing.lines, null].map((code, index) => {
    const count = lines.filter((line) => line === index).length;
    return count > 0
      ? `${count} ${code ? `at line ${/^ *(\d+) /.exec(code.text)?.[1] ?? index + 1}` : 'done'}`
      : undefined;
  });
}

function panelFacts(panel: PanelBox, now: Instant, nameOf: NameLookup): Facts {
  return [valueAt(panel.status, now)?.text, ...partFacts(panel, now, nameOf)];
}

/** A dead process has no running timers. */
function partFacts({ parts, condition }: CardBox | PanelBox, now: Instant, nameOf: NameLookup): Facts {
  const isDead = valueAt(condition, now) === 'dead';
  const shown = isDead ? parts.filter(({ is }) => is !== 'patience' && is !== 'countdown') : parts;
  return shown.map((part) => describePart(part, now, nameOf));
}
