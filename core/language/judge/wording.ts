import { capitalize } from '../../text/sentence.ts';
import { formatDuration } from '../../text/duration.ts';
import type { RunView } from '../../frame/figure/run.ts';
import type { Interval } from '../../frame/figure/spans.ts';
import { inPlural, isPlural } from '../parse/form.ts';
import type { ScriptEvent } from '../parse/events.ts';
import { called, type Setup } from '../build/setup.ts';

/** Of a run that was stopped, nobody knows what would have come after it. */
export function upToTheEnd({ trace, endMs }: RunView): string {
  const last = trace.records.at(-1);
  return last?.kind === 'end' && last.why === 'time' ? ` up to ${clock(endMs)}, where this run ends` : '';
}

/** A happening as a sentence without its end, and the one that says it never was. */
export function saying(
  { who, does, path, isAgain, isState, count }: ScriptEvent,
  setup: Setup,
): { does: string; never: string } {
  const name = count || who === 'somebody' ? capitalize(who) : called(who);
  const what = setup.written ? ` the ${setup.written.name}`.replace('the /', '/') : '';
  const words = {
    hold: setup.permits > 1 ? 'has a permit' : `has ${path ?? 'the lock'}`,
    write: `writes${what}`,
    lead: 'leads',
    lose: 'loses the lock',
    expire: 'loses the session',
    giveUp: 'gives up',
    letGo: 'lets go of the lock',
    done: 'is done',
    refuse: 'is refused',
    findable: 'is listed',
    missing: 'is missing',
    open: isState ? 'is open' : 'opens',
    close: isState ? 'is closed' : 'closes',
    charge: 'charges',
    succeed: 'succeeds',
  }[does];
  const again = isAgain ? ' again' : '';
  const never = words.startsWith('is ') ? words.replace('is', 'is never') : `never ${words}`;
  if (count && isPlural(who)) return { does: `${name} ${inPlural(words)}${again}`, never: `${name} ${never}${again}` };
  return { does: `${name} ${words}${again}`, never: `${name} ${never}${again}` };
}

export function stretch({ fromMs, toMs }: Interval, { endMs }: RunView): string {
  if (fromMs === toMs) return `at ${clock(fromMs)}`;
  return toMs >= endMs ? `from ${clock(fromMs)} on` : `from ${clock(fromMs)} to ${clock(toMs)}`;
}

/** An instant of the run: `22 s`, `850 ms`. */
export function clock(atMs: number): string {
  return formatDuration(atMs);
}

/** An instant that is compared with a limit. Rounded, it might read like the limit, or like one on its other side. */
export function clockBeside(atMs: number, limitMs: number): string {
  return clock(atMs) === clock(limitMs) && atMs !== limitMs ? `${Math.round(atMs) / 1000} s` : clock(atMs);
}

/** Somebody may be late only because they start late, which the text needn't have said: `, since Bo starts only at 1 s`. */
export function lateStart({ who }: ScriptEvent, atMs: number, limitMs: number, { names, starts }: Setup): string {
  const [last] = (names.includes(who) ? [who] : names).toSorted((a, b) => starts[b]! - starts[a]!);
  const startMs = starts[last!] ?? 0;
  const isWhy = atMs >= limitMs && startMs > 500 && startMs <= atMs && atMs - startMs < 300;
  return isWhy ? `, since ${called(last!)} starts only at ${clock(startMs)}` : '';
}
