import { callTurns, healths } from '../../core/simulator/cast/visible-calls.ts';
import { callKnobs, healthControls, trafficControl } from '../kit/source/open/call-controls.ts';
import { type BeatSetup, definePrimer } from '../kit/source/open/primer.ts';
import { doubling, fixed, jittered, retrying, type Retrying, tenthOfCalls } from './cast.ts';
import { code } from './code/index.ts';
import { RetryFacts } from './facts.ts';

const traffic = 4;
const ana = { clients: 1, backoff: fixed, timeoutMs: 3000, workers: 1, queue: Infinity };
const crowd = { ...ana, clients: 50, tries: 100, workers: 5, queue: 20 };
/** So many clients that at 4 requests a second, each finds one that is free: nothing holds new users back. */
const openCrowd = { clients: 100, tries: 4, backoff: jittered };

function outage(title: string, changes: Partial<Retrying>): BeatSetup {
  return {
    title,
    scenario: (knobs) => retrying({ ...crowd, ...changes }, knobs),
    knobs: { traffic },
    startMs: 5000,
    controls: ['healthy', 'down'],
    showMe: { 'forty-retry': ['down'], 'long-healed': ['healthy'] },
    chart: 'retry',
    foldsChart: true,
    holdsAtReply: true,
    stepMs: 1000,
  };
}

/** The reader arrives when every client has had a request fail, and so has spent what it had saved. */
function longOutage(title: string, changes: Partial<Retrying>): BeatSetup {
  return {
    ...outage(title, { ...openCrowd, ...changes }),
    knobs: { traffic, service: healths.indexOf('down') },
    startMs: 30_000,
    showMe: { recovered: ['healthy'] },
  };
}

function burst(title: string, backoff: Retrying['backoff'], goal: string): BeatSetup {
  return {
    title,
    scenario: (knobs) => retrying({ ...crowd, backoff, queue: 5 }, knobs),
    controls: ['all'],
    showMe: { [goal]: ['all'] },
    chart: 'retry',
    foldsChart: true,
    restsWhen: 'quiet',
    stepMs: 1000,
  };
}

export default definePrimer({
  id: 'how-retries-work',
  title: 'How retries work',
  question: 'When does trying again help, and when does it hurt?',
  path: 'Overload',
  minutes: 8,
  poster: { beat: 'storm', atMs: 26_300 },
  seed: 1,
  knobs: callKnobs,
  turns: callTurns,
  sources: ['AWS Builders’ Library, “Timeouts, retries, and backoff with jitter”'],
  names: { service: 'The service' },
  cast: { hidden: ['users'] },
  controls: {
    ...healthControls,
    send: {
      is: 'button',
      label: 'Send a call',
      short: 'Send',
      at: 'ana',
      knob: 'send',
      value: 1,
      disabledWhen: 'busy',
    },
    all: { is: 'button', label: 'All call at once', at: 'clients', knob: 'send', value: 50, disabledWhen: 'busy' },
    traffic: trafficControl('clients'),
  },
  watch: (feed) => new RetryFacts(feed),
  code,
  conditions: {
    busy: ({ busy }) => busy.size > 0,
    quiet: ({ busy, underway }) => busy.size + underway === 0,
    answered: ({ lastMs }) => lastMs.answer >= 0,
    failed: ({ lastMs }) => lastMs.error >= 0,
    'too-late': ({ lastMs }) => lastMs.lateAnswer >= 0,
    retries: ({ retrying }) => retrying.size > 0,
    rescued: ({ lastMs }, { sinceMs }) => lastMs.answer > sinceMs,
    'gave-up': ({ lastMs }, { sinceMs }) => lastMs.givingUp > sinceMs,
    'forty-retry': ({ retrying }, { isOn }) => retrying.size >= 40 && !isOn('healthy'),
    'long-healed': (_, { isOn, ageMs }) => isOn('healthy') && ageMs('healthy') >= 15_000,
    stuck: ({ retrying }) => retrying.size >= 20,
    recovered: ({ retrying }, { isOn }) => isOn('healthy') && retrying.size === 0,
    eased: (_, { valueOf }) => valueOf('traffic') < traffic,
    'three-waves': ({ burst, underway, lastMs }, { nowMs }) =>
      burst.attempt >= 3 && underway === 0 && nowMs - lastMs.answer >= 1200,
    'all-answered': ({ burst, busy }) => burst.calls > 0 && busy.size === 0,
  },
  numbers: {
    timeoutMs: () => ana.timeoutMs,
    retrying: ({ retrying }) => retrying.size,
    gaveUp: ({ gaveUp }) => gaveUp,
    attempt: ({ burst }) => burst.attempt,
    calls: ({ burst }) => burst.calls,
    tookMs: ({ burst, lastMs }) => lastMs.answer - burst.atMs,
    traffic: (_, { valueOf }) => valueOf('traffic'),
    easedMs: (_, { ageMs }) => ageMs('traffic'),
    healedMs: (_, { ageMs }) => ageMs('healthy'),
  },
  beats: {
    call: {
      title: 'One try',
      scenario: (knobs) => retrying({ ...ana, tries: 1 }, knobs),
      opening: { atMs: 2500, decisions: ['send=1@1'] },
      controls: ['send', 'healthy', 'slow', 'down'],
      showMe: {
        answered: [{ until: 'quiet' }, 'healthy', 'send'],
        failed: [{ until: 'quiet' }, 'down', 'send'],
        'too-late': [{ until: 'quiet' }, 'slow', 'send'],
      },
      restsWhen: 'quiet',
    },
    retry: {
      title: 'Five tries',
      scenario: (knobs) => retrying({ ...ana, tries: 5 }, knobs),
      knobs: { service: healths.indexOf('down') },
      // One call is answered, and then the service goes down.
      opening: { atMs: 4000, decisions: ['service=0@1', 'send=1@500', 'service=2@3000'] },
      controls: ['send', 'healthy', 'slow', 'down'],
      showMe: { retries: [{ until: 'quiet' }, 'down', 'send'], rescued: [{ waitMs: 2000 }, 'healthy'] },
      chart: 'retry',
      foldsChart: true,
      restsWhen: 'quiet',
    },
    storm: outage('Fixed waits', {}),
    backoff: {
      ...outage('Backoff', { backoff: doubling }),
      showMe: { 'forty-retry': ['down'], recovered: ['healthy'] },
      ghost: 'storm',
    },
    waves: {
      ...burst('Without jitter', doubling, 'three-waves'),
      opening: { atMs: 500, decisions: ['send=50@1'] },
      showMe: {},
      holdsAtReply: true,
    },
    jitter: {
      ...burst('With jitter', jittered, 'all-answered'),
      ghost: 'waves',
      // Until its last wave has been answered.
      ghostLeadMs: 24_000,
    },
    limits: {
      ...outage('New users keep arriving', openCrowd),
      controls: ['traffic', 'healthy', 'slow', 'down'],
      showMe: {
        'forty-retry': ['down', { slide: 'traffic', to: traffic }],
        'long-healed': ['healthy'],
        recovered: ['healthy', { slide: 'traffic', to: 1 }],
      },
    },
    budget: { ...longOutage('With a budget', { budget: tenthOfCalls }), ghost: 'no-budget' },
    'no-budget': longOutage('No budget', {}),
  },
});
