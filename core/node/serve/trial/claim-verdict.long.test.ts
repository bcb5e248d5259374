import { describe, expect, test } from 'vitest';
import { virtualTrial } from './fixtures/virtual-trial.ts';
import { reviewTrial } from './trial-verdict.ts';

const report = '/report under /lock';
const charges = 'POST /charges under /lock';

/** Plays steps such as `ana locks`, `ana sends PUT /orders/7`, `? sends …` without a header, `wait`, or a fault. */
async function play(check: string | string[], steps: string, isShared = false) {
  const trial = await virtualTrial(check, isShared);
  let locks = 0;
  const held = new Map<string, string>();
  const clients = new Map<string, ReturnType<typeof trial.connect>>();
  for (const step of steps.split(', ')) {
    const [who = '', verb, ...words] = step.split(' ');
    const ask = clients.get(who)?.ask;
    const create = (path: string, mode: 'persistent' | 'ephemeralSequential' = 'persistent'): void =>
      ask!({ op: 'create', path, data: '', mode });
    const [first, second = ''] = words;
    if (verb === 'joins') clients.set(who, trial.connect(who));
    else if (verb === 'locks') {
      create(first ?? '/lock');
      create(`${first ?? '/lock'}/x-lock-`, 'ephemeralSequential');
      if (first === undefined) held.set(who, `/lock/x-lock-${String(locks++).padStart(10, '0')}`);
    } else if (verb === 'releases') ask!({ op: 'delete', path: held.get(who)!, version: -1 });
    else if (verb === 'reads') ask!({ op: 'getData', path: first!, watch: false });
    else if (verb === 'writes') ask!({ op: 'setData', path: first!, data: '', version: Number(words[1] ?? -1) });
    else if (verb === 'creates') create(first!);
    else if (verb === 'closes') ask!({ op: 'closeSession' });
    else if (verb === 'exits') clients.get(who)!.hangUp();
    else if (verb === 'sends') trial.onCall({ method: first!, path: second, client: who === '?' ? undefined : who });
    else if (step === 'wait') trial.wait(1000);
    else if (step === 'heal') trial.plan.heal(trial.plan.all);
    else await trial.fault(step);
  }
  const { verdict, gaps } = reviewTrial(trial);
  return { verdict, claim: verdict.claims[0]!, codes: gaps.map(({ code }) => code) };
}

const untested = (reason: string) => ({ holds: false, status: 'unknown', why: expect.stringContaining(reason) });

describe.each([
  [report, 'creates /report', '1 write'],
  [charges, 'sends POST /charges', '1 request'],
])('%s', (check, work, count) => {
  const run = (steps: string) => play(check, `ana joins, bo joins, ${steps}`.replaceAll('works', work));

  test.each([
    'ana locks, expire ana, bo locks, bo works',
    'ana locks, ana works, expire ana, wait',
    'ana locks, partition ana, expire ana, bo locks, bo works, heal',
  ])('names its evidence, and has no note: %s', async (steps) => {
    const evidence = `ana lost /lock (its session expired); the check saw ${count} while /lock was held`;
    expect((await run(steps)).claim).toEqual({ statement: expect.any(String), verdict: 'holds', evidence });
  });

  test.each([
    ['ana locks, ana works', 'ZooKeeper had no fault'],
    ['ana locks, ana works, cut ana', 'ana did not lose /lock to "cut ana"'],
    ['ana locks, bo locks, expire bo, ana works', 'hit bo while it was only waiting'],
    ['ana locks, expire ana, wait', 'No holder of /lock'],
    ['bo locks, bo releases, ana locks, expire ana, wait', 'No holder of /lock'],
  ])('a correct run holds, with a note on its limits: %s', async (steps, note) => {
    expect((await run(steps)).verdict).toMatchObject({
      holds: true,
      claims: [{ note: expect.stringContaining(note) }],
    });
  });

  test.each([
    ['ana locks, partition ana, heal, ana works', 'ana did not lose /lock to "partition ana"'],
    ['ana locks, bo locks, partition ana, cut ana, heal, ana works', 'ana did not lose /lock'],
    ['ana locks, ana works, ana releases, expire ana', 'came when ana did not hold /lock'],
    ['expire ana, ana joins, ana locks, ana works', 'came when ana did not hold /lock'],
    ['ana locks, expire bo, ana works', 'came when bo did not hold /lock'],
    ['ana locks, expire bo', 'came when bo did not hold /lock'],
    ['bo locks /other, ana locks, expire bo, ana works', 'came when bo did not hold /lock'],
    ['ana locks, ana works, ana exits, expire ana, wait', 'ana had left before it lost /lock'],
    ['ana locks, ana works, expire ana', 'only after all the work, just before the run ended'],
    ['ana locks, expire ana', 'just before the run ended'],
    ['ana locks, expire ana, bo locks, bo releases, wait', 'not even bo, which held it undisturbed'],
    ['ana locks, expire ana, bo locks, bo closes, wait', 'not even bo, which held it undisturbed'],
  ])('a fault that tested nothing leaves it unknown: %s', async (steps, reason) => {
    const { verdict, codes } = await run(steps);
    expect(verdict).toMatchObject(untested(reason));
    expect(codes).not.toContain('not-exercised');
  });

  test.each([
    ['ana locks', 'not-exercised'],
    ['partition ana', 'not-exercised'],
    ['bo reads /report, bo locks /unrelated, expire bo', 'not-exercised'],
    ['expire ana', 'lock-unused'],
  ])('a run that is about something else says so in its code: %s', async (steps, code) => {
    expect(await run(steps)).toMatchObject({ verdict: { status: 'unknown' }, codes: [code] });
  });
});

