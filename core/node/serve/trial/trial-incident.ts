import { tellFalseBelief } from '../../../analysis/check/gate-story.ts';
import { worstOf } from '../../../analysis/facts/gate/account.ts';
import { type Incident, incidentsIn, type LockLoss } from '../../../incidents/incident.ts';
import type { Aftermath } from '../../../incidents/aftermath.ts';
import { capitalizeName, type NameOf } from '../../../incidents/names.ts';
import { incidentHeadline } from '../../../incidents/headline.ts';
import { falseBeliefAfter, incidentAccount } from '../../../incidents/gate-evidence.ts';
import { drawIncident, laneHeight, type IncidentDrawing } from '../../../incidents/drawing.ts';
import type { NamedIncident } from '../../../incidents/explain.ts';
import { incidentSvg } from '../../../incidents/picture.ts';
import type { ServerHistory } from '../../../incidents/read-history.ts';
import { emptyLane, type Timeline, type Lane, type Span } from '../../../pictures/timeline/timeline.ts';
import type { Cluster } from '../serve.ts';
import type { Violation } from './claim.ts';
import { fitsPattern } from './path-pattern.ts';
import { trialStory, type TrialStory } from './trial-story.ts';
import { cutOffNote, notesOn, trialOutcome } from './trial-verdict.ts';
import type { Trial } from './trial.ts';

interface TrialIncident {
  named: NamedIncident;
  history: ServerHistory;
}

/** @returns an SVG with the headline in it; undefined if no lock was used. */
export function trialSvg(trial: Trial<Cluster>): string | undefined {
  const found = trialIncident(trial);
  if (!found) return undefined;
  const { figure, title, height } = drawTrial(trial, found);
  return incidentSvg(figure, { title, lead: found.named.headline.text, height });
}

/** Draws the lock, with the faults above it and the first write without it below. */
export function drawTrial(trial: Trial<Cluster>, { named, history }: TrialIncident): IncidentDrawing {
  const story = trialStory(trial);
  const [harm] = story.harmful;
  const fault = story.events.findLast(({ type, atMs }) => type === 'fault' && atMs <= (harm?.atMs ?? Infinity));
  const instants = [fault, story.overwritten, harm].flatMap((event) => event?.atMs ?? []);
  const drawing = drawIncident(named, history, instants);
  const { figure, height } = drawing;
  const lanes = [...faultLanes(story, figure), ...figure.lanes, ...dataLanes(story, figure, named.nameOf)];
  const added = laneHeight * (lanes.length - figure.lanes.length);
  // A mark's label goes to its right.
  const endMs = Math.max(figure.endMs, ...instants.map((atMs) => 1.5 * (atMs - figure.startedAtMs!)));
  return { ...drawing, figure: { ...figure, lanes, endMs }, height: height + added };
}

const mostFaults = 3;

function faultLanes({ events }: TrialStory, { startedAtMs = 0, endMs }: Timeline): Lane[] {
  const faults = events.flatMap((event) => ('fault' in event ? { ...event, atMs: event.atMs - startedAtMs } : []));
  const begun = faults.filter(({ type, atMs }) => type === 'fault' && atMs >= 0 && atMs <= endMs);
  return begun.slice(-mostFaults).map(({ id, fault, atMs, lasts }) => {
    const end = faults.find((other) => other.id === id && other.type === 'healed');
    const toMs = Math.min(end?.atMs ?? Infinity, endMs);
    return {
      ...emptyLane,
      id: `fault-${id}`,
      name: 'Fault',
      spans: lasts ? [{ fromMs: atMs, toMs, look: 'hatched', tone: 'waits', says: '' }] : [],
      marks: lasts ? [] : [{ atMs, look: 'cross', tone: 'waits' }],
      notes: [{ atMs, text: fault.split(': ').at(-1)! }],
    };
  });
}

/** Shows the first write without the lock, and the one that it replaced. */
function dataLanes(
  { harmful: [harm], overwritten, isBesideReader }: TrialStory,
  { startedAtMs = 0 }: Timeline,
  nameOf: NameOf,
): Lane[] {
  if (!harm) return [];
  const atMs = harm.atMs - startedAtMs;
  const lost = overwritten && `${nameOf(overwritten.session)}’s write`;
  const spans: Span[] = lost
    ? [{ fromMs: overwritten.atMs - startedAtMs, toMs: atMs, look: 'ground', tone: 'holds', label: lost, says: lost }]
    : [];
  const text = lost ? 'overwritten' : `written ${isBesideReader ? 'while a reader held' : 'without'} the lock`;
  return [
    {
      ...emptyLane,
      id: 'data',
      name: 'Data',
      spans,
      marks: [{ atMs, look: 'dot', tone: 'harm' }],
      notes: [{ atMs, text }],
    },
  ];
}

