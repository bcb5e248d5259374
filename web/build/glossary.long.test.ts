import { describe, expect, test } from 'vitest';
import { choose } from '../../lessons/kit/choose.ts';
import { chosenBy } from '../../lessons/extras/excerpt.ts';
import { examples } from '../../lessons/extras/glossary-runs.ts';
import { glossary, type TermId } from '../../lessons/kit/story/glossary.ts';
import { excerptOf } from './runs.ts';
import { drawnOf } from './glossary.ts';

/** Words that a term's lanes, bands or arrows must have, or the figure no longer shows what its caption says. */
const shows: Record<TermId, string> = {
  availability: 'no answer',
  backoff: '5 tries',
  believes: 'thinks it still holds the lock',
  breaker: '"open"',
  bulkhead: 'Refused',
  'client-library': 'missing',
  consensus: 'The majority',
  czxid: '1 < 2',
  deadline: 'error after 6',
  ensemble: 'The majority',
  ephemeral: 'left by the dead process',
  fallback: 'hangs',
  'fencing-token': '1 < 2: refused',
  generation: 'half-open',
  'half-open': 'test call: no answer',
  heartbeat: 'Heartbeats',
  holds: 'Bo’s',
  'hybrid-clock': 'has seen the typo',
  idempotent: '1 charge',
  invariant: 'both think they hold it',
  jitter: 'waits to try again',
  'lamport-clock': 'has seen the typo',
  'last-write-wins': 'still the typo',
  leader: 'both lead',
  lease: 'lost',
  'load-shedding': 'Refused',
  'metastable-failure': 'no answer',
  partition: '"down"',
  permit: 'is served',
  quorum: 'The majority',
  'retry-budget': 'is answered',
  saga: 'undo',
  seed: 'is answered',
  semaphore: '0 refused',
  sequential: 'waits for the lock',
  session: 'ended',
  stale: 'shipped to Elm St',
  suspended: 'is disconnected',
  sync: 'Oak Ave',
  throttle: 'refused',
  timeout: 'error after 500',
  'vector-clock': 'typo and correction',
  watch: 'watch fires',
  znode: 'creates the znode',
  zxid: 'they disagree',
};

describe.each(Object.keys(glossary) as TermId[])('%s', (id) => {
  const example = examples[id];

  test('its figure shows it', () => {
    const { lanes, bands, arrows } = excerptOf(example);
    expect(JSON.stringify([lanes, bands, arrows, drawnOf(example).drawing]).replaceAll('\u00a0', ' ')).toContain(
      shows[id],
    );
  });

  test('its link opens the same run', () => {
    const [lesson, choices] = chosenBy(example);
    const { pathname, hash } = new URL(drawnOf(example).href, 'https://site.example/');
    expect(pathname).toBe('/explore.html');
    const [path, query] = hash.split('?');
    const { v: _version, seed, ...knobs } = Object.fromEntries(new URLSearchParams(query));
    expect(path).toBe(`#/${lesson.id}/${choices.variant.id}`);
    expect(choose(lesson, { variant: choices.variant.id, seed, knobs: Object.entries(knobs) })).toEqual(choices);
  });
});

test('a lane that the run doesn’t have is refused', () => {
  expect(() => excerptOf({ lesson: 'session', lanes: ['cleo'] })).toThrow('no lane "cleo"');
});
