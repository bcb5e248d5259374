import type { Typed } from '../../../core/trace/record.ts';
import { formatDecision, parseDecision, type KnobTurn } from '../../../core/simulator/scenario/decision.ts';
import type { Knob } from '../../kit/knobs.ts';

/** The shop opens at 0, and is empty by this time. */
export const endMs = 600_000;

/** What the player can change while the shop is open, in the order in which it is offered. */
export type GameSettings = Readonly<Record<GameSetting, number>>;
export type GameSetting = keyof typeof settings;

/** How long people wait for their order before they leave. */
export const patienceMs = 10_000;

/** The average time between two orders, until the first incident. */
export const openingGapMs = 1000 / 6;

/** The defaults are those of most shops: a long line and no retries. */
export const settings = {
  line: { label: 'People in line, at most', unit: '', value: 200, min: 0, max: 200, step: 10 },
  atOnce: { label: 'Calls at once, at most', unit: '', value: 10, min: 1, max: 20 },
  hangUpMs: { label: 'Timeout of a call', unit: 'ms', value: patienceMs, min: 1000, max: patienceMs, step: 1000 },
  retries: { label: 'Retries', unit: '', value: 0, min: 0, max: 2, choices: ['none', 'two', 'two + key'] },
} satisfies Record<string, Knob>;

/** An event on Black Friday, with a colleague's well-meant advice and the remedy that works. */
export interface GameIncident {
  /** When it begins and ends, in seconds of the day. */
  from: number;
  to: number;
  title: string;
  what: string;
  /** How the figure shows the model meanwhile; absent if the model behaves normally. */
  model?: { tone: 'waits' | 'doubtful' | 'holds'; says: string; label: string };
  /** A longer line is shortened to this as the incident begins. */
  longestLine?: number;
  advice: Remedy;
  /** Shown after a round in which the player falls behind it. */
  remedy: Remedy;
  /** The related lesson. Its question is repeated here, because importing the lessons would load all their machines. */
  lesson: { id: string; question: string };
  /** The events that make it happen, by second of the day. */
  cues: readonly (readonly [at: number, to: 'people' | 'model', event: Typed])[];
}

interface Remedy {
  text: string;
  settings: Partial<GameSettings>;
}

const orders = (aSecond: number): Typed => ({ type: 'pace', gapMs: 1000 / aSecond });
const servers = (count: number): Typed => ({ type: 'scale', servers: count });
const takesMs = (serviceMs: number): Typed => ({ type: 'slow', serviceMs });
const mute = (isMute: boolean): Typed => ({ type: 'mute', isMute });
const everyThird = Array.from({ length: 24 }, (_, i) => 250 + 3 * i);

export const incidents: readonly GameIncident[] = [
  {
    from: 30,
    to: 80,
    title: 'The newsletter is out.',
    what: '15 orders come in a second, and the model answers 10. How long may the line get?',
    advice: { text: 'Put a lock around each call.', settings: { atOnce: 1 } },
    remedy: {
      text: 'At 10 answers a second, 80 people in line are served within 10 s. Turn the others away at once.',
      settings: { line: 80 },
    },
    lesson: { id: 'latency-aware-cache', question: 'Redis hangs. What does your fallback cost?' },
    cues: [
      [30, 'people', orders(15)],
      [80, 'people', orders(7)],
    ],
  },
  {
    from: 130,
    to: 180,
    title: 'The model is slow.',
    what: 'A call takes 4 s, not 1 s. That makes 2.5 answers a second.',
    model: { tone: 'waits', says: 'slow: 2.5 a second', label: '2.5/s' },
    advice: { text: 'Always set a timeout.', settings: { hangUpMs: 3000 } },
    remedy: {
      text: 'At 2.5 answers a second, 10 people in line are served in time. The longer the line beyond that, the more give up.',
      settings: { line: 10 },
    },
    lesson: { id: 'latency-aware-cache', question: 'Redis hangs. What does your fallback cost?' },
    cues: [
      [130, 'model', takesMs(4000)],
      [180, 'model', takesMs(1000)],
    ],
  },
  {
    from: 250,
    to: 320,
    title: 'Answers get lost.',
    what: 'The model does the work, but one answer in three never arrives. Every double charge costs you 5 orders.',
    model: { tone: 'doubtful', says: 'loses answers', label: 'lossy' },
    advice: { text: 'Always retry.', settings: { retries: 1 } },
    remedy: {
      text: 'Hang up after 2 s and try again, with an idempotency key, so that nobody is charged twice.',
      settings: { line: 30, hangUpMs: 2000, retries: 2 },
    },
    lesson: { id: 'did-it-happen', question: 'The payment call timed out. Did it happen?' },
    cues: everyThird.flatMap((at) => [
      [at, 'model', mute(true)],
      [at + 1, 'model', mute(false)],
    ]),
  },
  {
    from: 380,
    to: 440,
    title: 'Flash sale.',
    what: 'Every 15 s, 90 people order at once. In between, it’s quiet. We’ve cut your line to 30 at most.',
    // The default line would serve everybody, and the player would have nothing to decide.
    longestLine: 30,
    advice: { text: 'Fail fast.', settings: { line: 0 } },
    remedy: {
      text: 'The model clears a rush in 9 s, so everybody can wait. Here, a short line only turns people away.',
      settings: { line: 100 },
    },
    lesson: { id: 'timing-not-load', question: 'Volume was within quota. Why did the model throttle?' },
    cues: [
      [380, 'people', orders(3)],
      ...[380, 395, 410, 425].map((at) => [at, 'people', { type: 'burst', calls: 90 }] as const),
      [440, 'people', orders(7)],
    ],
  },
  {
    from: 490,
    to: 540,
    title: 'You’re on television.',
    what: '18 orders come in a second. You rent a second model: together they take 20 calls at once.',
    model: { tone: 'holds', says: 'two: 20 a second', label: '20/s' },
    advice: { text: 'If it isn’t broken, don’t touch it.', settings: {} },
    remedy: {
      text: 'Two models take 20 calls at once, if you let them in.',
      settings: { atOnce: 20 },
    },
    lesson: { id: 'timing-not-load', question: 'Volume was within quota. Why did the model throttle?' },
    cues: [
      [490, 'people', orders(18)],
      [490, 'model', servers(20)],
      [540, 'people', orders(6)],
      [540, 'model', servers(10)],
      // The shop closes, and those in line are still served.
      [590, 'people', orders(0.001)],
    ],
  },
];

