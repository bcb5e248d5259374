import type { Knobs } from '../../core/trace/record.ts';

type Says = (knobs: Knobs) => string;

/** `4.5 s`, with a knob's value in milliseconds. */
const s = (knobs: Knobs, id: string) => `${Number(knobs[id]) / 1000} s`;

/** Lessons whose runs can be said in sentences: the figures are the same, bar for bar. */
const lessons: Readonly<Record<string, Says>> = {
  'two-holders': (knobs) => `ana and bo take /report-lock, work ${s(knobs, 'workMs')}, write the report
session timeout ${s(knobs, 'sessionTimeoutMs')}
${s(knobs, 'silentFromMs')}: pause ana for ${s(knobs, 'silenceMs')}
expect a late write`,
  // No sentence makes work hang. To ZooKeeper and to Bo, long work is the same.
  'dead-holder': (knobs) => `ana takes /lock, works 300 s, stops when expired
bo takes /lock, works ${s(knobs, 'workMs')}, stops when expired
session timeout ${s(knobs, 'sessionTimeoutMs')}
65 s: kill ana
expect bo holds the lock after 65 s
show 82 s`,
  'orphan-lock': (knobs) => `ana takes /lock, works 12 s, stays connected
bo takes /lock, gives up after ${s(knobs, 'patienceMs')}, works 2 s, stays connected
8 s: cleo takes /lock, works 4 s, stays connected
9 s: dan takes /lock, works 4 s, stays connected
session timeout ${s(knobs, 'sessionTimeoutMs')}
${s(knobs, 'cutFromMs')}: lose a request of bo
expect cleo never holds the lock
show 30 s`,
  'leader-election': (knobs) => `ana and bo stand for leader, write the prices every ${s(knobs, 'everyMs')}
session timeout ${s(knobs, 'sessionTimeoutMs')}
${s(knobs, 'silentFromMs')}: partition ana for ${s(knobs, 'silenceMs')}
expect a late write
show 28 s`,
  registration: (knobs) => `ana registers /services/ana
session timeout ${s(knobs, 'sessionTimeoutMs')}
${s(knobs, 'goneFromMs')}: kill ana for ${s(knobs, 'goneMs')}
expect ana is missing at the end
show 25 s`,
  session: (knobs) => `ana registers /services/ana
session timeout ${s(knobs, 'sessionTimeoutMs')}
${s(knobs, 'silentFromMs')}: partition ana for ${s(knobs, 'silenceMs')}
expect ana is missing before 15 s
show 25 s`,
  'did-it-happen': (
    knobs,
  ) => `1 s: shop pays the bank, gives up after ${s(knobs, 'tryMs')}, tries ${knobs['tries']} times
the bank takes ${s(knobs, 'serviceMs')}
expect 3 charges
show 14 s`,
  'circuit-breaker': ofBreaker,
  'retry-storm': ofRetries,
};

/** A text has fewer calls: a tenth of them, of which ten times as many fail, say the same. */
function ofBreaker(knobs: Knobs): string {
  const times = Math.max(1, Number(knobs['perSecond']) / 10);
  return `the app calls the service ${Number(knobs['perSecond']) / times} times a second, gives up after ${s(knobs, 'limitMs')}
the service fails ${Math.min(1000, Math.round(Number(knobs['failing']) * times))} of 1000 calls
the breaker opens after ${knobs['threshold']} failures for ${s(knobs, 'openMs')}
expect a refused call
show ${s(knobs, 'forMs')}`;
}

function ofRetries(knobs: Knobs): string {
  const tries = Number(knobs['tries']);
  const fromMs = Number(knobs['stumbleFromMs']);
  return `1 s: ana calls the app, gives up after ${s(knobs, 'patienceMs')}
the app calls the framework, tries ${tries} times
the framework calls the library, tries ${tries} times
the library calls the model, gives up after ${s(knobs, 'tryMs')}, tries ${tries} times
${fromMs > 0 ? `${fromMs / 1000} s: ` : ''}the model takes 2 s
expect ${tries * tries * tries} calls
show 70 s`;
}

/** @returns a lesson's run as sentences, for readers to go on with their own numbers; undefined where no text says it. */
export function sentencesOf(lesson: string, knobs: Knobs): string | undefined {
  return lessons[lesson]?.(knobs);
}
