/** Says why a counterexample breaks, where the run as written shows that. Otherwise it says nothing. */

import { groupBy } from '../../../collections/group-by.ts';
import { codeAddress, type DesignPlan } from '../../../machines/program/design-protocol.ts';
import { formatList } from '../../../text/sentence.ts';
import type { DesignCase, DesignCause, DesignCrash, DesignRun } from '../design.ts';
import { idleRestarts } from '../findings.ts';
import type { Act } from './acts.ts';
import { nameIn } from './heading.ts';
import { racesIn, type Race } from './races.ts';

/** @returns the run with all that its diagram needs to show the cause. */
export function withCause(designCase: DesignCase, broken: DesignRun): DesignRun & { cause: DesignCause } {
  const { plan, asWritten } = designCase;
  const [first] = broken.claims;
  const brokenSeq = first?.claim.kind === 'always' ? (first.seq ?? 0) : Infinity;
  const crashes = designCase
    .crashesIn(broken)
    .map((crash) => (mayNeedRestart(broken, crash, brokenSeq) ? crash : { ...crash, unresumed: undefined }));
  const run = { ...broken, asWritten, crashes };
  const all = [...groupBy(racesIn(run, asWritten, brokenSeq), (race) => describeRace(plan, race))];
  // The first is where the runs part, and the last is nearest to the harm. More would mark half of the picture.
  const told = all.filter((_, index) => index === 0 || index === all.length - 1);
  const notes = [
    ...told.map(([sentence, races]) => placesOf(plan, races) + sentence),
    ...idleRestarts(run).map(({ message }) => message),
  ];
  const racing = told.flatMap(([, races]) => oncePerPlace(races).flatMap(actsOf)).map(({ seq }) => seq);
  return { ...run, cause: { notes: [...new Set(notes)], racing: racing.filter(Number.isFinite) } };
}

/** Doing nothing can break a claim about the end. It is blamed for a `claim.always` only if the participant has no other part in that. */
function mayNeedRestart({ records }: DesignRun, { who, erased, unresumed }: DesignCrash, brokenSeq: number): boolean {
  if (!unresumed || brokenSeq === Infinity) return true;
  const isCalled = records
    .slice(unresumed.restartSeq, brokenSeq + 1)
    .some((record) => record.kind === 'step' && record.actor === codeAddress(who) && record.event.type === 'invoke');
  return unresumed.restartSeq < brokenSeq && erased.length === 0 && !isCalled;
}

const actsOf = ({ read, early, late }: Race): Act[] => (read ? [read, early, late] : [early, late]);

/** A loop may repeat a race. */
const oncePerPlace = (races: readonly Race[]): Race[] => [
  ...new Map(races.map((race) => [race.late.at, race])).values(),
];

/** The same race at several replicas is told once. */
function placesOf(plan: DesignPlan, races: readonly Race[]): string {
  const places = oncePerPlace(races).map(({ late }) => nameIn(plan, late.at));
  return places.length > 1 ? `At ${formatList(places)}, ` : '';
}

/** @returns `Noor’s “SELECT places” now comes before Mia’s “UPDATE places = 0”.` */
function describeRace(plan: DesignPlan, { early, late, read, isOverlap }: Race): string {
  const first = describeAct(plan, early) + purposeOf(plan, early, late);
  const rivals = read ? `${describeAct(plan, read)} and “${late.label}”` : describeAct(plan, late);
  const full = rivals + purposeOf(plan, late, early);
  const second = full === first ? 'the one before' : full;
  if (isOverlap) return `${first} now arrives while ${nameIn(plan, late.at)} is still handling ${second}.`;
  if (full === first) return `${first} now overtakes ${second}.`;
  if (!read && early.from === late.from && early.sentSeq > late.sentSeq) return `${first} now overtakes ${second}.`;
  return `${first} now comes ${read ? 'between' : 'before'} ${second}.`;
}

function describeAct(plan: DesignPlan, { kind, from, label }: Act): string {
  const sender = nameIn(plan, from);
  return kind === 'local' ? `“${label}” at ${sender}` : `${sender}’s ${kind === 'reply' ? 'reply ' : ''}“${label}”`;
}

/** If one participant sends both, this tells them apart. */
function purposeOf(plan: DesignPlan, { from, scope }: Act, rival: Act): string {
  const { origin = from, attempt } = scope;
  if (from !== rival.from) return '';
  if (origin !== rival.scope.origin && origin !== from) return ` for ${nameIn(plan, origin)}`;
  const other = rival.scope.attempt;
  return attempt && other && attempt.number !== other.number ? ` for try ${attempt.number}` : '';
}
