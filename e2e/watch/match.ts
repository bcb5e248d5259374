/** Pairs what a picture shows with what happened, one to one. */
import type { Bracket } from './truth.ts';

/** Something that a picture shows. An instant has no `toMs`. */
export interface Drawn {
  /** `holder`, `try`. */
  kind: string;
  /** Everything about it except its times: `ana try 2 failed`. It ends in `unknown` if the picture leaves something open. */
  what: string;
  fromMs: number;
  toMs?: number;
}

/** Something that happened, or may have. */
export interface Fact {
  kind: string;
  /** Any of these describes it truly. */
  what: readonly string[];
  from: Bracket;
  to?: Bracket;
  /**
   *   certain     it happened, and the recording has the evidence, so the picture must show it
   *   unrecorded  it happened, but the evidence never reached the recording, so the picture may leave it unknown
   *   possible    the logs can't tell whether it happened
   */
  is: 'certain' | 'unrecorded' | 'possible';
}

export interface Matching {
  agreed: Drawn[];
  invented: Drawn[];
  missed: Fact[];
  unknown: Fact[];
}

/** A timeline rounds its instants to whole milliseconds, and a trace moves a cause a few microseconds before its effect. */
const resolutionMs = 0.55;

function isWithin(ms: number, [earliestMs, latestMs]: Bracket): boolean {
  return ms >= earliestMs - resolutionMs && ms <= latestMs + resolutionMs;
}

function fits(drawn: Drawn, { kind, what, from, to }: Fact): boolean {
  const endsInTime = !to || isWithin(drawn.toMs ?? Infinity, to);
  return kind === drawn.kind && what.includes(drawn.what) && isWithin(drawn.fromMs, from) && endsInTime;
}

/** Kuhn's algorithm. A fact that has a partner never loses it, so the certain facts go first. */
export function match(drawn: readonly Drawn[], facts: readonly Fact[]): Matching {
  const partners = new Map<Drawn, Fact>();
  function pair(fact: Fact, tried: Set<Drawn>): boolean {
    return drawn.some((item) => {
      if (tried.has(item) || !fits(item, fact)) return false;
      tried.add(item);
      const rival = partners.get(item);
      if (rival && !pair(rival, tried)) return false;
      partners.set(item, fact);
      return true;
    });
  }
  const [missed, unknown] = (['certain', 'unrecorded', 'possible'] as const).map((rank) =>
    facts.filter((fact) => fact.is === rank && !pair(fact, new Set())),
  );
  return {
    agreed: drawn.filter((item) => partners.has(item)),
    invented: drawn.filter((item) => !partners.has(item)),
    missed: missed!,
    unknown: unknown!,
  };
}
