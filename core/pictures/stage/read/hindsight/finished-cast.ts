/** The cast of a finished run, which is read from its trace and its timeline. */

import { shownToken } from '../../../../analysis/facts/fencing-numbers.ts';
import { hangOf } from '../../../../analysis/facts/sessions.ts';
import { recordsOfKind, stepsOf } from '../../../../analysis/facts/steps.ts';
import type { Instant } from '../../track.ts';
import { byName } from '../../../../text/names.ts';
import type { Feed, Stream } from '../../../../trace/feed.ts';
import { textOf } from '../../../../trace/fields.ts';
import { machineOf, participantOf } from '../../../../trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../../../trace/record.ts';
import { recordedChanges } from '../boxes/ensemble/tree.ts';
import type { Cast, Hindsight, TreeEvent } from '../cast.ts';
import { Channel, picked, trackOf } from '../open-tracks.ts';
import { boxFinder, type BoxRole, outputs, rolesOf } from '../roles.ts';
import type { Run } from '../run.ts';
import { provenChanges, provenEvents } from './proven.ts';
import { laneOf, placedSpans, storedWords } from './timeline.ts';

/** @returns as much of the cast as decides the boxes. They have the names and the order of the timeline's lanes. */
export function boxCastOf(run: Run): Cast {
  const { actors, figure, trace } = run;
  const ids = new Set([...Object.keys(actors).map(participantOf), ...Object.values(outputs)]);
  const servers = new Set(recordsOfKind(trace, 'ensemble').map(({ actor }) => actor));
  return {
    ...run,
    omits: run.scene?.omits,
    // A box has no room for a lane's remark: `Redis (a clock)` → `Redis`.
    boxes:
      run.scene?.boxes ??
      figure.lanes
        .filter(({ id }) => ids.has(id))
        .map(({ id, name, fullName }) => ({ id, name: fullName ?? name }))
        .map(({ id, name }) => ({ id, name: run.startsWithName(name) ? name : name.replace(/ \(.*\)$/, '') })),
    hidden: [...Object.keys(actors).filter((address) => isUnused(run, address)), ...(run.scene?.hides ?? [])],
    servers: Math.max(servers.size, trace.header.servers ?? 1),
  };
}

/** Every run with a lock has a resource, also if its holders write nothing. */
function isUnused({ trace, figure, actors, scene }: Run, id: string): boolean {
  if (actors[id]!.machine.id !== 'resource' || figure.lanes.some((lane) => lane.id === id)) return false;
  if (scene?.wires?.flat().includes(id)) return false;
  return !recordsOfKind(trace, 'send').some(({ to }) => participantOf(to) === id);
}

export function finishedCast(feed: Feed, run: Run): Cast {
  const { trace } = run;
  const cast = boxCastOf(run);
  const roles = rolesOf(cast);
  const elected = recordsOfKind(trace, 'ensemble').filter(({ change }) => change === 'leading');
  const clients = clientsOf(trace);
  return {
    ...cast,
    wires: [...(run.scene?.wires ?? []), ...usedWires(trace, roles)],
    leader: elected.every(({ actor }) => actor === elected[0]!.actor) ? elected[0]?.actor : undefined,
    clients,
    isStory: run.scene !== undefined,
    hanging: run.scene?.hanging ?? roles.map(({ id }) => id).filter((id) => hangOf(trace, id)),
    hindsight: hindsightOf(feed, run),
  };
}

function hindsightOf(feed: Feed, run: Run): Hindsight {
  const { trace } = run;
  const isRecording = trace.header.vantage === 'client';
  return {
    spansOf: (lane, addresses) => {
      if (!laneOf(run, lane)) return [];
      const steps = addresses.flatMap((address) => stepsOf(trace, address).filter(({ actor }) => actor === address));
      const spans = placedSpans(run, laneOf(run, lane), steps.sort(bySeq)).map(([atMs, seq, span]) => ({
        atMs,
        seq,
        span,
      }));
      return trackOf(feed, replayed(feed, spans), ({ span }) => span);
    },
    storedIn: (resource) => storedWords(run, resource),
    shownToken: (token) => shownToken(trace, token),
    znodeChanges: isRecording ? replayed(feed, provenChanges(trace)) : withWrittenData(recordedChanges(feed), trace),
    watchEvents: isRecording ? replayed(feed, provenEvents(trace)) : undefined,
  };
}

const bySeq = (a: Instant, b: Instant): number => a.seq - b.seq;

/** @returns each item when the feed reaches its record. */
function replayed<Item extends Instant>(feed: Feed, items: readonly Item[]): Stream<Item> {
  const due = new Channel<Item>();
  let next = 0;
  feed.all.forEach(({ seq }) => {
    while (next < items.length && items[next]!.seq <= seq) due.send(items[next++]!);
  });
  return due;
}

/** Before version 1.2, a record has no data, but its writer knows what it wrote. */
function withWrittenData(changes: Stream<TreeEvent>, trace: Trace): Stream<TreeEvent> {
  const effects = stepsOf(trace, 'writer').flatMap((step) => step.effects);
  const written = new Map(effects.map((effect) => [effect['zxid'], textOf(effect, 'value')]));
  return picked(changes, (change) => ({ ...change, data: change.data ?? written.get(change.zxid) }));
}

/** @returns the actors that exchange messages, or call each other without the network. */
function usedWires({ records }: Trace, roles: readonly BoxRole[]): [string, string][] {
  const boxOf = boxFinder(roles);
  const wires: [string, string][] = [];
  const seen = new Map<string, Set<string>>();
  for (const record of records) {
    const [from, to] = addressesOf(record, records);
    if (from === undefined || to === undefined || seen.get(from)?.has(to)) continue;
    seen.set(from, (seen.get(from) ?? new Set<string>()).add(to));
    // A store may send to a card on another card's behalf, before that card has asked for anything.
    const isAnswer = record.kind === 'send' && boxOf(from)?.kind === 'panel' && boxOf(to)?.tier === 'client';
    wires.push(isAnswer ? [to, from] : [from, to]);
  }
  return wires;
}

function addressesOf(record: TraceRecord, records: readonly TraceRecord[]): [from?: string, to?: string] {
  if (record.kind === 'send') return [record.actor, record.to];
  const cause = record.kind === 'step' && record.cause !== null ? records[record.cause] : undefined;
  return cause?.kind === 'step' ? [cause.actor, record.actor] : [];
}

/** @returns by server, the clients that talk only to it. */
function clientsOf(trace: Trace): Map<string, string[]> {
  const servers = new Map<string, Set<string>>();
  for (const record of recordsOfKind(trace, 'send')) {
    if (machineOf(record.actor) !== 'session') continue;
    const who = participantOf(record.actor);
    servers.set(who, (servers.get(who) ?? new Set<string>()).add(record.to));
  }
  const clients = new Map<string, string[]>();
  for (const [who, [server = '', another]] of servers)
    if (another === undefined) clients.set(server, [...(clients.get(server) ?? []), who].sort(byName));
  return clients;
}
