import { capitalize } from '../../../core/text/sentence.ts';
import { nameOf } from '../../../core/text/names.ts';
import { timesOf } from '../../../core/language/judge/happened.ts';
import { hostNamed } from '../../../core/language/parse/services.ts';
import { parse, run, type TextRun } from '../../../core/language/index.ts';
import { remediesFor, withSentence } from '../../../core/language/judge/remedies.ts';
import type { ScheduledFault, Script } from '../../../core/language/parse/script.ts';
import type { Atlas, RemedyMap } from './atlas.ts';
import { harmOf, lastingIn } from './written-run.ts';
import { lastingFaults } from './lasting-faults.ts';
import { unsurveyed } from './survey.ts';

/** @returns the maps of a text's first fault that lasts, before any run; nothing for a text that doesn't run, or has no such fault. */
export function writtenAtlas(text: string): Atlas | undefined {
  const { script: told, diagnostics } = parse(text);
  const fault = diagnostics.length > 0 ? undefined : lastingIn(told);
  if (!fault) return undefined;
  const calm = run(text, { without: fault.line });
  const beginsMs = momentOf(fault, calm);
  if (beginsMs === undefined) return undefined;
  const { targets, type, forMs } = fault.fault;
  const words = lastingFaults[type];
  const who = targets
    .map((target) => (target === 'server' ? 'The server' : (hostNamed(target) ?? nameOf(target))))
    .join(' and ');
  const many = targets.length > 1 ? 1 : 0;
  // A map that ends below the longer timeout would show it as a cure.
  const beyondMs = 1.5 * (longerTimeoutOf(told, calm) ?? 0);
  return {
    lesson: 'write',
    beat: 0,
    title: told.title ?? 'Your own run',
    point: words.point,
    link: words.link,
    fault: `${who} ${words.happens[many]}`,
    spot: `${who} ${words.spot[many]}`,
    harm: harmOf(told).says,
    begins: ['fromMs', 0, roundedUp(Math.max(1.25 * beginsMs, calm.figure!.endMs))],
    lasts: ['forMs', 0, roundedUp(Math.max(3 * forMs, 2 * termOf(told, calm), beyondMs))],
    told: { beginsMs, lastsMs: forMs },
    axisMs: 0,
    sheets: [
      sheetOf('as-written', 'As you wrote it', text),
      ...remediesIn(text, told, calm).map(([title, cured], at) => sheetOf(`remedy-${at + 1}`, title, cured)),
    ],
  };
}

function sheetOf(id: string, title: string, text: string): RemedyMap {
  return { id, title, text, knobs: {}, survey: unsurveyed, dots: [] };
}

/** @param calm the run without the fault, which is the same until it begins. */
function momentOf({ when }: ScheduledFault, { run, setup }: TextRun): number | undefined {
  if ('atMs' in when) return when.atMs;
  const first = run && setup && timesOf(when.after, run, setup)[0];
  return first && Math.round(first.fromMs + when.byMs);
}

/** After how long others give somebody up who is silent, where they do. */
function termOf({ settings }: Script, { setup }: TextRun): number {
  const { ttlMs, sessionTimeoutMs = 10_000 } = settings;
  return setup?.termMs ?? ttlMs ?? (hasSessions(setup) ? sessionTimeoutMs : 0);
}

function hasSessions(setup: TextRun['setup']): boolean {
  return Object.keys(setup?.actors ?? {}).some((address) => address.endsWith('/session'));
}

/** @returns nothing where there is no session or service's TTL, or it is long already. */
function longerTimeoutOf({ settings: { sessionTimeoutMs = 10_000 } }: Script, { setup }: TextRun): number | undefined {
  const termMs = hasSessions(setup) ? sessionTimeoutMs : (setup?.termMs ?? Infinity);
  return termMs < mostMs ? Math.min(mostMs, 4 * termMs) : undefined;
}

/** A longer timeout moves borders, and others may remove them. */
function remediesIn(text: string, told: Script, calm: TextRun): [title: string, text: string][] {
  const names = told.declarations.flatMap((cast) => cast.names);
  const titled = (sentence: string) => {
    const named = sentence.replace(/[\w-]+/g, (word) => (names.includes(word) ? nameOf(word) : word));
    return capitalize(named);
  };
  const timeoutMs = longerTimeoutOf(told, calm);
  const time = `${(timeoutMs ?? 0) / 1000} s`;
  const longer = `${hasSessions(calm.setup) ? 'session timeout' : 'TTL'} ${time}`;
  const replaced = text.replace(/^(?!\s*#)(.*\b(?:session timeout|ttl(?: of)?))\s+[\d.,]+\s*\w+/gim, `$1 ${time}`);
  const withLonger = replaced === text ? withSentence(text, told, longer) : replaced;
  return [
    ...(timeoutMs ? [[titled(longer), withLonger] as [string, string]] : []),
    ...remediesFor(told).map((remedy): [string, string] => [titled(remedy), withSentence(text, told, remedy)]),
  ].filter(([, cured]) => cured !== text && parse(cured).diagnostics.length === 0);
}

/** ZooKeeper grants no longer session than twenty ticks. A longer TTL stops there too, so that their maps compare. */
const mostMs = 40_000;

const steps = [50, 100, 500, 1000, 5000, 10_000];

function roundedUp(ms: number): number {
  const step = steps.find((step) => ms / step <= 10) ?? 30_000;
  return Math.ceil(ms / step) * step;
}
