import { foundInTheEnd, registeredInVain } from '../../core/analysis/check/found-in-the-end.ts';
import { reached, didNotHappen, type Finding } from '../../core/analysis/check/verdict.ts';
import { entered, isComplete, stepsOf, effectsIn, endMsOf, stepsWith } from '../../core/analysis/facts/steps.ts';
import { network } from '../../core/pictures/timeline/lanes/session.ts';
import type { RegistrarInput } from '../../core/machines/registry/registrar.ts';
import { clientPresets } from '../../core/machines/session/behaviour.ts';
import { cutOff } from '../../core/simulator/scenario/faults.ts';
import { lookup, registered } from '../../core/simulator/cast/registries.ts';
import { choice, ms, seconds, sessionTimeoutKnob } from '../kit/knobs.ts';
import { enters, withKnobs } from '../kit/story/events.ts';
import { lesson } from '../kit/lesson.ts';
import { registryScene } from '../kit/registry-scene.ts';
import { code } from './code/index.ts';
import {
  connectedInVain,
  cutDecided,
  kazooClient,
  neverFooled,
  path,
  silentServer,
  unansweredRequests,
} from './kazoo.ts';
import { ana, anasSession, anaUnderStage, listing } from './lanes.ts';
import { readLog } from './read-log.ts';
import type { Trace, TraceRecord } from '../../core/trace/record.ts';
import { expiredSessions, lostConnections, mayHideExpiry, stillListed } from '../kit/outcome/sessions.ts';
import { aside } from '../kit/outcome/note.ts';
import { anaIsReachable } from '../kit/outcome/work.ts';

const { zooKeeper38, zooKeeper393 } = clientPresets;
const reopening = { ...zooKeeper38, afterExpiry: 'opensAnother' } as const;

interface Help {
  strategy?: RegistrarInput['strategy'];
  behaviour?: typeof zooKeeper38;
  /** The session timeout that she requests. Overrides the knob. */
  asksMs?: number;
}

/** Ana's service on the Java client, and a client that looks it up. */
const listed =
  ({ strategy = 'once', behaviour = zooKeeper38, asksMs }: Help = {}) =>
  ({ sessionTimeoutMs }: { sessionTimeoutMs: number }, { servers }: { servers: number }) => ({
    ...registered('ana', { path, strategy }, { timeoutMs: asksMs ?? sessionTimeoutMs, servers, behaviour }),
    ...lookup('a-client', path, servers),
  });

const raisedLimit = { cast: listed({ asksMs: 900_000 }), ensemble: { timeoutsMs: [4000, 900_000] } } as const;

