/** The stage of a recording: ZooKeeper and the service above, and a card for each process. */
import { stranger } from '../../analysis/check/gate-story.ts';
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import type { ZnodePeriod } from '../../analysis/facts/recording/lock.ts';
import { finishOf, startOf } from '../../analysis/facts/recording/periods.ts';
import { groupBy } from '../../collections/group-by.ts';
import type { CardBox, PanelBox, Stage, StageBox, StageLock, StageSession, StageWire } from '../stage/stage.ts';
import type { StageZnode, ZnodeStatus, ZooKeeperBox } from '../stage/stage.ts';
import { setValue, type Track, valueAt } from '../stage/track.ts';
import { cardsOf } from './cards.ts';
import type { Narrative } from './narrative.ts';
import { recordedMachinesOf } from './recorded-machines.ts';
import { recordingSteps } from './recording-steps.ts';
import { letGoOf, runsMachine, usesLock } from './standing.ts';
import { activeOf, computed } from './tracks.ts';
import { type BoxLookup, contenderName, partyIds } from './wording.ts';

export function recordingStage(narrative: Narrative): Stage {
  const { facts } = narrative;
  const cards = cardsOf(narrative);
  const boxIds = new Map(cards.flatMap(({ id, members }) => members.map((name): [string, string] => [name, id])));
  const wires = cards.flatMap((card) => wiresOf(narrative, card));
  const isWired = (id: string): boolean => wires.some(({ between }) => between[1] === id);
  const knowsServer = facts.isObserved && facts.lock !== undefined;
  const isDrawn = (who: string): boolean => isWired(who) || (who === partyIds.zookeeper && knowsServer);
  const boxOf: BoxLookup = (who) => boxIds.get(who) ?? (isDrawn(who) ? who : (cards[0]?.id ?? who));
  const boxes: StageBox[] = [
    ...(knowsServer ? [zookeeperBox(facts, boxOf)] : isWired(partyIds.zookeeper) ? [unobservedBox(facts)] : []),
    ...(isWired(partyIds.service) ? [serviceBox(facts)] : []),
    ...cards,
    ...(cards.length === 0 && !knowsServer ? [emptyBox(facts)] : []),
  ];
  return {
    boxes,
    wires,
    steps: recordingSteps(narrative, boxOf),
    machines: recordedMachinesOf(facts, boxOf),
    ...(knowsServer && facts.lock!.permits === 1 && { lock: lockOf(facts, cards, boxOf) }),
    keepsNames: true,
    isRecorded: true,
  };
}

function wiresOf({ facts, standings }: Narrative, { id, members }: CardBox): StageWire[] {
  const own = facts.processes.filter(({ name }) => members.includes(name));
  const tracks = own.map((process) => standings.get(process)!);
  const wireTo = (party: string, downStates: readonly string[]): StageWire => ({
    between: [id, party],
    state: computed(facts.start, tracks, (now) => {
      const all = tracks.map((track) => valueAt(track, now)!);
      const isDown = all.every(
        ({ condition, session = '' }) =>
          condition === 'killed' || condition === 'exited' || downStates.includes(session),
      );
      return isDown ? 'down' : 'up';
    }),
  });
  const usesZooKeeper = own.some((process) => usesLock(process) || runsMachine(process, 'session'));
  const makesCalls = own.some(({ calls, breakers }) => calls.length + breakers.length > 0);
  return [
    ...(usesZooKeeper
      ? [wireTo(partyIds.zookeeper, ['connecting', 'suspended', 'expired', 'closed', 'authFailed'])]
      : []),
    ...(makesCalls ? [wireTo(partyIds.service, [])] : []),
  ];
}

const inServiceTier = { tier: 'service', members: [], condition: [] } satisfies Partial<StageBox>;

function unobservedBox({ start, isObserved }: RecordingFacts): PanelBox {
  const status = { text: isObserved ? 'no lock is in use' : 'not observed', tone: 'done' } as const;
  return {
    ...inServiceTier,
    id: partyIds.zookeeper,
    name: 'ZooKeeper',
    kind: 'panel',
    status: [[start.atMs, start.seq, status]],
    parts: [],
  };
}

function emptyBox({ start }: RecordingFacts): PanelBox {
  const status = { text: 'nothing is recorded', tone: 'done' } as const;
  return {
    ...inServiceTier,
    id: partyIds.others,
    name: 'Your programs',
    kind: 'panel',
    status: [[start.atMs, start.seq, status]],
    parts: [],
  };
}

const mostOutcomes = 12;

