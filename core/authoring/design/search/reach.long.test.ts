import { expect, test } from 'vitest';
import { searchOf } from '../fixtures/search-of.ts';

async function remarksOn(source: string): Promise<string[]> {
  const { summary, counterexample } = await searchOf(source, 20);
  expect(counterexample).toBeUndefined();
  const remarks = summary.filter(({ topic }) => topic === 'gap' || topic === 'reached').map(({ text }) => text);
  return remarks.filter((text) => !/was stopped|^Not tested. In \d+ run/.test(text));
}

test('a claim whose fields never change was never at risk', async () => {
  const remarks = await remarksOn(`const db = participant('DB', {
      sold: 0,
      take(user) {
        if (!user) throw new Error('user is required');
        this.sold++;
        return 'ok';
      },
    });
    at(0, participant('A'), async () => { try { await db.take(); note('Bought'); } catch {} });
    claim.always('The last item goes once.', () => db.sold <= 1);`);
  expect(remarks).toEqual([
    expect.stringMatching(
      /^Not tested. “The last item goes once.” was never at risk: DB’s sold was 0 in all \d+ runs\. Add/,
    ),
    "Never ran: lines 5–6 and “note('Bought')” in line 9.",
  ]);
});

test('a claim may look for a status that nobody ever has', async () => {
  const remarks = await remarksOn(`const a = participant('A'), b = participant('B');
    at(0, [a, b], () => status('Leader'));
    claim.always('One leads.', () => !(a.status === 'leader' && b.status === 'leader'));`);
  expect(remarks).toEqual([
    "Not tested. “One leads.” looks for 'leader', which no field or status held in any run. Did you mean 'Leader'?",
  ]);
});

test('code that never ran includes a catch block and the branch of a one-line if', async () => {
  const remarks = await remarksOn(`at(0, participant('A', { n: 0 }), (me) => {
      if (me.n > 5) return;
      try {
        me.n++;
      } catch {
        if (me.n) note('Oops');
      }
    });`);
  expect(remarks).toEqual(['Never ran: “return” in line 2 and line 6.']);
});

const db = (members: string) => `const db = participant('DB', { n: 0, add() { this.n++; }, ${members} });`;

test.each(
  Object.entries({
    'a flag that only a violation sets': `${db('isBroken: false, errors: []')}
      at(0, db, (me) => { me.add(); if (me.n > 5) me.isBroken = true; if (me.n > 6) { note('Bad'); me.errors.push(1); } });
      claim.always('', () => !db.isBroken); claim('Other.', () => db.errors.length === 0);`,
    'a field that changes and changes back': `${db('')} at(0, db, async (me) => { me.add(); await sleep(1); me.n--; }); claim('', () => db.n <= 1);`,
    'a claim on the clock': `${db('')} at(0, db, (me) => me.add()); claim('', () => Date.now() >= 0);`,
    'a claim on which fields exist': `${db('')} at(0, db, (me) => me.add()); claim('', () => Object.keys(db).length < 9);`,
    'texts that are computed or declared': `${db("first: 'job-' + 1")} at(0, db, (me) => { me.add(); me.last = 'job-' + 2; });
      claim('', () => typeof db.n === 'number' && db.last !== 'job-1' && (db.last === 'job-2' || [db.n].join() !== '7'));`,
    'code that a flag switches off': `const isFixed = true; ${db('old() { return 1; }')}
      at(0, db, (me) => { if (!isFixed) note('Old'); if (isFixed) return me.add(); me.old(); });`,
    'what another case reaches': `const adds = cases({ Idle: false, Busy: true }); ${db('')}
      at(0, db, (me) => { if (adds) me.add(); }); claim.always('At most one.', () => db.n <= 1);`,
  }),
)('there is no remark on %s', async (_, source) => expect(await remarksOn(source)).toEqual([]));
