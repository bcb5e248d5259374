import { counted, formatCount } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import {
  breakerWords,
  busyWords,
  countRetrying,
  poolWords,
  elapsedMs,
  stopwatchWords,
  queueWords,
  retriesWords,
  tryWords,
  windowWords,
} from './call-words.ts';
import { nameOf as plainName } from '../../text/names.ts';
import { describeCache } from './parts/cache-data.ts';
import { clockReadings } from './parts/clock.ts';
import { timeLeftMs } from './parts/countdown.ts';
import { parcelsWords } from './parts/parcels.ts';
import { rivalsWords } from './parts/rivals.ts';
import { votesWords } from './parts/votes.ts';
import { drawingOf } from './drawings.ts';
import { herdTally } from './herd.ts';
import { timerWords } from './parts/schedule.ts';
import { seconds } from './pen.ts';
import { hasNewSession, isAlive } from './scene.ts';
import type { CardBox, CrowdBox, PanelBox, Stage, StageBox, StageListing, StagePart, ZooKeeperBox } from './stage.ts';
import { ticketFacts } from './ticket-words.ts';
import { hasHappened, type Instant, valueAt } from './track.ts';

/** @returns what the stage shows at an instant, in a sentence or two for each box. This is what a screen reader reads. */
export function describeStage(stage: Stage, now: Instant): string[] {
  const drawing = drawingOf(stage);
  return stage.boxes.map((box) => {
    const own = drawing?.facts?.(box, now) ?? factsOf(stage, box, now);
    const facts = [valueAt(box.condition, now), ...own].filter(Boolean);
    const code = 'listing' in box && box.listing ? describeCode(box.listing, now) : '';
    return `${box.fullName ?? box.name}: ${facts.join('; ') || 'nothing yet'}.${code}`;
  });
}

type NameOf = (participant: string) => string;
type Facts = (string | undefined)[];

