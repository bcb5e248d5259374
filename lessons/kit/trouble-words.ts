import { formatDuration } from '../../core/text/duration.ts';
import { whoIs } from '../../core/text/names.ts';
import type { Trouble } from '../../core/search/trouble.ts';
import { faultTargets, type Model } from './model.ts';
import { type Choices, draw, play } from './run.ts';

/** @returns functions that describe faults, and the harm they do to a run. */
export function wordsFor(lesson: Model, choices: Choices) {
  const { variant, knobs } = choices;
  const { lanes } = draw(lesson, play(lesson, choices));
  const cast = faultTargets(variant, knobs);
  const hasEnsemble = variant.scenario(knobs, { servers: 1 }).ensemble !== undefined;

  /** The other side of a fault: a client knows only of ZooKeeper, not which server it talks to. */
  function otherIn({ kind, targets: [first = '', second = ''] }: Trouble): string {
    if (!hasEnsemble || !second.startsWith('server-')) return whoIs(second);
    if (!first.startsWith('server-')) return 'ZooKeeper';
    return kind === 'cut' ? 'the other servers' : whoIs(second);
  }

  /** A fault without its time: `cut Ana off from ZooKeeper for 7.3 s`. */
  function happens(trouble: Trouble): string {
    const { kind, targets, message = '', lastsMs } = trouble;
    const [who, other, lasts] = [whoIs(targets[0] ?? ''), otherIn(trouble), formatDuration(lastsMs)];
    const what = `the “${message.split(':')[1] ?? 'message'}” from ${who} to ${other}`;
    switch (kind) {
      case 'lost':
        return `lose ${what}`;
      case 'late':
        return `delay ${what} by ${lasts}`;
      case 'cut':
        return `cut ${who} off from ${other} for ${lasts}`;
      case 'frozen':
        return `freeze ${who} for ${lasts}`;
      case 'restarted':
        return `restart ${who} in ${lasts}`;
    }
  }

  return {
    happens,
    /** And what its victim was doing: `freeze Ana for 13 s at 3.6 s (holds the lock)`. */
    happensWhen(trouble: Trouble): string {
      const { targets, fromMs } = trouble;
      const lane = lanes.find(({ id }) => id === targets[0]);
      const span = lane?.spans.findLast((span) => span.fromMs <= fromMs && fromMs < span.toMs);
      const doing = span?.says && /[a-z]{3}/.test(span.says) ? ` (${span.says})` : '';
      return `${happens(trouble)} at ${formatDuration(Math.round(fromMs / 10) * 10)}${doing}`;
    },
    /** What a check says is wrong, with names as the figure has them: `the report takes a write of Ana`. */
    harm: (why: string) =>
      cast.reduce((text, name) => {
        const lane = lanes.find(({ id }) => id === name)?.name ?? '';
        const called = lane.startsWith('The ') ? `t${lane.slice(1)}` : whoIs(name);
        // "A call" means any call, not the participant of that name.
        return text.replaceAll(new RegExp(`(?<!\\b(?:an?|another) )\\b(?:the )?${name}\\b`, 'g'), called);
      }, why),
  };
}