/** A round lasts from the start of its incident to the next. */
export function roundEndMs(incident: GameIncident): number {
  const next = incidents[incidents.indexOf(incident) + 1];
  return next ? 1000 * next.from : endMs;
}

/** The game's card, which follows the last lesson. Its page is `gateway.html`. */
export const game = { id: 'gateway', title: 'Black Friday', question: 'Black Friday. How many can you serve?' };

/** Starts every link, so that a day without moves has a link too. */
const linkPrefix = 'played';

/** @returns what a player did, as it appears in a link: `played&line=80@30000&tries=3@250000`. */
export function formatMoves(moves: readonly KnobTurn[]): string {
  return [linkPrefix, ...moves.map(formatDecision)].join('&');
}

/** @returns the moves in a link; undefined if any of them is invalid. */
export function parseMoves(text: string): readonly KnobTurn[] | undefined {
  try {
    const [first, ...rest] = text.split('&');
    const moves = rest.map(parseDecision);
    return first === linkPrefix && moves.every(isMove) ? moves : undefined;
  } catch {
    return undefined;
  }
}

function isMove(decision: ReturnType<typeof parseDecision>): decision is KnobTurn {
  if (decision.type !== 'turn' || !Object.hasOwn(settings, decision.knob)) return false;
  const { min, max } = settings[decision.knob as GameSetting];
  const { value, atMs } = decision;
  return Number.isInteger(value) && value >= min && value <= max && atMs >= 0 && atMs <= endMs;
}

/** @returns the shop's settings after these moves. */
export function settingsAfter(moves: readonly KnobTurn[]): GameSettings {
  const defaults = Object.entries(settings).map(([id, { value }]) => [id, value] as const);
  return Object.fromEntries([...defaults, ...moves.map(({ knob, value }) => [knob, value] as const)]) as GameSettings;
}

/** @returns the moves that follow all of the colleague's advice, or all remedies, each at the start of its incident. */
export function movesOf(which: 'advice' | 'remedy'): readonly KnobTurn[] {
  return incidents.flatMap((incident) => movesAt(incident, which));
}

export function movesAt({ from, ...incident }: GameIncident, which: 'advice' | 'remedy'): KnobTurn[] {
  const changed = Object.entries(incident[which].settings);
  return changed.map(([knob, value]) => ({ type: 'turn', knob, value, atMs: 1000 * from }));
}

/** @returns the moves, and the one that an incident beginning now makes for the player. It is an ordinary move, so a link includes it. */
export function withOpeningMove(moves: readonly KnobTurn[], nowMs: number): readonly KnobTurn[] {
  const { longestLine = Infinity } = incidents.find(({ from }) => 1000 * from === nowMs) ?? {};
  if (settingsAfter(moves).line <= longestLine) return moves;
  return [...moves, { type: 'turn', knob: 'line', value: longestLine, atMs: nowMs }];
}

/** @returns the settings that are unlocked by now: the line, and any that an incident has mentioned. */
export function offeredAt(nowMs: number): GameSetting[] {
  const started = incidents.filter(({ from }) => 1000 * from <= nowMs);
  const mentioned = started.flatMap(({ advice, remedy }) => Object.keys({ ...advice.settings, ...remedy.settings }));
  return (Object.keys(settings) as GameSetting[]).filter((id) => id === 'line' || mentioned.includes(id));
}

/** @returns a value for display: `40`, `2 s`, `two`. */
export function formatSetting(setting: GameSetting, value: number): string {
  const { unit, choices }: Knob = settings[setting];
  return choices?.[value] ?? (unit === 'ms' ? `${value / 1000} s` : String(value));
}

export function changeText(setting: GameSetting, value: number): string {
  const text = formatSetting(setting, value);
  return {
    line: `line ${text}`,
    atOnce: `${text} at once`,
    hangUpMs: `timeout ${text}`,
    retries: `retries: ${text}`,
  }[setting];
}
