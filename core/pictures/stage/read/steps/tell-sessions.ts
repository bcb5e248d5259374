/** Sessions: their expiry, the heartbeat before it, and what their clients notice. */
import { strandedOn } from '../../../../analysis/facts/cut-off-servers.ts';
import type { Transfer } from '../../../../analysis/facts/messages.ts';
import { expiriesOf, hangOf, heartbeatWhileHung, sessionsOf } from '../../../../analysis/facts/sessions.ts';
import { formatRoughDuration } from '../../../../text/duration.ts';
import { formatFirst, formatList } from '../../../../text/sentence.ts';
import { operationOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { RecordOf } from '../../../../trace/record.ts';
import type { StageCast } from './cast.ts';
import type { Episode, Episodes } from './episodes.ts';
import { effectIn, exchange, type Teller, type Telling, telling, untold, withReaction } from './telling.ts';

type SessionRecord = RecordOf<'session'>;

/** @returns a sentence about the watches that an episode fires, with a space before it; or nothing. */
export function firedWatches({ name, run, boxOf }: StageCast, episode: Episode): string {
  const watchers = [...new Set(notificationsIn(episode).flatMap(({ to }) => (boxOf(to) ? [name(to)] : [])))];
  if (watchers.length === 0) return '';
  if (watchers.length > 3) return ` ${watchers.length} watches fire.`;
  const owners = formatList(watchers.map((watcher) => (watcher.endsWith('s') ? `${watcher}’` : `${watcher}’s`)));
  return ` ${run.capitalize(owners)} ${watchers.length === 1 ? 'watch fires' : 'watches fire'}.`;
}

export function notificationsIn({ sent }: Episode): Transfer[] {
  return sent.filter(({ body }) => body.type === 'notification');
}

/** Tells each expiry, and one heartbeat before it. */
export function expiryTeller(cast: StageCast, episodes: Episodes): Teller {
  const tellings = new Map<Episode, Telling>();
  const expiries = cast.addressesOf('session').length > 0 ? expiriesOf(cast.run.trace) : [];
  if (expiries.length === 0) return () => undefined;
  const history = cast.run.trace.records.filter((record) => record.kind === 'session' || record.kind === 'watch');
  const pings = episodes.transfers.filter(({ body }) => body.type === 'request' && operationOf(body) === 'ping');
  const { owners } = sessionsOf(cast.run.trace);
  const seen = new Set<string>();
  for (const { who, record } of expiries) {
    // Every server of an ensemble records it.
    if (seen.has(record.session) || !cast.boxOf(who)) continue;
    seen.add(record.session);
    const before = history.filter(({ seq, session }) => seq < record.seq && owners.get(session) === who);
    const own = before.filter(({ session }) => session === record.session);
    const isOld = before.some(({ change, seq }) => change === 'opened' && seq > (own.at(-1)?.seq ?? Infinity));
    const session = `${cast.name(who)}’s ${isOld ? 'old ' : ''}session`;
    const episode = episodes.bySeq[record.seq]!;
    tellings.set(episode, tellExpiry(cast, episode, { who, session, record }, own));
    const heard = own.findLast((earlier) => earlier.kind === 'session' && earlier.expiresMs !== undefined);
    if (!heard || episode.first.kind === 'fault' || cast.boxOf(who)?.kind === 'crowd') continue;
    const beat = heartbeatBefore(cast, pings, { who, session, record }, heard.atMs);
    const beatEpisode = beat && episodes.bySeq[beat.seq]!;
    if (beatEpisode && !tellings.has(beatEpisode)) tellings.set(beatEpisode, beat.told);
  }
  return (episode) => tellings.get(episode);
}

/** Tells one heartbeat of each card whose work hangs for longer than its session timeout. */
export function hangTeller({ run: { trace }, boxes, name }: StageCast, episodes: Episodes): Teller {
  const tellings = new Map<Episode | undefined, Telling>();
  for (const { id, kind } of boxes) {
    const heard = kind === 'card' ? heartbeatWhileHung(trace, id) : undefined;
    const episode = heard && episodes.bySeq[heard.seq];
    if (!episode?.received) continue;
    const hung = formatRoughDuration(heard!.atMs - hangOf(trace, id)!.atMs);
    const text = `${name(id)}’s work has hung for ${hung}, but heartbeats still renew the session.`;
    tellings.set(episode, telling(id, text, 'renews its session', { rank: 'change', transfers: [episode.received] }));
  }
  return (episode) => tellings.get(episode);
}

interface Expiry {
  who: string;
  /** `Ana’s session`. */
  session: string;
  record: SessionRecord;
}

/** @param own the session's earlier records. */
function tellExpiry(
  cast: StageCast,
  episode: Episode,
  { who, session, record }: Expiry,
  own: readonly (SessionRecord | RecordOf<'watch'>)[],
): Telling {
  const znodes = episode.changes.flatMap((change) =>
    change.kind === 'znode' && change.owner === record.session ? [cast.znodeName(change.path)] : [],
  );
  const watches = new Map(own.flatMap((earlier) => (earlier.kind === 'watch' ? [[earlier.path, earlier.change]] : [])));
  const watched = [...watches].flatMap(([path, change]) => (change === 'set' ? [cast.znodeName(path)] : []));
  const gone = znodes.length > 0 ? znodes : watched.slice(0, 1).map((name) => `the watch on ${name}`);
  const what = episode.first.kind === 'fault' ? `ZooKeeper is made to end ${session}` : `${session} expires`;
  const loss = gone.length === 0 ? '' : `, and ${formatFirst(gone, 1)} ${gone.length === 1 ? 'goes' : 'go'} with it`;
  return telling(who, `${what}${loss}.${firedWatches(cast, episode)}`, 'loses its session', {
    rank: 'always',
    focus: record.actor,
    transfers: notificationsIn(episode),
  });
}

/** The first of its own that doesn't get through, or else another client's, halfway to the expiry. */
function heartbeatBefore(cast: StageCast, pings: readonly Transfer[], expiry: Expiry, heardMs: number) {
  const { who, session, record } = expiry;
  const meanwhile = pings.filter(({ sent }) => sent.atMs > heardMs && sent.atMs < record.atMs);
  const arrives = ({ ended }: Transfer) => ended?.kind === 'arrive' && ended.seq < record.seq;
  const more = { rank: 'change', focus: record.actor } as const;
  const cut = strandedOn(cast.run.trace, who, heardMs, record.atMs);
  const unreported =
    cut &&
    meanwhile.find((ping) => participantOf(ping.from) === who && arrives(ping) && ping.ended!.seq > cut.begins.seq);
  if (unreported) {
    const text = `${cast.run.whoIs(cut.server)} gets ${cast.name(who)}’s heartbeat, but can’t tell the other servers.`;
    return {
      seq: unreported.ended!.seq,
      told: telling(who, text, 'misses a heartbeat', { ...more, transfers: [unreported] }),
    };
  }
  const stuck = meanwhile.find((ping) => participantOf(ping.from) === who && !arrives(ping));
  if (stuck) {
    const text = `${cast.name(who)}’s heartbeat doesn’t get through, so the session isn’t renewed.`;
    return { seq: stuck.sent.seq, told: telling(who, text, 'misses a heartbeat', { ...more, transfers: [stuck] }) };
  }
  const distance = ({ sent }: Transfer) => Math.abs(sent.atMs - (heardMs + record.atMs) / 2);
  const [other] = meanwhile
    .filter((ping) => participantOf(ping.from) !== who && arrives(ping) && ping.answer && cast.boxOf(ping.from))
    .sort((a, b) => distance(a) - distance(b));
  if (!other) return undefined;
  const text = `ZooKeeper gets a heartbeat from ${cast.name(other.from)}, but none for ${session}.`;
  return { seq: other.ended!.seq, told: telling(who, text, 'misses a heartbeat', { ...more, transfers: [other] }) };
}

/** A first connection that takes less than this is part of the set-up. So is a session that lives no longer. */
const briefMs = 1000;

/** Tells what a client notices of its session. */
export function sessionTeller(cast: StageCast, { transfers }: Episodes): Teller {
  const sessionIds = new Map<string, string | undefined>();
  const closings = transfers.filter(({ body }) => body.type === 'request' && operationOf(body) === 'closeSession');
  return (episode) => {
    const step = episode.steps.find(
      ({ actor, from, to, effects }) =>
        from !== to && cast.machineAt(actor) === 'session' && effects.some(({ type }) => news.has(type)),
    );
    if (!step) return undefined;
    const { actor, effects, event, atMs } = step;
    const effect = effects.findLast(({ type }) => news.has(type))!;
    const say = (does: string, rank: Telling['rank'] = 'change') => {
      const shown = episode.received ? exchange(episode.received) : [];
      const told = telling(actor, `${cast.name(actor)} ${does}`, does, {
        rank,
        transfers: shown,
        lineAt: episode.last,
      });
      return withReaction(cast, episode, told);
    };
    if (effect.type === 'expired')
      return say(
        effect['by'] === 'clock' ? 'assumes that the session has expired' : 'learns that the session has expired',
      );
    if (effect.type === 'suspended')
      return say(
        event.type === 'disconnected'
          ? 'is marked as disconnected by the client library'
          : 'hasn’t heard from ZooKeeper for too long, and drops the connection',
      );
    const [isFirst, before, now] = [!sessionIds.has(actor), sessionIds.get(actor), textOf(effect, 'sessionId')];
    sessionIds.set(actor, now);
    if (before === now) return say('reconnects with the same session');
    if (!isFirst) {
      const isBrief = closings.some(
        ({ from, sent }) => from === actor && sent.atMs >= atMs && sent.atMs < atMs + briefMs,
      );
      return say('opens a new session', isBrief && !effectIn(episode, 'held') ? 'silent' : 'change');
    }
    return atMs > briefMs || hasOnlySessions(cast) ? say('opens a session with ZooKeeper', 'plain') : untold;
  };
}

const news = new Set(['connected', 'suspended', 'expired']);

function hasOnlySessions({ run, machineAt }: StageCast): boolean {
  return Object.keys(run.actors).every((address) => machineAt(address) === 'session');
}
