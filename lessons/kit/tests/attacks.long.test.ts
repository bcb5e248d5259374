import { describe, expect, test } from 'vitest';
import { parseDecision } from '../../../core/simulator/scenario/decision.ts';
import idempotency from '../../idempotency/lesson.ts';
import leaderElection from '../../leader-election/lesson.ts';
import lease from '../../lease/lesson.ts';
import { type Breach, breachesOf } from '../fixtures/attacks.ts';
import { checkLimits } from '../fixtures/limits.ts';
import { lessonRuns } from '../fixtures/shared-runs.ts';
import { whatHappened } from '../outcome/outcome.ts';
import { choose } from '../choose.ts';
import { play } from '../run.ts';
import { endingOf } from '../story/story-of.ts';

test.each([
  ['restart shop', 'late-write', leaderElection, 'announced', 'fault: cut at 3 s for 24 s'],
  ['freeze shop', 'broken-rule', idempotency, 'corrected', ''],
  ['delay ana', 'late-write', lease, 'corrected', 'set: lost 4'],
])(
  '“%s” does harm to a fix, and the command reproduces it',
  (attack, harm, lesson, variant, settings) => {
    const story = `::: It works {#0}\n:::\n::: end: It is fixed. {#1}\n${settings}\n- ${variant} [Fixed]: Safe\n:::`;
    const shared = lessonRuns(lesson);
    const { runs } = endingOf(lesson, story, shared.simulate);
    const breaches = breachesOf(shared, [{ kind: 'end', id: '1', heading: '', html: '', runs }]);
    const { command } = breaches.find((breach) => breach.attack === attack && breach.harm === harm)!;
    const knobs = [...command.matchAll(/--set (\w+)=(\S+)/g)].map(([, knob, value]) => [knob!, value!] as const);
    const decisions = [...command.matchAll(/--decide '(.+?)'/g)].map(([, decision]) => parseDecision(decision!));
    const { harms } = whatHappened(lesson, play(lesson, { ...choose(lesson, { variant, knobs }), decisions }));
    expect(harms.map(({ kind }) => kind)).toContain(harm);
  },
  30_000,
);

describe('a limit', () => {
  const breach: Breach = {
    variant: 'fenced',
    harm: 'late-write',
    attack: 'restart resource',
    text: 'Ana writes over Bo.',
    command: 'zootrope run lease/fenced',
  };
  const limit = '<!-- limit: late-write in fenced after restart resource -->';

  /** The text begins on line 6. */
  const check = (text: string) => () =>
    checkLimits('lease', `# Title\nSummary.\n\n::: end: Rule. {#end}\n:::\n${text}`, [breach]);

  test('covers a harm from below a paragraph', () => {
    expect(check(`A restart forgets the token.\n${limit}`)).not.toThrow();
  });

  test.each([
    ['is missing', 'All is well.', `:4: cure this harm, or tell the reader of it above "${limit}"`],
    [
      'names another harm',
      `Words.\n${limit.replace('late-write', 'never')}`,
      ':7: no attack bears out "never in fenced',
    ],
    ['names one attack too many', `Words.\n${limit.replace(' -->', ', freeze bo -->')}`, ':7: no attack bears out'],
    ['follows no paragraph', limit, ':6: move this limit below the paragraph'],
    ['is malformed', 'Words.\n<!-- limit: restart resource -->', ':7: write it as in'],
  ])('fails if it %s', (_, text, problem) => {
    expect(check(text)).toThrow(problem);
  });
});