test('a fault needs to put only one of several checks at risk', async () => {
  const steps =
    'ana joins, bo joins, bo locks /other, bo creates /audit, ana locks, ana creates /report, expire ana, wait';
  expect((await play([report, '/audit under /other'], steps)).verdict.status).toBe('holds');
  const idle = await play(
    [report, charges],
    'ana joins, bo joins, ana locks, expire ana, bo locks, bo creates /report, bo releases',
  );
  expect(idle.codes).toEqual(['not-exercised']);
});

const handover = 'ana joins, bo joins, ana locks, expire ana, bo locks';

const lost = 'ana joins, bo joins, ana locks, ana creates /report, ana reads /report, expire ana, ana joins';

describe.each([false, true])('writes, on an ensemble that is shared: %s', (isShared) => {
  test.each([
    [`${lost}, ana writes /report`, 'by ana after it had lost the lock (its session expired)'],
    [`${lost}, ana creates /report/1`, 'by ana after it had lost the lock'],
    [`${lost}, bo locks, bo writes /report, ana reads /report, ana writes /report 1`, 'by ana over that of bo'],
    [`${lost}, bo locks, bo writes /report, bo releases, ana writes /report 1`, 'by ana over that of bo'],
    ['ana joins, bo joins, ana locks, ana creates /report, bo writes /report 0', 'by bo while ana held it'],
    ['ana joins, ana locks, ana creates /report, ana releases, ana writes /report', 'by ana while nobody held it'],
    ['ana joins, ana creates /report, ana locks, ana releases, ana creates /report/1', 'by ana while nobody held it'],
  ])('is broken: %s', async (steps, why) => {
    expect((await play(report, steps, isShared)).claim).toMatchObject({
      verdict: 'broken',
      why: expect.stringContaining(why),
    });
  });

  test.each([
    `${lost}, ana writes /report 0`,
    `${lost}, bo locks, ana writes /report 0`,
    `${lost}, bo locks, bo writes /report, ana writes /report 0`,
    `${lost}, ana reads /report, ana locks, ana writes /report`,
    'ana joins, ana creates /report, ana writes /report, ana locks, ana writes /report',
  ])('holds for a fenced write, and for setup before the lock is used: %s', async (steps) => {
    expect((await play(report, steps, isShared)).verdict).toMatchObject({ holds: true });
  });

  test.each([
    ['ana joins, bo joins, ana locks, partition ana, expire ana, bo locks, bo creates /report', 'is still cut off'],
    [`${handover}, bo creates /report, ana joins, ana creates /Report`, 'ana wrote /Report after it had lost /lock'],
    ['ana joins, ana locks, expire ana, ana joins, ana creates /summary', 'wrote /summary, which /report doesn'],
    [`${lost}, ana reads /report, ana writes /report 0`, 'A version that is read so late'],
    [`${lost}, ana creates /report`, 'only NodeExists stopped it'],
  ])('is unknown if the check may have missed something: %s', async (steps, reason) => {
    expect((await play(report, steps, isShared)).verdict).toMatchObject(untested(reason));
  });
});

test.each([
  ['ana sends POST /ch%61rges', 'broken', undefined],
  ['ana sends POST /v1/%2E./charges', 'broken', undefined],
  ['ana sends POST http://bank.test/charges', 'broken', undefined],
  ['ana sends POST /charges/', 'broken', undefined],
  ['ana sends POST //charges', 'unknown', 'may treat it as POST /charges'],
  ['ana sends POST /CHARGES', 'unknown', 'may treat it as POST /charges'],
  ['ana sends POST /%2Fcharges%3Bv=1', 'unknown', 'may treat it as POST /charges'],
  ['ana sends POST /v2/charges', 'unknown', 'may treat it as POST /charges'],
  ['ana sends DELETE /charges', 'unknown', 'may treat it as POST /charges'],
  ['? sends POST /charges', 'unknown', 'or from ana, which had lost it'],
  ['anna sends POST /charges', 'unknown', 'says "anna", and no client has that name'],
  ['bo joins, bo sends POST /charges', 'unknown', 'Give each client its own name'],
  ['bo sends POST //charges', 'holds', undefined],
  ['ana sends GET /charges', 'holds', undefined],
  ['ana sends POST /charges/../alerts', 'holds', undefined],
  ['ana sends POST /%', 'holds', undefined],
])('after ana has lost the lock to bo, %s', async (steps, verdict, reason = '') => {
  const { claim } = await play(charges, `${handover}, bo sends POST /charges, ${steps}`);
  expect([claim.verdict, claim.why ?? '']).toEqual([verdict, expect.stringContaining(reason)]);
});

test('an item that is escaped in its URL needs the lock with its plain name', async () => {
  const steps = 'ana joins, ana locks /user-a@b, ana sends PUT /users/a%40b';
  expect((await play('PUT /users/* under /user-*', steps)).claim.verdict).toBe('holds');
});

test.each([
  ['ana closes, cut ana', 'the session of ana had already ended'],
  ['lose a reply to ana', 'there was no reply to lose'],
  ['lose a reply to ana, heal, ana creates /a', 'there was no reply to lose'],
  ['lose a reply to ana, ana creates /a', undefined],
])('a fault that had no effect leaves the run untested: %s', async (steps, note) => {
  const { verdict } = await play([], `ana joins, ${steps}`);
  expect(verdict).toMatchObject(note ? untested(note) : { holds: true });
});

test('a name that is learned from a znode has no password', async () => {
  const trial = await virtualTrial(report);
  const data = btoa('postgres://app:hunter2@db');
  trial.connect().ask({ op: 'create', path: '/me', data, mode: 'ephemeral' });
  expect(reviewTrial(trial).verdict.clients).toMatchObject([{ name: 'postgres://app:***@db' }]);
});
