/** The code on cards, crowds and panels. `code/` has the listings, which depend only on machines and their inputs. */

import { faultRecordsOf, killed } from '../facts/faults.ts';
import { type Step, stepsOf } from '../facts/steps.ts';
import { wordsFor } from '../frame/reading/words.ts';
import type { CardBox, CrowdBox, StageListing, Status } from '../frame/stage/stage.ts';
import { type Instant, instantOf, setValue, type Track } from '../frame/stage/track.ts';
import type { Actors } from '../kernel/actor.ts';
import { textOf } from '../trace/fields.ts';
import { participantOf } from '../trace/participant-of.ts';
import { toneByMark } from './boxes/states.ts';
import { markChanges } from './code/changes.ts';
import { blameOf, checksOf } from './code/checks.ts';
import { positionsOf, type ProgramCode } from './code/follow.ts';
import { emits, type Line, type Program } from './code/listing.ts';
import { describe, programCode } from './code/listings.ts';
import { hasSeveralServices } from './code/locks.ts';
import { ownedBy, programOf } from './code/program.ts';
import { boxCastOf } from './hindsight/finished-cast.ts';
import { type BoxRole, rolesOf } from './roles.ts';
import type { Run } from './run.ts';

export interface NamedListing extends StageListing, Pick<BoxRole, 'id' | 'name'> {}

/** @returns the code of every box that has some, worded for a wide card. Much cheaper than the whole stage. */
export function listingsOf(run: Run): NamedListing[] {
  const roles = rolesOf(boxCastOf(run));
  // Several lock services check a write each in its own way, and only the caller's code is common to them.
  const listed = hasSeveralServices(run.actors) ? roles.filter(({ tier }) => tier === 'code') : roles;
  return listed.flatMap((role) => {
    const { id, name, kind, tier } = role;
    const members = kind === 'crowd' ? role.members.slice(0, 1) : role.members;
    const own = () => listingOf(programOf(members, run.actors, run.trace, roles), run);
    const listing = tier === 'code' ? shown([own()], members, run, roles, false) : panelCode(role, run);
    return listing ? [{ id, name, ...listing }] : [];
  });
}

export function cardCode(
  role: BoxRole,
  run: Run,
  roles: readonly BoxRole[],
): Pick<CardBox, 'listing' | 'line' | 'values' | 'timer'> {
  const program = programOf(role.members, run.actors, run.trace, roles);
  const listing = listingOf(program, run);
  const line: CardBox['line'] = [[0, 0, -1]];
  const timer: CardBox['timer'] = [[0, 0, null]];
  for (const position of positionsOf(program, listing)) {
    setValue(line, position.from, position.line);
    setValue(timer, position.from, position.timer);
  }
  const deaths = faultRecordsOf(run.trace).filter((record) => role.members.includes(killed(record) ?? ''));
  const values = listing.lines.map((own) => valuesOf(own, deaths));
  return { listing: shown([listing], role.members, run, roles), line, values, timer };
}

/** Limitation: the listing is the first member's, also for a member whose inputs give it other code. */
export function crowdCode(
  { members }: BoxRole,
  run: Run,
  roles: readonly BoxRole[],
): Pick<CrowdBox, 'listing' | 'places'> {
  const programs = members.map((member) => programOf([member], run.actors, run.trace, roles));
  const listings = programs.map((program) => listingOf(program, run));
  const first = listings[0]!;
  const served = servedSteps(run);
  const places = programs.map((program, at) => {
    // The same lines must mean the same states for every dot.
    const listing = isSameCode(listings[at]!, first) ? listings[at]! : first;
    return placesOf(program, listing, run, served.get(members[at]!) ?? []);
  });
  const alike = listings.filter((listing) => isSameCode(listing, first));
  return { listing: shown(alike, members.slice(0, 1), run, roles), places };
}

export function panelCode({ members }: BoxRole, { actors, baseline, trace, harms }: Run): StageListing | undefined {
  const checksIn = (all: Actors) =>
    Object.values(ownedBy(members, all))
      .map(checksOf)
      .find((own) => own.length > 0) ?? [];
  const lines = checksIn(actors);
  if (lines.length === 0) return undefined;
  const [blame] = Object.entries(ownedBy(members, actors)).flatMap(
    ([address, actor]) => blameOf(address, actor, trace) ?? [],
  );
  return {
    lines: markChanges(lines, baseline ? checksIn(baseline) : lines),
    ...(blame && harms.length > 0 && { blame }),
  };
}

function listingOf(program: Program, { words }: Run): ProgramCode {
  return programCode(program) ?? describe(program, words);
}

