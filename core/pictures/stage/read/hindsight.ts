/** A finished run goes through the same fold as an open one. A second pass then does what needs the whole run. */

import { ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { Lifetime, Stage, StagePart, StageWire } from '../stage.ts';
import { instantOf } from '../track.ts';
import { Feed } from '../../../trace/feed.ts';
import { stageCode } from './code-box.ts';
import { addressesOf } from './actors.ts';
import { ownedBy } from './actors.ts';
import { runsSource, withoutUnvisited } from './code/source.ts';
import { dropForecasts, revised } from './open-tracks.ts';
import { finishedCast } from './hindsight/finished-cast.ts';
import { livesOf, reviseZooKeeper } from './hindsight/zookeeper.ts';
import { tellingMachines } from './machines.ts';
import { openStage } from './open-stage.ts';
import type { BoxRole } from './roles.ts';
import type { Run } from './run.ts';

/** @param cardFeed as in `openStage`. @returns the stage without its steps. */
export function finishedStage(run: Run, cardFeed?: Feed): Stage {
  const feed = new Feed();
  const cast = finishedCast(feed, run);
  const stage = openStage(feed, cast, stageCode(run), cardFeed);
  const lives = livesOf(feed, cast);
  for (const record of run.trace.records) feed.push(record);
  for (const box of stage.boxes) {
    if (box.kind === 'crowd' && runsSource(run, box)) Object.assign(box, withoutUnvisited(box));
    if (box.kind === 'card' && run.scene?.code?.includes(box.id) === false) box.listing = { lines: [] };
    if (run.trace.header.ownCode && (box.kind === 'card' || box.kind === 'crowd')) box.listing.title = 'Requests';
    if (box.kind === 'zookeeper') reviseZooKeeper(box, run, stage.boxes, lives);
    if (box.kind === 'card' || box.kind === 'panel') box.parts = finishedParts(box.parts, run.endMs);
  }
  splitAttempts(stage, run);
  return { ...stage, machines: tellingMachines(stage, run.scene?.machine) };
}

function finishedParts(parts: readonly StagePart[], endMs: number): StagePart[] {
  for (const part of parts) {
    if (part.is === 'value') dropForecasts(part.value, endMs);
    if (part.is === 'gauge') dropForecasts(part.used, endMs);
  }
  return parts.flatMap(revised);
}

/** Gives each attempt a wire of its own, where a card has a single service. */
function splitAttempts({ boxes, wires }: Stage, run: Run): void {
  const calledOn = ({ between }: StageWire) => boxes.find(({ id }) => id === between[1])!;
  for (const box of boxes) {
    const [wire, another] = wires.filter((own) => own.between[0] === box.id && calledOn(own).tier === 'service');
    const attempts = wire && !another && calledOn(wire).kind === 'panel' && attemptsOf(run, box);
    if (attempts) wire.attempts = attempts;
  }
}

/** @returns the attempts of a card that handles a single call, if there are two to four. */
function attemptsOf(run: Run, card: BoxRole): Lifetime[] | undefined {
  const attempts = run.trace.header.ownCode ? requestsOf(run) : retriesOf(run, card);
  return attempts.length >= 2 && attempts.length <= 4 ? attempts : undefined;
}

function requestsOf({ trace }: Run): Lifetime[] {
  const requests = [...ownRequestsOf(trace).values()];
  if (requests.some(({ sent }, index) => sent.event['attempt'] !== index + 1)) return [];
  return requests.map(({ sent, ended }) => ({ from: instantOf(sent), ...(ended && { to: instantOf(ended) }) }));
}

function retriesOf(run: Run, card: BoxRole): Lifetime[] {
  const own = ownedBy(card.members, run.actors);
  const [retry, another] = addressesOf(own, 'retry');
  const steps = retry && !another ? stepsOf(run.trace, retry) : [];
  if (steps.filter(({ event }) => event.type === 'call').length !== 1) return [];
  const attempts: Lifetime[] = [];
  for (const step of steps) {
    const last = attempts.at(-1);
    if (last && step.from !== step.to) last.to ??= instantOf(step);
    if (!step.effects.some(({ type }) => type === 'call')) continue;
    if (last) last.to ??= instantOf(step);
    attempts.push({ from: instantOf(step) });
  }
  return attempts;
}
