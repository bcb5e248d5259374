import { describe, expect, test } from 'vitest';
import { meansFor, runOf } from '../fixtures/means.ts';
import lesson from '../../two-holders/lesson.ts';
import { storyOf } from './story-of.ts';
import breaker from '../../circuit-breaker/lesson.ts';
import { draw } from '../run.ts';
import { fillIn, measure, momentOf } from './numbers.ts';

const means = meansFor(lesson);

const whole = `## ask: Who writes?
until: ana-freezes
One morning it's wrong.
- Only Bo [the lock protects the report]: No: it does not.
- Bo, and Ana over it ✓: After {silenceMs}.

## Both think they hold it.
until: 1 s before late-write
Bo got it at {bo-takes-the-lock}, {~ bo-takes-the-lock - ana-freezes} after she froze for 20 s.

## end: Check the number.
`;

test('a beat rests at its event, and numbers come from the run', () => {
  const { beats, description } = storyOf(lesson, whole, means);
  expect(description).toBe('One morning it’s wrong.');
  expect(beats.map((beat) => ('restsMs' in beat ? Math.round(beat.restsMs) : null))).toEqual([2000, 21_013, null]);
  expect(beats[0]).toMatchObject({
    choices: [
      { text: 'Only Bo', right: false, reply: 'No: it does not.' },
      { text: 'Bo, and Ana over it', right: true, reply: 'After 20\u00a0s.' },
    ],
  });
  expect(beats[1]).toMatchObject({ html: 'Bo got it at 12\u00a0s, 10\u00a0s after she froze for 20\u00a0s.' });
});

test('a beat can rest on what a call has set off', () => {
  const text = whole.replace('until: 1 s before late-write', '$&\ntree: ana/lock#1');
  expect(storyOf(lesson, text, means).beats[1]).toMatchObject({
    restsMs: expect.closeTo(21_013, 0),
    tree: 'ana/lock#1',
  });
});

test('a beat can play another run, and rests at that run’s event', () => {
  const text = whole.replace('until: 1 s before late-write', 'run: short-session\nuntil: bo-takes-the-lock');
  const [ask, beat] = storyOf(lesson, text, means).beats;
  expect(ask).not.toHaveProperty('run');
  const trace = runOf(lesson, 'short-session');
  expect(beat).toMatchObject({
    run: { variant: 'short-session', figure: draw(lesson, trace) },
    restsMs: momentOf('bo-takes-the-lock', lesson, trace),
  });
});

