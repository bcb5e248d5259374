import { callTurns, healths } from '../../core/simulator/cast/visible-calls.ts';
import { callKnobs, healthControls, trafficControl } from '../kit/source/open/call-controls.ts';
import { type BeatSetup, definePrimer } from '../kit/source/open/primer.ts';
import { threadedApp, timeoutMs } from './cast.ts';
import { code } from './code/index.ts';
import { pagesDrawing } from './draw-pages.ts';
import { BreakerFacts } from './facts.ts';

const down = healths.indexOf('down');
const pauseMs = 6000;
const wire = ['app', 'service'] as const;
const steady = { knobs: { traffic: 4 }, startMs: 4000, stepMs: 1000 };

function breaker(openMs: number): Pick<BeatSetup, 'scenario' | 'chart'> {
  return { scenario: (knobs) => threadedApp(knobs, openMs), chart: 'breaker' };
}

export default definePrimer({
  id: 'how-breakers-work',
  title: 'How circuit breakers work',
  question: 'How do you keep a failing service from taking your app down?',
  path: 'Overload',
  minutes: 7,
  poster: { beat: 'trip', atMs: 10_500 },
  seed: 1,
  knobs: callKnobs,
  turns: callTurns,
  sources: ['“Distributed Systems: Hard Lessons from Production”'],
  names: { app: 'Your app', service: 'The service' },
  cast: { hidden: ['users'] },
  controls: {
    ...healthControls,
    send: { is: 'button', label: 'Send a call', short: 'Send', at: 'app', knob: 'send', value: 1 },
    traffic: trafficControl('app'),
    cut: {
      is: 'fault',
      label: 'Cut the wire',
      short: 'Cut',
      undo: 'Mend the wire',
      shortUndo: 'Mend',
      at: wire,
      fault: { type: 'partition', between: wire },
    },
  },
  watch: (feed) => new BreakerFacts(feed),
  code,
  drawing: pagesDrawing,
  conditions: {
    jammed: ({ threads }, { isOn }) => isOn('hung') && threads.waiting >= 10,
    quiet: ({ threads }) => threads.busy === 0,
    counted: ({ failures }) => failures > 0,
    cleared: ({ failures }) => failures === 0,
    closed: ({ state }) => state === 'closed',
    open: ({ state }) => state === 'open',
    'half-open': ({ state }) => state === 'halfOpen',
    freed: ({ wasLastRefused, threads }) => wasLastRefused && threads.busy === 0,
    'long-healed': (_, { isOn, ageMs }) => isOn('healthy') && ageMs('healthy') >= 4000,
    'trial-failed': ({ hasTrialFailed }) => hasTrialFailed,
    missed: ({ state, recent }, { isOn }) => isOn('half') && state === 'closed' && recent.failed >= 12,
    unlucky: ({ state }, { isOn }) => isOn('flaky') && state === 'open',
    'long-slow': ({ state }, { isOn, ageMs }) => state === 'closed' && isOn('slow') && ageMs('slow') >= 10_000,
    fooled: ({ openedMs }, { nowMs, isOn, ageMs }) => isOn('healthy') && isOn('cut') && openedMs > nowMs - ageMs('cut'),
  },
  numbers: {
    timeoutMs: () => timeoutMs,
    openMs: () => pauseMs,
    busy: ({ threads }) => threads.busy,
    queued: ({ threads }) => threads.waiting,
    cleared: ({ cleared }) => cleared,
    refused: ({ recent }) => recent.refused,
    missed: ({ failedWhileHalf }) => failedWhileHalf,
    healedMs: (_, { ageMs }) => ageMs('healthy'),
  },
  beats: {
    hang: {
      ...steady,
      title: 'No breaker',
      scenario: (knobs) => threadedApp(knobs),
      controls: ['healthy', 'hung'],
      showMe: { jammed: ['hung'] },
      holdsAtReply: true,
    },
    count: {
      ...breaker(Infinity),
      title: 'Counting failures',
      knobs: { service: down },
      controls: ['send', 'healthy', 'down'],
      opening: { atMs: 2000, decisions: ['send=1@1'] },
      showMe: { counted: ['down', 'send'], cleared: ['healthy', 'send'] },
      restsWhen: 'quiet',
    },
    trip: {
      ...steady,
      ...breaker(Infinity),
      title: 'A breaker that stays open',
      controls: ['healthy', 'hung'],
      showMe: { open: ['hung'], freed: [], 'long-healed': ['healthy'] },
    },
    trial: {
      ...breaker(pauseMs),
      title: 'One trial call',
      knobs: { service: down },
      controls: ['send'],
      opening: { atMs: 3000, decisions: ['send=1@1', 'send=1@1000'] },
      showMe: { open: ['send', 'send', 'send'], 'trial-failed': [{ until: 'half-open' }, 'send'] },
    },
    recover: {
      ...steady,
      ...breaker(pauseMs),
      title: 'An outage, start to finish',
      controls: ['healthy', 'down'],
      showMe: { open: ['down'], closed: ['healthy'] },
    },
    'half-broken': {
      ...steady,
      ...breaker(pauseMs),
      title: 'Half of the calls fail',
      controls: ['healthy', 'half', 'flaky'],
      showMe: { missed: ['half'], unlucky: ['flaky'] },
    },
    play: {
      ...steady,
      ...breaker(pauseMs),
      title: 'Free play',
      controls: ['traffic', 'cut', 'healthy', 'slow', 'down', 'hung'],
      foldsChart: true,
      waitsAfter: ['long-slow'],
      showMe: { 'long-slow': ['slow'], fooled: ['healthy', 'cut'] },
    },
  },
});
