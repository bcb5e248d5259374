import { runInThisContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { actsOf } from '../../../core/analysis/facts/programs.ts';
import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import { openNodeSandbox, withinTime } from '../../../core/node/sandbox.ts';
import { instrument } from '../../../core/authoring/sandbox/instrument.ts';
import { rememberTurns } from '../../../core/authoring/sandbox/remember-turns.ts';
import { parseDecision } from '../../../core/simulator/scenario/decision.ts';
import { withDuration } from '../../../core/analysis/search/strikes.ts';
import { didItHappenExercise } from '../../did-it-happen/exercise.ts';
import { lostWatchExercise } from '../../lost-watch/exercise.ts';
import { twoHoldersExercise } from '../../two-holders/exercise.ts';
import { wordsOf } from '../../../core/text/verdict.ts';
import { judgeProgram } from './judge.ts';
import { calmPlan, loadProgram, playExercise } from './play.ts';

const judge = async (code: string, store?: string) =>
  judgeProgram(await openNodeSandbox(), twoHoldersExercise, { code, store });

async function play(code: string, ...decisions: string[]) {
  const program = loadProgram(await openNodeSandbox(), twoHoldersExercise, { code });
  return playExercise(program, { ...calmPlan(twoHoldersExercise), decisions: decisions.map(parseDecision) }).trace;
}

/** What Ana logs, or the error that ends her. */
async function output(code: string, ...decisions: string[]) {
  const trace = await play(code, ...decisions);
  return [
    ...actsOf(trace, 'logged', 'ana').map(({ text }) => text),
    ...actsOf(trace, 'threw', 'ana').map(({ message }) => message),
  ];
}

describe('the opponent', () => {
  test('freezes a holder between her check and her write, for no longer than it takes', async () => {
    const { verdict, run, program } = await judge(twoHoldersExercise.edits[0]!.source.code);
    expect(verdict).toMatchObject({
      failure: 'broken',
      says: 'Your check was right when it ran. Ana freezes for 16 s between lines 3 and 4. Ana writes over Bo’s newer text.',
      marks: [
        { line: 4, kind: 'fault', isAbove: true },
        { line: 4, kind: 'harm' },
      ],
    });
    const shorter = { ...run!.plan, decisions: [withDuration(run!.plan.decisions[0]!, 15_000)] };
    expect(playExercise(program!, shorter).failure).toBeUndefined();
  });

  test('says which half of a fencing token is missing', async () => {
    const { code, store } = twoHoldersExercise.edits.find(({ holds }) => holds)!.source;
    expect(wordsOf((await judge(code)).verdict)).toMatch(/accepts token \d+ after token \d+\.$/);
    expect(wordsOf((await judge(twoHoldersExercise.start.code, store)).verdict)).toContain(
      'unless every write sends one',
    );
  });

  test('names the error that the code has swallowed', async () => {
    const code = lostWatchExercise.edits.find(({ holds }) => holds)!.source.code.replace("'connected'", "'expired'");
    const { verdict } = judgeProgram(await openNodeSandbox(), lostWatchExercise, { code });
    expect(wordsOf(verdict)).toContain('failed with SessionExpired');
  });

  test('says what the code survived, and what it didn’t try', async () => {
    const { source } = didItHappenExercise.edits.find(({ holds }) => holds)!;
    expect(judgeProgram(await openNodeSandbox(), didItHappenExercise, source).verdict).toMatchObject({
      says: expect.stringMatching(/^It held through .*2 lost messages/),
      notTried: expect.stringMatching(/^We didn’t try three faults/),
    });
  });

  test('skips the turns that it has seen, and gets the same runs', async () => {
    const program = loadProgram(await openNodeSandbox(), twoHoldersExercise, twoHoldersExercise.edits[0]!.source);
    const { reset, runTurn } = program.sandbox;
    let turns = 0;
    const remembering = rememberTurns((setup, history) => (turns++, runTurn(setup, history)));
    const searched = { ...program, sandbox: { reset, runTurn: remembering } };
    const calm = playExercise(searched, calmPlan(twoHoldersExercise));
    const calmTurns = turns;
    playExercise(searched, calm.plan);
    expect(turns).toBe(calmTurns);
    for (const attack of twoHoldersExercise.attacks(calm).filter((_, index) => index % 9 === 0)) {
      const plan = { ...calm.plan, decisions: attack.map(({ decision }) => decision) };
      expect(JSON.stringify(playExercise(searched, plan).trace)).toBe(
        JSON.stringify(playExercise(program, plan).trace),
      );
    }
  });

  test('doesn’t let doing nothing win', async () => {
    expect((await judge('')).verdict.failure).toBe('incomplete');
  });
});

describe('the sandbox', () => {
  async function expectError(code: string, text: string) {
    expect((await judge(code)).verdict).toMatchObject({ failure: 'error', says: expect.stringContaining(text) });
  }

  test.each([
    ['\nwhile (true) {}', 'Line 2: This loops without ever waiting'],
    ['fetch;', "Line 1: ReferenceError: 'fetch' is not defined"],
    ['if (true) {\n\n', 'Line 1: SyntaxError: Unexpected end of the code'],
  ])('ends %j with one line', expectError);

  test.each([
    ['for (;;) try { for (;;); } catch {}', 'Line 1: This loops without ever waiting'],
    ['while (true) await null;', 'Line 1: This loops without ever waiting'],
    ['for (;;) sleep(1);', 'Line 1: This makes more than 200 calls'],
    ['const all = [];\nfor (;;) all.push(new Array(100000).fill(1));', 'Line 2: This needs more than the 32 MB'],
    ["/(a+)+$/.test('a'.repeat(50) + '!');", 'Line 1: This takes too long'],
    ['const f = () => f();\nf();', 'stack overflow'],
    ['('.repeat(3000), 'Line 1: SyntaxError'],
    ['const f = () => [1, 2].map(() => setTimeout(f));\nf();', 'Line 1: This runs too often'],
    ['window;', "Line 1: ReferenceError: 'window' is not defined"],
    ["work.constructor('return process')();", "ReferenceError: 'process' is not defined"],
    ["await import('fs');", 'Line 1: There is nothing to import'],
    ["await using lock = await zk.lock('/a');", 'Line 1: “using” isn’t supported'],
    ['await new Promise<string>(() => {});', 'This looks like TypeScript'],
    ['const $$ = 1;', 'Line 1: The name $$ is reserved'],
    [';'.repeat(4001), 'the limit is 4,000 characters'],
    ["const lock = await zk.lock('/a');\nlock.isMine();", 'Line 2: TypeError: lock.isMine is not a function'],
    ["zk.create('a');\nawait sleep(99);", 'Line 1: BadArguments: create'],
    ['[1].forEach(async () => {\n  await sleep(1);\n  missing;\n});', 'Line 3: ReferenceError'],
    ["throw new TypeError('a\\n\\u001b[2Jb');", 'Line 1: TypeError: a [2Jb'],
    ['Array.prototype.count = 1;', 'Line 1: TypeError'],
    ["Object.getPrototypeOf(await zk.lock('/a')).count = 1;", 'Line 1: TypeError'],
  ])('ends %j with one line', { tags: 'nightly' }, expectError);

  test.each(['\nreturn (', '\nmissing;', '\nfor (;;);'])('reports %j at the store’s line', async (store) => {
    expect((await judge(twoHoldersExercise.start.code, store)).verdict.marks).toMatchObject([
      { part: 'store', line: 2 },
    ]);
  });

  test('is stopped by the clock inside a built-in function', async () => {
    const sandbox = await openNodeSandbox();
    const code = '[].lastIndexOf.call({ length: 2 ** 50 }, 1);';
    expect(() => withinTime(() => judgeProgram(sandbox, twoHoldersExercise, { code }), 200)).toThrow('was stopped');
  });

  test('logs a typo that the code catches, and no other error', async () => {
    const code = "try { await zk.delete('/a'); } catch {}\ntry { await zk.exist('/a'); } catch {}";
    expect(await output(code)).toEqual(['Caught a mistake in line 2: TypeError: zk.exist is not a function']);
  });

  test.each([
    'await sleep(1).then(() => zk.exist()).catch(() => {});',
    'await typo().then(null, () => {});',
    'await Promise.allSettled([typo(), sleep(1)]);',
    'await Promise.any([typo(), sleep(1)]);',
    'await Promise.race([sleep(1), sleep(9).then(typo)]);',
    '[1, 2].map(typo);',
    'try { zk.exist(); } finally { return String(1); }',
  ])('logs the typo that %j swallows', { tags: 'nightly' }, async (code) => {
    expect(await output(`const typo = async () => zk.exist(); ${code}`)).toEqual([
      'Caught a mistake in line 1: TypeError: zk.exist is not a function',
    ]);
  });

  test('doesn’t call a mistake caught if it ends the process', async () => {
    expect(await output('await Promise.all([(async () => zk.exist())()]);')).toEqual(['zk.exist is not a function']);
  });

  test('has classes for errors, which the code may extend or replace', async () => {
    const code = `const error = await zk.delete('/a').catch((error) => error);
      class Mine extends NoNode {}
      class TimeoutError extends Error {}
      console.log([NoNode, ZooKeeperError, NodeExists, Mine, TimeoutError].map((kind) => error instanceof kind));`;
    expect(await output(code)).toEqual(['[true,true,false,false,false]']);
  });

  test('encodes as Node does', async () => {
    const values = `[
      ...['hex', 'base64', 'base64url', 'latin1'].map((name) => Buffer.from('é?>~').toString(name)),
      Buffer.concat([Buffer.from('c3a9', 'hex'), Buffer.from('Pz5-fg', 'base64url')]).toString('utf8', 0, 5),
      new TextDecoder().decode(new TextEncoder().encode('a€').subarray(1)), btoa('é'), atob('6Q'),
      Buffer.byteLength('€'), Buffer.from('a').compare(Buffer.alloc(2)), Buffer.isBuffer(''),
    ]`;
    expect(await output(`console.log(${values})`)).toEqual([JSON.stringify(runInThisContext(values))]);
  });

  test('has timers that are numbers with Node’s methods, and abort events', async () => {
    const code = `console.time();
      const timer = setInterval(() => { console.timeLog(); clearInterval(String(timer)); }, 100).unref();
      AbortSignal.timeout(50).onabort = ({ target }) => console.log(target.reason instanceof TimeoutError, typeof timer.refresh());
      await sleep(500);`;
    expect(await output(code)).toEqual(['true number', 'default: 150ms']);
  });

  test.each([
    "const lock: string = '/job';",
    'async function take(path: string) {}',
    'const take = async (path): Promise<void> => {};',
    'function take(path?: string) {}',
    'try {} catch (error: any) {}',
    'show((error as Error).name);',
    'show(data!.toString());',
    'interface Order {}',
    'type Id = string;',
    'class Lock { private path }',
    'new Map<string, number>();',
  ])('recognizes TypeScript in %j', (code) => {
    expect(() => instrument(code, 'code')).toThrow('TypeScript');
  });

  test.each(['bill(customer, key: today);', 'f({ a: Infinity b: 2 });', 'f(; // as string'])(
    'sees no types in %j',
    (code) => {
      expect(() => instrument(code, 'code')).toThrow('SyntaxError');
    },
  );

  test('has the run’s clock and seed', async () => {
    const code =
      'await sleep(1000); console.log(new Date().toISOString(), new Date(2026, 0, 1, 5).getUTCHours(), Math.random());';
    const logs = await output(code);
    expect(logs[0]).toMatch(/^2026-03-01T00:00:01\.200Z 5 0\.\d+$/);
    expect(await output(code)).toEqual(logs);
  });

  test('doesn’t change what the code means', async () => {
    const code = `const seen = []
      outer: for (const i of [1, 2, 3]) for (;;) { if (i === 2) continue outer; else seen.push(i); break }
      switch (seen.length) { case 2: void(seen.push(...[4]),0); default: do seen?.push(5,); while (false) }
      class Failure extends Error { constructor() { super(); this.name = 'Failure' } }
      await (async () => { function twice() {} function twice() {} })()
      const work = () => ({ six: 6 })
      console.log(seen, work( /* none */ ).six, \`\${await 7}\`, new Failure().name) // the end`;
    expect(await output(code)).toEqual(['[1,3,4,5] 6 7 Failure']);
  });

  test('lets no callback in during a freeze between two lines', async () => {
    const code =
      "setTimeout(() => console.log('timer'), 5);\nconsole.log(performance.now());\nconsole.log(performance.now());";
    expect(await output(code, 'pause:ana,timers,point2@200.001-900')).toEqual(['200', '900', 'timer']);
  });
});

describe('zk', () => {
  test('doubts a lock at once after a long freeze, and not after a short one', async () => {
    const code = "const lock = await zk.lock('/a'); await sleep(900); console.log(lock.state);";
    expect(await output(code, 'pause:ana,news@1000-21000')).toEqual(['doubtful']);
    expect(await output(code, 'pause:ana,news@1000-3000')).toEqual(['held']);
  });

  test('has the client’s recipes, side by side on one session', async () => {
    const code = `const entry = await zk.register('/up/' + zk.sessionId, 'é');
      const locks = await Promise.all([zk.readLock('/a'), zk.semaphore('/b', 2)]);
      console.log(await zk.lead('/c', ({ token }) => token > locks[1].token), (await zk.getData('/up/' + zk.sessionId)).data);
      await entry.withdraw();
      console.log(await zk.getChildren('/up'));`;
    expect(await output(code)).toEqual(['true é', '[]']);
  });

  test('reuses the address of a lock that was released or given up', async () => {
    const code = `await zk.lock('/a');
      for (let i = 0; i < 20; i++) await (await zk.lock('/b')).release();
      for (let i = 0; i < 20; i++) await zk.lock('/a', { signal: AbortSignal.timeout(200) }).catch(() => {});`;
    const trace = await play(code);
    expect(actsOf(trace, 'returned', 'ana')).toHaveLength(1);
    expect(stepsOf(trace, 'ana/lock-4')).toEqual([]);
  });

  test('lets timers run while a loop retries on a closed session', async () => {
    const code = `let isDue = false;
      await zk.close();
      setTimeout(() => (isDue = true), 20);
      while (!isDue) await zk.exists('/').catch(() => {});
      console.log('out');`;
    expect(await output(code)).toEqual(['out']);
  });

  test('starts without its locks after a restart', async () => {
    const code = "const lock = await zk.lock('/a'); console.log(lock.state); await work(); await lock.release();";
    const trace = await play(code, 'kill:ana@900-950');
    expect(actsOf(trace, 'logged', 'ana')).toMatchObject([{ text: 'held' }, { text: 'held' }]);
    expect(stepsOf(trace, 'ana/lock').filter(({ atMs }) => atMs === 950)).toEqual([]);
  });
});