function factsOf(stage: Stage, box: StageBox, now: Instant): Facts {
  const nameOf: NameOf = (who) => {
    const named = stage.boxes.find(({ id }) => id === who);
    return named?.fullName ?? named?.name ?? plainName(who);
  };
  if (box.kind === 'zookeeper') return [...zookeeperFacts(stage, box, now), ...ticketFacts(stage, now, nameOf)];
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

function cardFacts({ status, line, values, parts, listing }: CardBox, now: Instant, nameOf: NameOf): Facts {
  const belief = valueAt(status, now);
  const current = valueAt(line, now) ?? -1;
  return [
    belief && `${belief.text}${belief.isFalse ? ', which is false' : ''}`,
    current in listing.lines ? `at line ${current + 1}` : undefined,
    ...values.map((track, index) =>
      valueAt(track, now) ? `line ${index + 1} has ${valueAt(track, now)?.text}` : undefined,
    ),
    ...parts.map((part) => describePart(part, now, nameOf)),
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

function panelFacts({ status, parts }: PanelBox, now: Instant, nameOf: NameOf): Facts {
  return [valueAt(status, now)?.text, ...parts.map((part) => describePart(part, now, nameOf))];
}

function describePart(part: StagePart, now: Instant, nameOf: NameOf): string | undefined {
  switch (part.is) {
    case 'value': {
      const [value, shelf] = [valueAt(part.value, now), valueAt(part.shelf ?? [], now)];
      const text = value?.note ? `${value.text}, ${value.note}` : value?.text;
      return shelf ? `the count is ${shelf.counted}, with ${shelf.real} on the shelf` : text;
    }
    case 'rivals':
      return rivalsWords(part, now);
    case 'votes':
      return votesWords(part, now);
    case 'clock':
      return clockReadings(part, now).join(', ');
    case 'entries': {
      const latest = part.entries.filter(({ from }) => hasHappened(from, now)).slice(-4);
      return latest.map(({ label, status }) => `${label} ${valueAt(status, now)?.text ?? ''}`.trim()).join(', ');
    }
    case 'bills':
      return `${counted(part.bills.filter((bill) => !bill.isDropped && hasHappened(bill, now)).length, 'bills')} for ${part.customers} customers`;
    case 'schedule':
      return timerWords(part, now)[0];
    case 'instance':
      return `${part.name}: ${valueAt(part.isStalled, now) ? 'stalled, ' : ''}${queueWords(part.queue, now)[0]}`;
    case 'outcomes':
      return undefined;
    case 'meters':
      return part.label;
    case 'slots':
    case 'threads':
      return [busyWords(part, now)[0], part.queue && queueWords(part.queue, now)[0]].filter(Boolean).join('; ');
    case 'tries':
      return tryWords(part, now)[0];
    case 'retries':
      return retriesWords(part, now)[0];
    case 'stopwatch':
      return `the call has taken ${formatDuration(elapsedMs(part, now))}, ${stopwatchWords(part, now)[0]}`;
    case 'cache':
      return describeCache(part, now);
    case 'breaker':
      return [
        `the switch is ${valueAt(part.state, now)?.position}`,
        breakerWords(part, now)[0],
        part.window && windowWords(part.window, now),
      ]
        .filter(Boolean)
        .join(', ');
    case 'parcels':
      return parcelsWords(part, now);
    case 'price':
      return undefined;
    case 'stock':
      return valueAt(part.value, now)?.text;
    case 'lookups':
      return valueAt(part.result, now)?.text;
    case 'patience': {
      const state = valueAt(part.state, now);
      if (typeof state !== 'number') return state === 'suspended' ? 'tries to reconnect' : undefined;
      return state > now.atMs ? `waits ${formatDuration(state - now.atMs)} more for an answer` : undefined;
    }
    case 'report': {
      const { writers = [], erased = [], refused, version } = valueAt(part.sheet, now) ?? {};
      const losses = erased.map((who) => `, and ${nameOf(who)}’s line was erased`).join('');
      const refusal = refused ? `, and ${nameOf(refused.by)}’s save of version ${refused.version} was refused` : '';
      return `${version === undefined ? '' : `version ${version}, `}${describeLines(writers, nameOf)}${losses}${refusal}`;
    }
    case 'draft': {
      const draft = valueAt(part.sheet, now);
      return draft
        ? `has ${draft.isOld ? 'an old' : 'a'} copy with ${describeLines(draft.writers, nameOf)}`
        : undefined;
    }
    case 'heartbeats':
      return `has sent ${counted(valueAt(part.beats, now) ?? 0, 'heartbeats')}`;
    case 'page':
      return describePage(part, now, nameOf);
    case 'countdown': {
      const [leftMs, holder] = [timeLeftMs(part, now), valueAt(part.holder ?? [], now)];
      const term = leftMs !== undefined && `${seconds(leftMs)} left ${part.label}`;
      return [holder && `held by ${nameOf(holder)}`, term].filter(Boolean).join(', ');
    }
    case 'rounds':
      return `${counted(part.rounds.filter(({ decided }) => hasHappened(decided, now)).length, 'rounds')} of consensus`;
    case 'gauge':
      return `${formatCount(valueAt(part.used, now) ?? 0)} of ${formatCount(part.limit)} ${part.label}`;
    case 'queue':
      return queueWords(part, now, part.label)[0];
    default:
      return `${formatCount(valueAt(part.count, now) ?? 0)} ${part.label}`;
  }
}

function describePage(
  { name, value, fence, refusal }: StagePart & { is: 'page' },
  now: Instant,
  nameOf: NameOf,
): string {
  const [page, refused] = [valueAt(value, now), valueAt(refusal, now)];
  const checks = [fence && `highest token ${valueAt(fence, now)}`, refused && `${nameOf(refused.by)} was refused`];
  return [name, page?.text, page?.note, ...checks].filter(Boolean).join(', ');
}

function describeLines(writers: readonly string[], nameOf: NameOf): string {
  const last = writers.at(-1);
  return last === undefined ? 'no lines' : `${counted(writers.length, 'lines')}, the last by ${nameOf(last)}`;
}
