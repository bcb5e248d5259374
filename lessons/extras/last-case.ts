/** The route's last challenge. It is the design `docs/examples/designs/fenced-writes.js`, written as ordinary code. */

interface CaseLine {
  /** At most 38 characters, which is what a phone shows without wrapping. */
  code: string;
  /** Markdown. */
  reply: string;
  isGuilty?: boolean;
}

export const lastCase: { task: string; lines: readonly CaseLine[] } = {
  task: 'Ana and Bo both run this code to add 10 to a total. The ledger refuses any token that is older than one it has seen, and yet an update gets lost. Press the line that you would flag in a review.',
  lines: [
    {
      code: "const lock = await acquire('/total');",
      reply:
        '**Not this one.** A frozen holder can lose any lock, and the token is there for that case. When does the ledger first see Bo’s?',
    },
    {
      code: 'const { token } = lock;',
      reply: '**Not this one.** Each holder gets a higher token than the last. When does the ledger first see it?',
    },
    {
      code: 'const total = await ledger.read();',
      reply:
        '**Yes, the read has no token.** Ana freezes and loses the lock, and Bo reads the total. The ledger hasn’t seen his token yet, so it accepts her late write, which he then overwrites. With `ledger.read(token)`, it would refuse her.',
      isGuilty: true,
    },
    {
      code: 'await doTheWork();',
      reply:
        '**Not this one.** Ana may freeze here, but she could freeze on any line. Why would the ledger accept her write afterwards?',
    },
    {
      code: 'await ledger.write(total + 10, token);',
      reply:
        '**You’re close.** This write does the damage, but its token is checked. What has the ledger heard from Bo before he writes?',
    },
    { code: 'await lock.release();', reply: '**Not this one.** The update is already lost by now.' },
  ],
};