export default lesson({
  id: 'session',
  title: 'A silent server',
  topic: 'Session expiry',
  question: 'Your server goes silent. Is your session gone?',
  path: 'Locks and sessions',
  minutes: 10,
  code,
  scene: { ...registryScene, client: 'countdown' },
  knobs: {
    sessionTimeoutMs: sessionTimeoutKnob,
    trouble: choice('Ana', ['is cut off', 'freezes']),
    silentFromMs: ms('It begins at', 4000, { min: 1000, max: 10_000, step: 500 }),
    silenceMs: ms('The silence lasts', 18_000, { min: 0, max: 60_000, step: 1000 }),
  },
  cast: listed(),
  faults: ({ trouble, silentFromMs, silenceMs }, { servers }) => {
    const [fromMs, toMs] = [silentFromMs, silentFromMs + silenceMs];
    if (silenceMs === 0) return [];
    return trouble === 0 ? cutOff('ana', servers, fromMs, toMs) : [{ type: 'pause', process: 'ana', fromMs, toMs }];
  },
  events: {
    'session-ends': (record) => entered(record, 'lookup', 'missing') && record.atMs > 1000,
    'found-again': (record) => entered(record, 'lookup', 'found') && record.atMs > 1000,
    'heartbeat-is-sent': withKnobs(
      (record, { silentFromMs }) =>
        record.kind === 'send' && record.actor === 'ana/session' && record.atMs > silentFromMs!,
    ),
    registers: enters('ana/registrar', 'registered'),
    'ana-reconnects': withKnobs(
      (record, { silentFromMs }) => enters('ana/session', 'connected')(record) && record.atMs > silentFromMs!,
    ),
    'cut-decided': { find: cutDecided },
  },
  timedFaults: {
    cut: {
      label: 'Her wire is cut',
      apply: ({ fromMs, forMs }) => ({ knobs: { silentFromMs: fromMs, silenceMs: forMs } }),
    },
  },
  conditions: {
    'is-frozen': ({ header }) => header.knobs['trouble'] === 1,
    'long-cut': ({ header }) => header.knobs['silenceMs']! > 30_000,
  },
  numbers: { unanswered: unansweredRequests },
  endMs: 75_000,
  readLog,
  axisMs: 30_000,
  lanes: [listing, anasSession, network('ana'), ana],
  storyLanes: [anaUnderStage, listing],
  remedies: {
    'new-session': {
      title: 'Let the library open a new session',
      summary: 'None with kazoo and Curator, which do it by themselves.',
      cast: listed({ behaviour: reopening }),
    },
    corrected: {
      title: 'Register again in a new session',
      summary: 'You have to write it. She’s off the list until she’s back.',
      cast: listed({ strategy: 'ownEntry', behaviour: reopening }),
    },
    'long-session': {
      title: 'A longer timeout: 40 s',
      summary: 'When she dies, she stays on the list for 40 s.',
      knobs: { sessionTimeoutMs: 40_000 },
    },
    'quarter-hour': {
      title: 'A much longer timeout: 15 min',
      summary: 'A dead Ana stays listed for the 40 s that ZooKeeper grants.',
      cast: listed({ asksMs: 900_000 }),
    },
  },
  variants: {
    frozen: {
      title: 'Ana froze',
      summary: 'The network is fine, but Ana’s process stands still for 8 s.',
      knobs: { trouble: 1, silenceMs: 8000 },
    },
    'gives-up': {
      title: 'The Java client since 3.9.3',
      summary: 'It logs “Client connection timed out”, and says Expired by its own clock after 4/3 of the timeout.',
      cast: listed({ behaviour: zooKeeper393 }),
    },
    'raised-limit': {
      title: 'A 15 min session, granted',
      summary: 'With maxSessionTimeout raised on the server, her session outlasts the outage.',
      ...raisedLimit,
    },
    'dead-and-listed': {
      title: 'A 15 min session, and a crash',
      summary: 'Ana is dead, and clients are still sent to her.',
      ...raisedLimit,
      faults: ({ silentFromMs }) => [{ type: 'kill', process: 'ana', fromMs: silentFromMs }],
    },
    'idle-kazoo': {
      title: 'An idle kazoo client',
      summary: 'One of three servers goes silent. Her ping gets no answer, so she moves to another.',
      ...silentServer,
      cast: kazooClient(),
    },
    'busy-kazoo': {
      title: 'A busy kazoo client',
      summary:
        'One of three servers goes silent. She sends a request every second, so she never pings, and never notices.',
      ...silentServer,
      cast: kazooClient({ waitMs: 0 }),
    },
    'request-timeout': {
      title: 'Busy, with a timeout on each request',
      summary: 'Requests that she has given up on pile up in kazoo.',
      ...silentServer,
      cast: kazooClient({ waitMs: 1000 }),
    },
    'busy-for-longer': {
      title: 'Busy, with a 30 s session',
      summary: 'When she dies, she stays on the list for 30 s.',
      ...silentServer,
      cast: kazooClient({ waitMs: 0 }),
      knobs: { sessionTimeoutMs: 30_000 },
    },
    'one-at-a-time': {
      title: 'Busy, but one request at a time',
      summary: 'A missing answer holds up all her requests, until kazoo hangs up.',
      ...silentServer,
      cast: kazooClient({}),
    },
    'no-server-left': {
      title: 'One request at a time, and no server in reach',
      summary: 'kazoo hangs up in time, but can’t reach another server before her session expires.',
      ensemble: silentServer.ensemble,
      faults: ({ silentFromMs, silenceMs }) =>
        cutOff('ana', silentServer.ensemble.servers, silentFromMs, silentFromMs + silenceMs),
      cast: kazooClient({}),
    },
  },
  danger: { silenceMs: [1000, 60_000], trouble: [0, 0], silentFromMs: [2000, 8000] },
  map: {
    begins: ['silentFromMs', 1000, 10_000],
    lasts: ['silenceMs', 0, 60_000],
    knobs: { trouble: 0 },
    point: 'Ask for 15 minutes, and you get 40 seconds.',
    link: 'See every outage',
    fault: 'Ana is cut off from ZooKeeper',
    spot: 'Ana is cut off at {silentFromMs} for {silenceMs}',
    harm: 'her session is gone for good',
  },
  calm: { silenceMs: 0 },
  onlookers: ['a-client'],
  text: {
    write: (knobs) => `ana registers /services/ana
session timeout ${seconds(knobs.sessionTimeoutMs)}
${seconds(knobs.silentFromMs)}: partition ana for ${seconds(knobs.silenceMs)}
expect ana is missing before 15 s
show 25 s`,
    lanes: ['session=entry'],
  },
  outcome: [connectedInVain, stillListed, aside(expiredSessions), lostConnections],
  goal: 'back-on-the-list',
  work: anaIsReachable,
  alsoScored: 'never-fooled',
  outcomes: { well: 'listed', late: 'slow', harm: 'off the list' },
  claims: {
    'gone-for-good': {
      statement: 'Ana’s session ends, and nobody opens another.',
      check: leftWithoutSession,
      of: ['as-written', 'gives-up'],
    },
    'log-line': {
      statement: 'When the network is silent, the Java client logs two thirds of its session timeout.',
      check: logsSilence,
    },
    'late-log-line': {
      statement: 'When the client itself stood still, it logs more than that.',
      check: reached(logsSilence),
      of: ['frozen'],
    },
    'never-found-again': {
      statement: 'Ana has a new session, thinks she is registered, and nobody finds her.',
      check: registeredInVain,
      of: ['new-session'],
    },
    'back-on-the-list': {
      statement: 'In the end, clients find Ana.',
      check: foundInTheEnd,
      of: ['long-session', 'quarter-hour', 'frozen', 'corrected', 'raised-limit', 'dead-and-listed'],
    },
    'still-connected': {
      statement: 'Clients lose Ana while she keeps sending requests, and her library says that she is connected.',
      check: reached(neverFooled),
      of: ['busy-kazoo', 'request-timeout'],
    },
    'never-fooled': {
      statement: 'Clients never lose Ana while she sends into a silent connection.',
      check: neverFooled,
      of: ['idle-kazoo', 'busy-for-longer', 'one-at-a-time', 'no-server-left'],
    },
  },
  sources: [
    'ZooKeeper Programmer’s Guide, “ZooKeeper Sessions”',
    'Apache Curator issue #812: a log with “6667ms” in it',
    'ClientCnxn.SendThread of Apache ZooKeeper 3.8.0',
    'ConnectionHandler._connect_attempt of kazoo 2.8.0',
  ],
});

