/**
 * Programs pass objects that hold more than our options, such as an application's whole configuration. This tells the
 * application's own fields from those that were probably meant for us.
 */

import { editDistance } from '../../text/did-you-mean.ts';

/** What other libraries call our options, in the form that `stemOf` gives. The first option that applies wins. */
const otherNames: Record<string, RegExp> = {
  totalCalls: /^(max(imum)?|num(of)?|total)?(retries|tries|(retry)?attempts)$|^(times|maxcalls|retry(count|limit))$/,
  backoff: /^(retry|initial|starting|base|min|max)?delay$|^(retryinterval|factor|randomize|(min|max)timeout|base)$/,
  tryTimeoutMs: /^(attempt|pertry)?timeout$/,
  deadlineMs: /^max(retrytime|elapsed(time)?|duration)$|^totaltimeout$/,
  retryOn: /^(shouldretry|retryif|retrycondition|statuscodes)$/,
  openForMs: /^((reset|recovery)timeout|halfopenafter|cooldown|breakduration|waitdurationinopenstate)$/,
  minimumCalls: /^(volumethreshold|minimum(throughput|numberofcalls)|mincalls)$/,
  failureShare: /^(error|failure(rate)?)?threshold(percentage)?$/,
  windowMs: /^(rollingcounttimeout|samplingduration|period|interval)$/,
  ignored: /^errorfilter$/,
  totalMs: /^(timeout|ms|milliseconds|duration|deadline)$/,
  hedgingDelayMs: /^(hedge)?delay$/,
  maxConcurrent: /^(limit|max|capacity|concurrency)$/,
  queueLength: /^(max)?queue(size|limit)?$/,
  quota: /^(limit|max|rate|points|tokens|capacity)$/,
  kind: /^(type|strategy)$/,
  capMs: /^max(delay|interval|timeout)?$/,
  baseMs: /^(initial|starting|base|min)?delay$/,
  factor: /^(multiplier|exponent)$/,
  acquireWithinMs: /^(acquire)?timeout$/,
  timeoutMs: /^sessiontimeout$/,
  connectWithinMs: /^connect(ion)?timeout$/,
  closeWithinMs: /^closetimeout$/,
  maxRequestBytes: /^(jute)?maxbuffer$/,
  auth: /^auth(info|data)$|^credentials$/,
  tls: /^(use)?ssl$|^(usetls|secure)$/,
  mode: /^(ephemeral|sequential|sequence|flags|createmode)$/,
  signal: /^((acquire)?timeout|acquirewithin|(max)?wait|deadline|blocking|abortsignal)$/,
  // A field of a preset's result, which was passed in place of the options.
  rules: /^trips$/,
  budget: /^perretry$/,
  rule: /^(smoothing|ratio)$/,
};

/** Ignoring one of these sends secrets in the clear, or leaves a znode unprotected or in place, so even a doubtful match counts. */
const critical = ['tls', 'auth', 'acl', 'mode'];

/** @param others names that mean something elsewhere, and are therefore no typos. */
export function likelyTypos(
  given: object,
  names: readonly string[],
  others: readonly string[] = [],
): { name: string; meant: string }[] {
  const isSet = (name: string) => (given as Record<string, unknown>)[name] !== undefined;
  const unknown = Object.keys(given).filter((name) => !names.includes(name) && !others.includes(name) && isSet(name));
  // In `{ url, timeout, totalCalls }`, the author knows our names, and `timeout` is probably the application's own.
  const isAppConfig = names.some(isSet) && unknown.some((name) => !guessedName(name, names));
  const missing = names.filter((name) => !isSet(name) && (!isAppConfig || critical.includes(name)));
  return unknown.flatMap((name) => {
    const meant = misspeltName(name, names.filter(isDistinct)) ?? guessedName(name, missing);
    return meant ? { name, meant } : [];
  });
}

/** A short name is often one letter away from an ordinary word: `rules` and `roles`, `quota` and `quote`. */
function isDistinct(name: string): boolean {
  return name.length >= 7;
}

function guessedName(wrong: string, names: readonly string[]): string | undefined {
  const isTranslation = (name: string) => names.includes(name) && otherNames[name]!.test(stemOf(wrong));
  return misspeltName(wrong, names) ?? Object.keys(otherNames).find(isTranslation);
}

/** Allows one wrong letter, or two in a long name. */
function misspeltName(wrong: string, names: readonly string[]): string | undefined {
  const distanceTo = (name: string) => Math.min(editDistance(wrong, name), editDistance(stemOf(wrong), stemOf(name)));
  return names.find((name) => distanceTo(name) <= (name.length < 10 ? 1 : 2));
}

/** Drops the unit, the separators and the case: `max_delay_ms` becomes `maxdelay`. */
function stemOf(name: string): string {
  return name.replace(/(Ms|MS|_ms|Millis|Seconds)$|[-_]/g, '').toLowerCase();
}
