/** Steps through a lesson with a presenter's clicker: a screen of prose at a time, and each experiment move by move. */
import { prefersReducedMotion } from 'svelte/motion';
import { isTaken } from '../../player/keys.ts';
import { focusOn, type LessonReading } from './reading.svelte.ts';

/** A step keeps the rest of the window in view, so that the eye can find its place again. */
const pageShare = 0.72;
const slackPx = 16;
/** The chapter bar covers this much of the window, with some room below it. */
const barPx = 52;

export function handleClicker(event: KeyboardEvent, reading: LessonReading): void {
  const isForward = event.key === 'ArrowRight' || event.key === 'PageDown';
  const isBack = event.key === 'ArrowLeft' || event.key === 'PageUp';
  if (!(isForward || isBack) || event.shiftKey || isTaken(event) || staysInPlace(event)) return;
  event.preventDefault();
  if (isForward) forward(reading);
  else back(reading);
}

/** Brings all of an experiment into view. */
export function frame(unit: HTMLElement): void {
  if (distanceTo(unit) !== 0) glide(distanceTo(unit));
}

/** Goes to the prose under an experiment, and keeps its verdict in view above that. From there, it goes on by a screen. */
export function readOn(unit: HTMLElement): void {
  const { top, bottom } = (unit.querySelector('[data-verdict]') ?? unit).getBoundingClientRect();
  // A verdict that stands beside the picture would leave no room for the prose.
  const end = Math.max(bottom, unit.getBoundingClientRect().bottom);
  const distance = Math.max(top - barPx, end - innerHeight * 0.45);
  glide(distance > slackPx ? distance : stride(Infinity));
  // A fix's listing may follow the figure, but it comes and goes with the run, and would take the focus with it.
  const next = unit.parentElement!.querySelector<HTMLElement>(`[id="${unit.id}"] ~ :not(.figure-listing)`);
  if (next) focusOn(next);
}

/** The arrows belong to an editor, and to code that scrolls sideways. */
function staysInPlace({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement)) return false;
  const scrolls = target.scrollWidth > target.clientWidth && /auto|scroll/.test(getComputedStyle(target).overflowX);
  return target.isContentEditable || (key.startsWith('Arrow') && scrolls);
}

function forward(reading: LessonReading): void {
  // A tall window reaches the end of the page with earlier experiments still in view.
  const isAtEnd = scrollY + innerHeight > document.documentElement.scrollHeight - slackPx;
  const unit = reading.units.find(({ element, interaction }) =>
    isAtEnd && interaction.isDone ? false : distanceTo(element) > -element.offsetHeight / 3,
  );
  const distance = unit ? distanceTo(unit.element) : Infinity;
  if (!unit || (distance > slackPx && !isAtEnd)) return glide(stride(distance));
  reading.touch(unit);
  if (unit.interaction.isDone) return readOn(unit.element);
  frame(unit.element);
  unit.interaction.advance();
}

function back({ units }: LessonReading): void {
  const distance = units.map(({ element }) => -distanceTo(element)).findLast((each) => each > slackPx);
  glide(-stride(distance ?? Infinity));
}

/** A last short step isn't worth a press of its own. */
function stride(distance: number): number {
  return distance < innerHeight - barPx ? distance : innerHeight * pageShare;
}

/** @returns how far to scroll until all of it is in view, or its top, if it's taller than the window. */
function distanceTo(unit: HTMLElement): number {
  const { top, bottom } = unit.getBoundingClientRect();
  const covered = Number.parseFloat(getComputedStyle(unit).scrollMarginTop);
  return Math.round(Math.min(top - covered, Math.max(0, bottom + 10 - innerHeight)));
}

function glide(top: number): void {
  scrollBy({ top, behavior: prefersReducedMotion.current ? 'instant' : 'smooth' });
}
