import { formatDecision, parseDecision, type KnobTurn } from '../../../core/scenario/decision.ts';
import { incidents, type GameIncident } from './incidents.ts';
import { endMs } from './tally.ts';
import type { Knob } from '../../kit/knobs.ts';

/** Starts every link, so that a day without moves has a link too. */
const sign = 'played';

/** @returns what a player did, as it appears in a link: `played&line=80@30000&tries=3@250000`. */
export function formatMoves(moves: readonly KnobTurn[]): string {
  return [sign, ...moves.map(formatDecision)].join('&');
}

/** @returns the moves in a link; undefined if any of them is invalid. */
export function parseMoves(text: string): readonly KnobTurn[] | undefined {
  try {
    const [first, ...rest] = text.split('&');
    const moves = rest.map(parseDecision);
    return first === sign && moves.every(isMove) ? moves : undefined;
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
  const opening = Object.entries(settings).map(([id, { value }]) => [id, value] as const);
  return Object.fromEntries([...opening, ...moves.map(({ knob, value }) => [knob, value] as const)]) as GameSettings;
}

/** @returns the moves that follow all of the colleague's advice, or all remedies, each at the start of its incident. */
export function movesOf(which: 'advice' | 'remedy'): readonly KnobTurn[] {
  return incidents.flatMap((incident) => movesAt(incident, which));
}

export function movesAt({ from, ...incident }: GameIncident, which: 'advice' | 'remedy'): KnobTurn[] {
  const changed = Object.entries(incident[which].settings);
  return changed.map(([knob, value]) => ({ type: 'turn', knob, value, atMs: 1000 * from }));
}

/** @returns the settings that are unlocked by now: the line, and any that an incident has mentioned. */
export function offeredAt(nowMs: number): GameSetting[] {
  const begun = incidents.filter(({ from }) => 1000 * from <= nowMs);
  const named = begun.flatMap(({ advice, remedy }) => Object.keys({ ...advice.settings, ...remedy.settings }));
  return (Object.keys(settings) as GameSetting[]).filter((id) => id === 'line' || named.includes(id));
}

/** What the player can change while the shop is open, in the order in which it is offered. */
export type GameSettings = Readonly<Record<GameSetting, number>>;
export type GameSetting = keyof typeof settings;

/** How long people wait for their order before they leave. */
export const patienceMs = 10_000;

/** The defaults are those of most shops: a long line and no retries. */
export const settings = {
  line: { label: 'People in line, at most', unit: '', value: 200, min: 0, max: 200, step: 10 },
  atOnce: { label: 'Calls at once, at most', unit: '', value: 10, min: 1, max: 20 },
  hangUpMs: { label: 'Timeout of a call', unit: 'ms', value: patienceMs, min: 1000, max: patienceMs, step: 1000 },
  retries: { label: 'Retries', unit: '', value: 0, min: 0, max: 2, choices: ['none', 'two', 'two + key'] },
} satisfies Record<string, Knob>;

/** @returns a value for display: `40`, `2 s`, `two`. */
export function valueText(setting: GameSetting, value: number): string {
  const { unit, choices }: Knob = settings[setting];
  return choices?.[value] ?? (unit === 'ms' ? `${value / 1000} s` : String(value));
}

export function changeText(setting: GameSetting, value: number): string {
  const text = valueText(setting, value);
  return {
    line: `line ${text}`,
    atOnce: `${text} at once`,
    hangUpMs: `timeout ${text}`,
    retries: `retries: ${text}`,
  }[setting];
}