/** Ana's session ends, and she doesn't open a new one. Measures the time without a session, up to the end of the run. */
function leftWithoutSession(trace: Trace): Finding {
  const opened = stepsWith(trace, 'connected', 'ana/session').at(-1);
  const ended = opened && endOf(opened.effects.findLast(({ type }) => type === 'connected')!['sessionId'], trace);
  if (!ended && mayHideExpiry(trace))
    return { verdict: 'unknown', why: 'only the server knows whether the session expired' };
  if (!ended || ended.seq < opened.seq || !isComplete(trace))
    return didNotHappen(trace, 'ana has a session in the end');
  return { verdict: 'holds', records: [ended.seq], measured: Math.round(endMsOf(trace) - ended.atMs), unit: 'ms' };
}

/** When the ensemble expires the session or, in a client's trace, when the client learns of it. */
function endOf(session: unknown, trace: Trace): TraceRecord | undefined {
  const isExpiry = (record: TraceRecord) =>
    record.kind === 'session' && record.session === session && record.change === 'expired';
  return trace.records.find(isExpiry) ?? stepsWith(trace, 'expired', 'ana/session').at(-1);
}

/**
 * What Java's client logs when it gives up on a server, "have not heard from server in N ms", is two thirds of its session timeout.
 * A greater N says that the client itself stood still, and looked at the clock late. Measures N.
 *
 * Source: `ClientCnxn.SendThread.run` of Apache ZooKeeper 3.8.0.
 */
export function loggedInTime(trace: Trace): Finding {
  const steps = stepsOf(trace, 'ana/session');
  const gaveUp = steps.findIndex(({ event }) => event.type.startsWith('xstate.after.readTimeout.'));
  const ended = steps.slice(gaveUp).find(({ event }) => event.type === 'disconnected');
  const granted = effectsIn(steps, 'connected')[0]?.effect;
  if (gaveUp === -1 || !ended || !granted) return { verdict: 'unknown', why: 'ana gave up on no server' };
  // Reported without a unit, as in the log line.
  const [measured, expected] = [Math.round(Number(ended.event['silentMs'])), (2 / 3) * Number(granted['timeoutMs'])];
  if (measured < 1.05 * expected) return { verdict: 'holds', measured };
  const why = `ana logs ${measured} ms, more than two thirds of its session timeout`;
  return { verdict: 'broken', why, records: [ended.seq], measured };
}

/** The same check, but broken if a complete run never logs the line. */
export function logsSilence(trace: Trace): Finding {
  const found = loggedInTime(trace);
  return found.verdict === 'unknown' ? didNotHappen(trace, found.why!) : found;
}
