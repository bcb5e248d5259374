import { untrack } from 'svelte';
import { formatDuration } from '../../core/text/duration.ts';
import { requestFor, choose } from '../../lessons/kit/choose.ts';
import { defaultKnobs, type Knob } from '../../lessons/kit/knobs.ts';
import { familyKey, type RunAddress, usualRun } from '../address/address.ts';
import type { ExploreState } from '../pages/explore/visit.svelte.ts';
import { valueText, settingText } from '../views/knobs/knob-text.ts';
import { type Branch, createBranches, idOf, parentBranch, withBranch } from './branches.svelte.ts';
import { endingAt, lastChange, describeDecisions } from './decisions.ts';
import { variantTitle } from '../../lessons/kit/run-title.ts';

export type RunHistory = ReturnType<typeof createRuns>;

/** @returns how a run differs from the lesson's own, apart from decisions: `Refuse writes from old holders`, `Session timeout: 20 s`. */
export function describeChanges({ lesson, variant, knobs, seed }: RunAddress): string[] {
  const usual = defaultKnobs(lesson, variant);
  const turned = Object.entries(lesson.knobs).filter(([id]) => knobs[id] !== usual[id]);
  return [
    ...(variant === lesson.variants[0] ? [] : [variantTitle(lesson, { variant, knobs, decisions: [] })]),
    ...turned.map(([id, knob]) => settingText(knob.label, roundedText(knob, knobs[id] ?? 0))),
    ...(seed === lesson.seed || turned.length > 0 ? [] : ['Another seed']),
  ];
}

/** A time between a knob's steps was drawn at random, so its last digits mean nothing to a reader. */
function roundedText(knob: Knob, value: number): string {
  const isDrawn = knob.unit === 'ms' && (value - knob.min) % (knob.step ?? 1) !== 0;
  return isDrawn ? formatDuration(value) : valueText(knob, value);
}

/** The runs that a reader can go back to: the lesson's own, the one with their settings, and its branches. */
export function createRuns(visit: ExploreState) {
  const { run } = $derived(visit);
  const family = $derived(familyKey(run));
  const usualKnobs = () => defaultKnobs(run.lesson, run.variant);
  const branches = $derived(createBranches(family, untrack(usualKnobs)));
  const made = $derived(requestFor(run).decisions);
  const parent = $derived(made.slice(0, made.length - lastChange(run.decisions).length));
  const usual = $derived({ ...run, ...usualRun(run.lesson) });
  const current = $derived.by((): Branch => {
    const above = parentBranch(branches.all, made)?.decisions.length ?? 0;
    const flights = visit.found?.index.flights;
    const name = flights ? describeDecisions(run.decisions.slice(above), { lesson: run.lesson, flights }) : '';
    return { decisions: made, name, isUnnamed: true };
  });
  const all = $derived(visit.found ? withBranch(branches.all, current) : branches.all);

  const list = $derived.by(() => {
    const changes = describeChanges(run).join('. ');
    const own = all.flatMap((branch) => {
      const isCurrent = idOf(branch.decisions) === idOf(made);
      const name = all.length === 1 ? changes : branch.name;
      return (isCurrent ? [run] : addressOf(branch)).map((address) => ({ address, name, isCurrent }));
    });
    const first = run.lesson.isStory ? 'the lesson’s run' : 'the first run';
    return changes === '' ? own : [{ address: usual, name: first, isCurrent: false }, ...own];
  });

  /** Stores a branch as soon as its messages can be named, which its parent run also allows. The steps of a drag aren't stored. */
  $effect(() => {
    const before = visit.found?.index.header;
    const isNext = before?.variant === run.variant.id && idOf(before.decisions ?? []) === idOf(parent);
    if ((visit.loader.current || isNext) && !visit.drag.isActive) untrack(() => branches.add(current));
  });

  /** @returns nothing for a stored branch that this lesson can't run. */
  function addressOf({ decisions: stored }: Branch): RunAddress[] {
    try {
      const { decisions } = choose(run.lesson, { ...requestFor(run), decisions: stored });
      return [{ ...run, decisions, beside: null }];
    } catch {
      return [];
    }
  }

  return {
    visit,
    get list() {
      return list;
    },
    get name() {
      return list.find(({ isCurrent }) => isCurrent)?.name ?? '';
    },
    get isUnsaved() {
      return branches.isUnsaved;
    },
    rename: (name: string) => branches.rename(current, name),
    /** Undoes the last decision, and deletes its branch unless the reader has named it. Without a decision, it goes back to the lesson's run. */
    undo(): void {
      const { atMs } = visit.cursor;
      if (made.length === 0) return describeChanges(run).length > 0 ? visit.go(usual) : undefined;
      const decisions = run.decisions.slice(0, parent.length);
      branches.remove(current);
      visit.go({ ...run, decisions, beside: null, atMs });
    },
    /** Moves the end of the branch's last fault. */
    resize(toMs: number): void {
      if (!visit.drag.isActive) branches.remove(current);
      visit.drag.move({ ...run, decisions: endingAt(run.decisions, toMs), atMs: null });
    },
  };
}