/** Only the callers are recorded, so the service shows nothing but the outcomes that they got. */
function serviceBox({ processes }: RecordingFacts): PanelBox {
  const ended = processes
    .flatMap(({ tries }) =>
      tries.filter(
        ({ outcome, isAfterCalls }) =>
          !isAfterCalls && (outcome === 'ok' || outcome === 'failed' || outcome === 'timedOut'),
      ),
    )
    .sort((a, b) => a.toSeq - b.toSeq);
  const latest: Track<string> = [];
  let signs = '';
  for (const made of ended) {
    signs = (signs + (made.outcome === 'ok' ? '+' : '-')).slice(-mostOutcomes);
    setValue(latest, finishOf(made), signs);
  }
  return {
    ...inServiceTier,
    id: partyIds.service,
    name: 'Service',
    kind: 'panel',
    status: [],
    parts: [{ is: 'outcomes', latest }],
  };
}

function zookeeperBox(facts: RecordingFacts, boxOf: BoxLookup): ZooKeeperBox {
  const turns = groupBy(facts.holdings, ({ path }) => path);
  const gaps = facts.serverGaps.map((gap): StageZnode => {
    const status = { text: 'a gap', tone: 'doubtful' } as const;
    const to = gap.toSeq < Infinity && { to: finishOf(gap), isTorn: true };
    return { path: '', name: 'unknown', from: startOf(gap), ...to, status: [[gap.fromMs, gap.fromSeq, status]] };
  });
  return {
    ...inServiceTier,
    id: partyIds.zookeeper,
    name: 'ZooKeeper',
    kind: 'zookeeper',
    parent: facts.lock!.path,
    znodes: [...facts.znodes.map((znode) => znodeOf(facts, znode, turns.get(znode.path) ?? [], boxOf)), ...gaps].sort(
      (a, b) => a.from.seq - b.from.seq,
    ),
    sessions: expiredSessionsOf(facts, boxOf),
    watches: [],
    servers: [],
  };
}

function znodeOf(
  facts: RecordingFacts,
  znode: ZnodePeriod,
  turns: readonly ZnodePeriod[],
  boxOf: BoxLookup,
): StageZnode {
  const { who, path, fromSeq, toSeq, isTornTo } = znode;
  const held = activeOf(turns);
  const absences = facts.processes.find(({ name }) => name === who)?.absences ?? [];
  const death = absences.find((absence) => absence.fromSeq > fromSeq && absence.fromSeq < toSeq);
  const whose = `${who ?? stranger}’s`;
  const status = computed(startOf(znode), [held, activeOf(death ? [death] : [])], (now): ZnodeStatus => {
    if (death && death.fromSeq <= now.seq)
      return { text: `${whose}, left behind`, short: 'left behind', tone: 'waits', isLeftBehind: true };
    return valueAt(held, now)?.length
      ? { text: `${whose}, and holds`, short: whose, tone: 'holds' }
      : { text: whose, tone: 'waits' };
  });
  return {
    path,
    name: contenderName(path),
    ...(who !== undefined && { owner: boxOf(who) }),
    from: startOf(znode),
    ...(toSeq < Infinity && { to: finishOf(znode) }),
    ...(isTornTo && { isTorn: true }),
    status,
  };
}

/** An observer can't see a session's countdown, so a session is drawn only from its expiry until its owner joins the line again. */
function expiredSessionsOf({ expiries, znodes }: RecordingFacts, boxOf: BoxLookup): StageSession[] {
  return expiries.flatMap(({ who, atMs, seq }): StageSession[] => {
    if (who === undefined || boxOf(who) !== who) return [];
    const next = znodes.find((znode) => znode.who === who && znode.fromSeq > seq);
    const bare = { owner: who, expiresMs: [], isLow: [] };
    const expired = { ...bare, from: { atMs, seq }, to: { atMs, seq }, isExpired: true };
    return next ? [expired, { ...bare, from: startOf(next), to: startOf(next) }] : [expired];
  });
}

function lockOf(facts: RecordingFacts, cards: readonly CardBox[], boxOf: BoxLookup): StageLock {
  const { holdings, start, lock, processes } = facts;
  // A process may wait behind a znode that it has released, and then it doesn't have the lock in hand.
  const turns = activeOf(
    holdings.map((turn) => {
      const end = letGoOf(facts, turn);
      return end ? { ...turn, toMs: end.atMs, toSeq: end.seq } : turn;
    }),
  );
  const holder = computed(start, [turns], (now) => {
    const who = valueAt(turns, now)?.[0]?.who;
    return who === undefined ? null : boxOf(who);
  });
  const contenders = cards.filter(({ id }) => processes.some((own) => usesLock(own) && boxOf(own.name) === id));
  return { holder, contenders: contenders.map(({ id }) => id), ...(lock!.kind === 'election' && { isLead: true }) };
}