/** A corrected machine has the id of the faulty one, without its suffix. */
function isVersionOf(original: ProgramCode, { main }: ProgramCode): boolean {
  return [main, `${main}AsWritten`].includes(original.main);
}

function isSameCode(a: ProgramCode, b: ProgramCode): boolean {
  return (
    a.main === b.main &&
    a.lines.length === b.lines.length &&
    a.lines.every(({ at }, line) => String(at) === String(b.lines[line]!.at))
  );
}

/** @param listings the same code, for each process that runs it. In a run with harm, the first flaw to show is blamed. */
function shown(
  listings: readonly ProgramCode[],
  members: readonly string[],
  run: Run,
  roles: readonly BoxRole[],
  isNarrow = roles.filter(({ tier }) => tier === 'code').length >= 3,
): StageListing {
  const textsOf = ({ lines }: ProgramCode) => lines.map((line) => fit(line, isNarrow));
  const listing = listings[0]!;
  const original = run.baseline && programCode(programOf(members, run.baseline, run.trace, roles, run.whoIs));
  const lines = markChanges(textsOf(listing), textsOf(original && isVersionOf(original, listing) ? original : listing));
  const [blame] = listings
    .flatMap((own) => own.lines.map(({ flaw }, line) => ({ line, found: flaw?.() })))
    .flatMap(({ line, found }) => (found ? [{ line, from: instantOf(found.from), note: found.note }] : []))
    .sort((a, b) => a.from.seq - b.from.seq);
  return blame && run.harms.length > 0 ? { lines, blame } : { lines };
}

/** @returns how many characters fit on a line. */
function widthOf(isNarrow: boolean, hasValue: boolean): number {
  if (isNarrow) return hasValue ? 26 : 30;
  return hasValue ? 34 : 40;
}

/** @returns the first wording that fits, without its comment if need be. */
function fit({ text, values }: Line, isNarrow: boolean): string {
  const width = widthOf(isNarrow, values !== undefined);
  const wordings = [text].flat();
  const bare = wordings.map((wording) => wording.replace(/ {2}# .*/, ''));
  return [...wordings, ...bare].find(({ length }) => length <= width) ?? `${bare.at(-1)!.slice(0, width - 1)}…`;
}

function valuesOf({ values }: Line, deaths: readonly Instant[]): Track<Status | null> {
  const track: Track<Status | null> = [];
  if (!values) return track;
  const changes = [...values(), ...deaths.map((from) => ({ from, value: null }))];
  let isForgotten = false;
  for (const { from, value } of changes.sort((a, b) => a.from.seq - b.from.seq)) {
    // A value that a dead process had can't go stale.
    isForgotten = value === null || (isForgotten && value.text === track.at(-2)?.[2]?.text && value.tone !== 'calls');
    if (value === null ? track.length > 0 : !isForgotten) setValue(track, from, value);
  }
  return track;
}

/** @returns by caller, the steps at which a service starts to work on its call. */
function servedSteps({ trace }: Run): Map<string, Step[]> {
  const served = new Map<string, Step[]>();
  for (const step of stepsOf(trace)) {
    if (step.event.type !== 'call' || !(emits(step, 'work') || emits(step, 'draw'))) continue;
    const caller = participantOf(textOf(step.event, 'from') ?? '');
    served.set(caller, [...(served.get(caller) ?? []), step]);
  }
  return served;
}

function placesOf(
  program: Program,
  listing: ProgramCode,
  run: Run,
  served: readonly Step[],
): CrowdBox['places'][number] {
  const track: CrowdBox['places'][number] = [[0, 0, { line: -1, tone: 'done' }]];
  const positions = positionsOf(program, listing);
  const lock = Object.keys(program.own).find((address) => address.endsWith('/lock'));
  const lockSteps = lock === undefined ? [] : stepsOf(run.trace, lock);
  const markOf = ({ actor, to }: Step) => wordsFor(run.words, actor, to).mark;
  let hasStarted = false;
  positions.forEach(({ from, line, step }, at) => {
    hasStarted ||= line >= 0;
    if (!step) return setValue(track, from, { line: hasStarted ? listing.lines.length : -1, tone: 'done' });
    const held = lockSteps.findLast(({ seq }) => seq <= from.seq);
    const holds = markOf(step) === 'calls' && held !== undefined && markOf(held) === 'holds';
    const isServed = step.from === step.to && track.at(-1)![2].tone === 'holds';
    setValue(track, from, { line, tone: holds || isServed ? 'holds' : (toneByMark[markOf(step)] ?? 'done') });
    const start = served.find(({ seq }) => from.seq < seq && seq < (positions[at + 1]?.from.seq ?? Infinity));
    if (start && markOf(step) === 'calls') setValue(track, start, { line, tone: 'holds' });
  });
  return track;
}
