/**
 * What earlier releases wrote under a lesson's fence, by the sentence that describes the same outcome today. Pages keep those
 * words, so add a row whenever you reword an outcome.
 */
const rows: readonly (readonly [today: RegExp, earlier: string])[] = [
  [/^The report is never written with Redis\.$/, 'Bo is refused with Redis and Kubernetes.'],
  [/^Nobody is using the lock, but (.+) never gets it\.$/, 'The lock is free, but $1 never gets it.'],
  [/^Two workers hold the lock at once\.$/, 'Ana still believes it holds the lock when cleo takes it.'],
  [/^Lucky: two (holders at once, but no late write this time\.)$/, 'Two $1'],
  [/^No work is lost, but (.+)’s saves take \d+ rounds of consensus\.$/, 'Only $1 writes.'],
  [/^(Every call returns by its deadline), .*with an error\.$/, '$1.'],
  [/^(The model recovers), but .*$/, '$1.'],
  [/^(The breaker stays closed), and .*$/, '$1.'],
  [/^Lucky: the run ends with the count at \d+, and it only goes up\.$/, 'The breaker stays closed.'],
  [/^The breaker opens 4 times, and the outage costs 1,203 calls\.$/, 'The breaker opens 4 times, first at 61 s.'],
  [/^Lucky: an order times out, but the count happens to come out right\.$/, 'The book is sold once.'],
  [/^Lucky: .+’s clock is slow, but he takes long enough to make up for it\.$/, 'The correction is kept.'],
  [
    /^(\d+) calls are still waiting at the end, and only (\d+) are answered\.$/,
    'All $2 finished calls are answered, and $1 are unfinished.',
  ],
];

/** @param outcome of a lesson's run, in today's words. */
export function earlierWordings(outcome: string): string[] {
  return rows.flatMap(([today, earlier]) => (today.test(outcome) ? outcome.replace(today, earlier) : []));
}