/** @returns the lock that a claim is about, or else the one with the worst incident; undefined if there was none. */
export function trialIncident(trial: Trial<Cluster>): TrialIncident | undefined {
  const { observer, claims, plan, nowMs } = trial;
  // A client whose session a fault ended was not silent before, so there is no countdown to draw.
  const queues = observer.queues().map((queue) => ({
    ...queue,
    ephemerals: queue.ephemerals.map((ephemeral) =>
      plan.hasExpired(ephemeral.session) ? { ...ephemeral, timeoutMs: undefined } : ephemeral,
    ),
  }));
  const all = claims.flatMap(({ violations }) => violations);
  const violation = all.find(({ event }) => !event);
  const checked = all[0] ?? claims[0];
  const found = incidentsIn(queues).find(({ path }) => checked === undefined || fitsPattern(path, checked.lock));
  if (!found) return undefined;
  const { nameOf } = observer;
  const late = found.losses.flatMap((loss) => {
    const aftermath = lateWorkAfter(loss, found, trial);
    return aftermath ? { ...loss, aftermath } : [];
  });
  const account = incidentAccount(found, late, nameOf);
  const worst = worstOf(account.falseBeliefs);
  const { aftermath, ...loss } = late.find(({ lost }) => falseBeliefAfter(account, lost) === worst) ?? {};
  const incident = aftermath ? { ...found, successor: undefined, ...loss } : found;
  const isForced = incident.lost !== undefined && plan.hasExpired(incident.lost.ephemeral.session);
  const headline = incidentHeadline(incident, { nameOf, aftermath, account, isForced });
  if (violation && !aftermath?.writes)
    headline.text = `${capitalizeName(nameOf(violation.session))} wrote ${violation.path} ${whatWasWrong(violation)}. ${headline.text}`;
  const call = all[0]?.event;
  if (call)
    headline.text = `The service got ${call.method} ${call.path} from a client ${whatWasWrong(all[0]!)}. ${headline.text}`;
  const cutOff = incident.lost && cutOffNote(incident.lost.ephemeral.session, trial);
  if (cutOff) headline.text += ` ${cutOff}.`;
  if (all.length === 0) for (const doubt of doubtsAbout(trial)) headline.text += ` ${doubt}`;
  const notes = plan.all.flatMap(({ fault, atMs }) =>
    atMs === undefined ? [] : [`Fault at ${new Date(atMs).toISOString().slice(11, 23)}: ${fault}`],
  );
  const history = { queues, fromMs: 0, toMs: nowMs(), transactions: 0, gaps: [], notes };
  return { named: { incident, nameOf, headline, aftermath, account }, history };
}

function whatWasWrong({ kind, readers }: Violation): string {
  if (kind === 'under-read-lock') return 'with only a read lock';
  return readers ? 'while a reader held the lock' : 'without the lock';
}

/** A picture without harm would otherwise pass for proof that the checks hold. */
function doubtsAbout(trial: Trial<Cluster>): string[] {
  const { claims } = trialOutcome(trial);
  return [...claims.flatMap(({ why }) => why ?? []), ...notesOn(claims)];
}

/** A client that writes or sends a request after its loss, and before its next turn, still believes that it holds the lock. */
function lateWorkAfter(
  { lost }: LockLoss,
  { path, holdings, losses }: Incident,
  { observer, claims }: Trial<Cluster>,
): Aftermath | undefined {
  const { session } = lost.ephemeral;
  // The same client, though on a new session.
  const name = observer.nameOf(session);
  const againMs = holdings.find(
    (next) => next.fromMs >= lost.toMs && observer.nameOf(next.ephemeral.session) === name,
  )?.fromMs;
  // After a further loss, its work tells nothing about this one.
  const lostAgainMs = losses.flatMap(({ lost: next }) =>
    next.toMs > lost.toMs && observer.nameOf(next.ephemeral.session) === name ? next.toMs : [],
  );
  const untilMs = Math.min(againMs ?? Infinity, ...lostAgainMs);
  const late = claims
    .flatMap(({ violations }) => violations)
    .filter(({ lock, readers, event }) => lock === path && !readers && (!event || event.session !== undefined))
    .filter((own) => own.atMs >= lost.toMs && own.atMs <= untilMs && observer.nameOf(own.session) === name)
    .sort((a, b) => a.atMs - b.atMs);
  if (late.length === 0) return undefined;
  const writes = late.flatMap(({ event, atMs }) => (event ? [] : atMs));
  return {
    name,
    session,
    ...(writes.length > 0 && { writes }),
    believesUntilMs: late.at(-1)!.atMs,
    isOpenEnded: true,
    clock: 'leader',
  };
}

/** @returns who went on without the lock, for how long, and who held it meanwhile; undefined if nobody did. */
export function falseBeliefIn(trial: Trial<Cluster>): string | undefined {
  const { account, incident } = trialIncident(trial)?.named ?? {};
  const belief = falseBeliefAfter(account, incident?.lost);
  return belief && capitalizeName(tellFalseBelief(account!, belief));
}