test('a formatter may put an empty line under a heading', () => {
  const formatted = whole.replace(/^(## .*)$/gm, '$1\n').replace('\n- Only', '\n\n- Only');
  expect(storyOf(lesson, formatted, means)).toEqual(storyOf(lesson, whole, means));
});

test('a compared run has the title of its variant, or one of its own', () => {
  const compare = '## compare: Look.\nLook!\n- as-written [Frozen]: Late.\n- corrected: Refused.\n\n';
  const beat = storyOf(lesson, whole.replace('## end', `${compare}## end`), means).beats[2];
  const corrected = lesson.variants.find(({ id }) => id === 'corrected')!.title;
  expect(beat).toMatchObject({ figures: [{ title: 'Frozen', note: 'Late.' }, { title: corrected }] });
});

test('the end of a session is an event of ZooKeeper’s, long before its client is told', () => {
  const text = whole.replace('{bo-takes-the-lock}', '{ana-is-expired} and {ana-is-told}');
  expect(storyOf(lesson, text, means).beats[1]).toMatchObject({
    html: expect.stringMatching(/^Bo got it at 12\u00a0s and 22\.\d\u00a0s,/),
  });
});

test('the fifty runs are sorted by a time, or by a number of something', () => {
  const remedies = '## remedies: Which helps?\nFifty runs.\n\n';
  const text = whole.replace('## end', `${remedies}## end`);
  expect(storyOf(lesson, text, means).beats[2]).toMatchObject({ danger: { label: 'Ana is frozen for', isTime: true } });
  const line = { ...lesson, knobs: { ...lesson.knobs, silenceMs: { ...lesson.knobs['silenceMs']!, unit: 'workers' } } };
  expect(storyOf(line, text, means).beats[2]).toMatchObject({ danger: { isTime: false } });
});

test('a “your turn” beat needs only a slider and settings', () => {
  const turn = '## your turn: Freeze her.\nset: workMs 1 s\nsteps: silenceMs 5000, 20000\nHow long?\n- else: Fine.\n\n';
  const { beats } = storyOf(lesson, whole.replace('## end', `${turn}## end`), means);
  expect(beats[2]).toMatchObject({ kind: 'your-turn', turn: { stepped: { knob: 'silenceMs' } } });
});

const beatIn = (text: string) => storyOf(lesson, whole.replace('## end', `${text}\n\n## end`), means).beats[2];

test('a slider starts at its first step, and names a knob that there is', () => {
  const turn = '## your turn: Freeze her.\nsteps: silenceMs 5000, 20000\nHow long?\n- else: Fine.';
  expect(beatIn(turn)).toMatchObject({ turn: { knobs: { silenceMs: 5000 } } });
  expect(() => beatIn(turn.replace('silenceMs 5000, 20000', 'calls 1, 2'))).toThrow(
    /:12: "steps:" takes "KNOB 1, 2, 3"; knobs are: sessionTimeoutMs, /,
  );
});

describe('break it', () => {
  const turns = `## your turn: Freeze her.
drag ana: silenceMs after ana-freezes
plot: Two holders for {two-believe}
How long?
- rule: Longer than {sessionTimeoutMs}.

## break it: Attack it.
fixes: corrected, long-session
Try.
- corrected/write-refused: Refused at {write-refused}.
- corrected/rule: No pause is too long.
- else: Fine.`;
  const attack = (text: string) => storyOf(lesson, whole.replace('## end', `${text}\n\n## end`), means).beats[3];

  test('has the controls of “your turn”, and replies and rules for single fixes', () => {
    expect(beatIn(turns)).toMatchObject({ turn: { answers: [], rules: [{ html: 'Longer than 10\u00a0s.' }] } });
    expect(attack(turns)).toMatchObject({
      turn: {
        grips: [{ knob: 'silenceMs' }],
        plot: { label: 'Two holders for', quantity: 'two-believe' },
        answers: [{ when: 'write-refused', variant: 'corrected' }, { when: 'else' }],
        rules: [{ variant: 'corrected', html: 'No pause is too long.' }],
      },
    });
  });

  test('an offer can name its arrow', () => {
    const withArrow = (nth: string) =>
      attack(turns.replace('plot:', `press ana: Freeze\nset: silenceMs 5 s\narrow bo: ${nth}\nplot:`));
    expect(withArrow('2')).toMatchObject({ turn: { offers: [{ arrow: { from: 'bo', nth: 2 } }] } });
    expect(() => withArrow('undo')).toThrow(/takes a number/);
  });

  test('shows a fix as a diff of the stage’s code, or else of its settings', () => {
    const beat = attack(turns);
    const diffs =
      beat?.kind === 'your-turn' ? beat.fixes!.map(({ diff }) => diff.map((line) => line.sign + line.text)) : [];
    expect(diffs[0]).toEqual(expect.arrayContaining(['-save(report)', '+save(report, token)', '+newest = token']));
    const owners = beat?.kind === 'your-turn' ? beat.fixes![0]!.diff.map(({ owner }) => owner) : [];
    expect(owners[0]).toBe('Ana, Bo');
    expect(owners.at(-1)).not.toBe(owners[0]);
    expect(diffs[0]!.join()).not.toContain('build()');
    expect(diffs[1]).toEqual(['-Session timeout: 10\u00a0s', '+Session timeout: 40\u00a0s']);
  });

  test.each([
    ['corrected/rule', 'careful/rule', /:21: "careful" is not tried here; expected one of: corrected, long-session/],
    ['{two-believe}', '{three-believe}', /:13: no event "three-believe"/],
    [' {two-believe}', '', /:13: "plot:" takes a label and a number/],
  ])('%s changed to %s is named with its line', (right, wrong, problem) => {
    expect(() => attack(turns.replace(right, wrong))).toThrow(problem);
  });
});

test('a plot measures a run in which its event never happens', () => {
  const trace = runOf(lesson, 'corrected');
  expect(measure('late-write - ana-freezes', lesson, trace)).toEqual({ amount: null, unit: 'ms' });
  expect(measure('ana-wakes-up - ana-freezes', lesson, trace)).toEqual({ amount: 20_000, unit: 'ms' });
});

test('code above a timeline marks the line at fault only once it has done harm', () => {
  const coded = (until: string) => beatIn(`## Look.\nuntil: ${until}\ncode: ana\nrecording: as-written\nLook!`)!;
  expect(coded('1 s before late-write').code).toEqual([{ name: 'Ana', lines: expect.any(Array) }]);
  const { code, recording } = coded('the end');
  expect(code![0]!.lines[code![0]!.blame!.line]).toEqual({ text: 'save(report)' });
  expect(recording!.title).toMatch(/ZooKeeper/);
});

describe('new case', () => {
  const question = `## new case: Which line?
It's a cache.
\`\`\`cache.py
key = b'{id}'
- put(key)
\`\`\`
- line 2 ✓: Right.
- else: It's fine.`;

  test('keeps its block as it is, and has a reply to every line', () => {
    expect(beatIn(question)).toMatchObject({
      html: 'It’s a cache.',
      caption: 'cache.py',
      lines: ["key = b'{id}'", '- put(key)'],
      isByLine: true,
      marked: [1],
      choices: [
        { id: 'line-1', reply: 'It’s fine.', right: false },
        { id: 'line-2', right: true },
      ],
    });
  });

  test('a line that has moved keeps its id', () => {
    const moved = question.replace('- put(key)', 'log(key) {#log}\nput(key) {#line-2}').replace('line 2', 'line 3');
    expect(beatIn(moved)).toMatchObject({
      lines: ["key = b'{id}'", 'log(key)', 'put(key)'],
      choices: [{ id: 'line-1' }, { id: 'log', right: false }, { id: 'line-2', text: 'Line 3', right: true }],
    });
  });

  test('a reworded choice keeps its id', () => {
    const reworded = question.replace('line 2', 'The write {#the-put}').replace('else', 'The key [keys clash]');
    expect(beatIn(reworded)).toMatchObject({ choices: [{ id: 'the-put', text: 'The write' }, { id: 'the-key' }] });
  });

  test.each([
    ['put(key)', 'put(key) {#line-1}', /:11: two answers have the id "line-1"/],
    ["\n- else: It's fine.", '', /:11: every line needs a reply/],
    ['✓', '[a cache is safe]', /:11: a choice must be right/],
    ['line?', 'line?\nmark: 3', /:12: "mark" takes line numbers from 1 to 2/],
    ['cache.py', '', /:11: "new case" needs a fenced block with a caption/],
  ])('%j changed to %j is named with its line', (right, wrong, problem) => {
    expect(() => beatIn(question.replace(right, wrong))).toThrow(problem);
  });
});

describe('your turn', () => {
  const turn = `## your turn: Freeze her.
set: silenceMs 0 s
press ana: Freeze Ana for {silenceMs}
set: silenceMs 5 s
drag ana: silentFromMs
drag ana: silenceMs from 1 s to 20 s after silentFromMs
press bo: Give Bo more work
set: workMs 8 s
How long?
- Give Bo more work: He works for {workMs}, until {bo-lets-go}.
- just late-write: Late.

`;
  const told = (text: string) => {
    const beat = storyOf(lesson, whole.replace('## end', `${text}## end`), means).beats[2];
    if (beat?.kind !== 'your-turn') throw new Error(JSON.stringify(beat));
    return beat.turn;
  };

  test('several can be pressed; an offer sets knobs and may bring handles', () => {
    const { knobs, grips, offers, answers } = told(turn);
    expect({ knobs, grips }).toEqual({ knobs: { silenceMs: 0 }, grips: [] });
    expect(offers).toMatchObject([
      {
        lane: 'ana',
        words: 'Freeze Ana for 5\u00a0s',
        knobs: { silenceMs: 5000, silentFromMs: 2000 },
        grips: [
          { knob: 'silentFromMs', after: 0, minMs: 500, maxMs: 60_000 },
          { knob: 'silenceMs', after: 'silentFromMs', minMs: 1000, maxMs: 20_000, label: 'Ana is frozen for' },
        ],
      },
      { lane: 'bo', words: 'Give Bo more work', knobs: { workMs: 8000 }, grips: [] },
    ]);
    expect(answers).toMatchObject([{ knobs: { workMs: 8000 } }, { when: 'just late-write' }]);
  });

  test('a handle above the first offer is there from the start, and begins where the run that is told has it', () => {
    const { knobs, grips } = told('## your turn: Wake her.\ndrag ana: silenceMs after ana-freezes\nWhen?\n\n');
    expect(knobs).toEqual({ silenceMs: 20_000 });
    expect(grips).toMatchObject([{ lane: 'ana', after: expect.closeTo(2000, -1) }]);
  });

  test('an answer to an offer may speak of what happens only then', () => {
    const cut = turn.replace('workMs 8 s', 'silenceMs 0 s').replace('{bo-lets-go}', '{ana-lets-go}');
    expect(told(cut).answers[0]!.html).toContain('{ana-lets-go}');
  });

  test.each([
    [
      'press bo',
      'press cleo',
      /:17: "press" takes a lane of the figure: "press lock: …"; the lanes are: lock, ana, bo, /,
    ],
    ['set: workMs 8 s\n', '', /:17: "press" needs "set:" or "drag" below it, or it does nothing/],
    ['workMs 8 s', 'work 8 s', /:18: "two-holders" has no knob "work"; did you mean "workMs"/],
    ['workMs 8 s', 'workMs 80 s', /:18: knob "workMs" takes a whole number from 100 to 20000 \(ms\), not "80000"/],
    [
      'drag ana: silentFromMs\n',
      'drag ana: calls\n',
      /:15: "drag" takes "KNOB from 1 s to 9 s after EVENT"; knobs are: /,
    ],
    ['after silentFromMs', 'after ana-sleeps', /:16: no event "ana-sleeps"/],
    ['- Give Bo more work', '- Give Bo less work', /:20: no event "Give Bo less work"/],
  ])('%s changed to %s is named with its line', (right, wrong, problem) => {
    expect(turn).toContain(right);
    expect(() => told(turn.replace(right, wrong))).toThrow(problem);
  });

  test('nothing to do is named, too', () => {
    expect(() => told('## your turn: Look.\nLook!\n\n')).toThrow(/:11: "your turn" needs "press LANE: WORDS", "drag /);
  });
});

test('a claim that nothing checks is named with its line', () => {
  const claims = { 'two-believe': [], 'late-write-taken': ['as-wrote'] };
  const code = "export default {\n  claims: {\n    'two-believe': {},\n    'late-write-taken': {},\n";
  const idle = { ...lesson, story: { ...lesson.story, claims } };
  expect(() => storyOf(idle, whole, { ...means, code })).toThrow(
    /lesson\.ts:3: nothing checks the claim "two-believe": it applies to no variant\n.*lesson\.ts:4: .*"as-wrote"; the variants are: as-written/,
  );
});

test.each([
  [
    'an unknown event',
    'until: ana-freezes',
    'until: ana-sleeps',
    /^lessons\/two-holders\/story.md:2: no event "ana-sleeps"; there are: late-write, /,
  ],
  [
    'an event that never happens',
    '1 s before late-write',
    'write-refused',
    /:8: "write-refused" never happens in two-holders\/as-written$/,
  ],
  ['a beat without words', "One morning it's wrong.\n", '', /:1: a beat needs text$/],
  ['a beat without a heading', '## Both think they hold it.', '## ', /:7: a beat needs a heading/],
  [
    'a kind of beat that there is not',
    '## Both',
    '## quiz: Both',
    /:7: unknown kind of beat "quiz"; expected one of: ask, /,
  ],
  [
    'a setting of another beat',
    'until: ana-freezes',
    'lane: ana',
    /:2: "ask" has no setting "lane:"; its settings are: until/,
  ],
  ['an axis that ends at no time', 'until: ana-freezes', 'until: ana-freezes\naxis: soon', /:3: "axis" takes the time/],
  ['an unknown number', '{silenceMs}', '{pauseMs}', /:5: no event "pauseMs"/],
  [
    'a word that the glossary does not have',
    'wrong.',
    '[wrong](#term:wrong).',
    /:3: the glossary has no term "wrong"$/,
  ],
  ['two right answers', '[the lock protects the report]', '✓', /:1: one choice is right/],
  [
    'a choice that is neither right nor explained',
    ' [the lock protects the report]',
    '',
    /:4: a choice names its misconception/,
  ],
  ['no question', '## ask: Who writes?', '## Who writes?', /:1: the first beat must be a question/],
])('%s is named with its line', (_, right, wrong, problem) => {
  expect(whole).toContain(right);
  expect(() => storyOf(lesson, whole.replace(right, wrong), means)).toThrow(problem);
});

const trace = runOf(breaker, 'stuck');
const say = (text: string) => fillIn(text, breaker, trace, () => trace);

test('a danger placeholder gives the knob’s range in the fifty runs', () => {
  expect(say('{danger/perSecond}, {danger/outageFromMs}')).toBe('2 to 6\u00a0calls a second, 20\u00a0s to 105\u00a0s');
});

test('an unknown danger knob is reported with the valid ones', () => {
  expect(() => say('{danger/openMs}')).toThrow('unknown danger knob "openMs"; expected one of: outage, outageFromMs');
});
