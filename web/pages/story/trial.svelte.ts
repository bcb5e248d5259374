import type { Figure } from '../../../core/frame/figure/figure.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { isWanted, type KnobGrip, type Offer, type Story, type ReaderTurn } from '../../../lessons/kit/story/story.ts';
import { createRunWorker, type RunJob } from '../../run/job.ts';
import { askOnce, failureMessage } from '../../worker.ts';
import type { Knobs } from '../../../core/trace/record.ts';

export type TurnState = ReturnType<typeof createTrial>;

/** What the reader does to the run of a story. Every state of a drag is a run of its own, made by a worker. */
export function createTrial(story: Story, turn: ReaderTurn) {
  let hand = $state.raw<Hand>({ taken: [], knobs: turn.knobs });
  const { taken, knobs } = $derived(hand);
  /** The one whose next lower step "just" asks about. */
  let dragged: KnobGrip | undefined;
  let tried = $state.raw<{ figure: Figure; html: string; isSought: boolean; isHarmed: boolean } | null>(null);
  const grips = $derived([turn, ...taken].flatMap((turned) => turned.grips));
  const { stepped } = turn;
  const [offered] = [turn, ...turn.offers].flatMap((turned) => turned.grips);
  /** The offer that the reader is asked to find, if it's one. */
  const wanted = turn.offers.find(({ words }) => turn.answers.some(({ when }) => when === `just ${words}`));
  /** How often the reader has pressed somebody, or let a handle go. */
  let tries = $state(0);
  let isFound = $state(false);
  /** The run has rested at what was to be found. A drag that passes over it doesn't count. */
  let hasSeenIt = $state(false);
  let isDragging = false;
  /** Where the reader had left the handle before asking for the answer. */
  let ownMs: number | undefined;
  /** One run at a time; of those wanted meanwhile only the last is made. */
  let [isRunning, isStale] = [false, false];
  let failure = $state('');
  const worker = createRunWorker<'try' | 'find'>();

  async function post(task: RunJob<'try' | 'find'>['task']): Promise<void> {
    try {
      const reply = await askOnce(worker, { lesson: story.id, variant: 'as-written', knobs, decisions: [], task });
      tried = isFound ? { ...reply, html: reply.html + compared(ownMs, reply.knobs[offered!.knob]!) } : reply;
      if (isFound) hand = { ...hand, knobs: reply.knobs };
      failure = '';
    } catch (error) {
      failure = failureMessage(error);
    }
    isRunning = false;
    if (isStale) run();
    noteRest();
  }

  function noteRest(): void {
    if (!isDragging && !isRunning && tried?.isSought) hasSeenIt = true;
  }

  const turnTo = (knob: string, value: number) => (hand = { ...hand, knobs: { ...knobs, [knob]: value } });
  const valueOf = (knob: string) => knobs[knob] ?? 0;
  const afterMs = ({ after }: KnobGrip) => (typeof after === 'string' ? valueOf(after) : after);

  /** What is said to a try. Nothing is said of a run that nobody has touched, unless there is something to drag from the start. */
  const spoken = () => (taken.length + turn.grips.length > 0 || stepped !== undefined ? turn.answers : []);

  function run(): void {
    isStale = isRunning;
    if (isRunning) return;
    isRunning = true;
    const grip = dragged ?? grips.at(-1);
    const oneLess = grip ? { [grip.knob]: valueOf(grip.knob) - grip.stepMs } : {};
    void post({ kind: 'try', endMs: story.figure.endMs, answers: spoken(), oneLess });
  }

  return {
    offers: turn.offers,
    stepped,
    get figure() {
      return tried?.figure ?? null;
    },
    /** What the story says to the last try. */
    get html() {
      return tried?.html ?? '';
    },
    get failure() {
      return failure;
    },
    get isHarmed() {
      return tried?.isHarmed ?? false;
    },
    /** The figure has an amber band, and the words take its colour. */
    get isAmiss() {
      return tried?.figure.bands.some(({ tone = 'waits' }) => tone === 'waits') ?? false;
    },
    get taken() {
      return taken;
    },
    /** What the reader has set; nothing until they have touched the run. */
    get changed() {
      return taken.length + turn.grips.length > 0 ? knobs : {};
    },
    /** What can be dragged, as instants of the run. */
    get grips() {
      return grips.map((grip) => {
        const fromMs = afterMs(grip);
        return {
          ...grip,
          valueMs: valueOf(grip.knob),
          atMs: fromMs + valueOf(grip.knob),
          minMs: fromMs + grip.minMs,
          maxMs: Math.min(fromMs + grip.maxMs, story.figure.endMs),
        };
      });
    },
    /** Where the knob that has steps stands. */
    get stepAt() {
      return Math.max(0, stepped?.steps.findIndex(({ value }) => value === valueOf(stepped.knob)) ?? 0);
    },
    set stepAt(at: number) {
      const value = stepped?.steps[at]?.value;
      if (!stepped || value === undefined) return;
      turnTo(stepped.knob, value);
      run();
    },
    /** Has the run there before the reader is. */
    prepare(): void {
      if (!tried) run();
    },
    press(offer: Offer): void {
      hand = pressed(turn.knobs, hand, offer);
      dragged = undefined;
      [tries, isFound] = [tries + 1, false];
      run();
    },
    letGo(): void {
      tries++;
      isDragging = false;
      noteRest();
    },
    /** After two tries of their own, a reader who is asked to find something can have it found. */
    get canFind() {
      if (tries < 2 || hasSeenIt) return false;
      if (wanted) return !taken.includes(wanted);
      return !isFound && turn.answers.some(isWanted) && offered !== undefined;
    },
    /** Takes that offer, or moves the handle there. */
    find(): void {
      if (wanted) {
        hand = pressed(turn.knobs, hand, wanted);
        return run();
      }
      if (!offered) return;
      ownMs = grips.length > 0 ? valueOf(offered.knob) : undefined;
      if (grips.length === 0)
        hand = pressed(
          turn.knobs,
          hand,
          turn.offers.find((offer) => offer.grips.includes(offered))!,
        );
      isFound = true;
      void post({ kind: 'find', endMs: story.figure.endMs, answers: turn.answers, grip: offered });
    },
    moveTo(knob: string, atMs: number): void {
      const grip = grips.find((grip) => grip.knob === knob);
      if (!grip) return;
      [dragged, isFound, isDragging] = [grip, false, true];
      turnTo(knob, atMs - afterMs(grip));
      run();
    },
  };
}

/** @returns how the reader's own try differs from what was found, as a sentence to append. */
function compared(ownMs: number | undefined, foundMs: number): string {
  if (ownMs === undefined || ownMs === foundMs) return '';
  const by = formatDuration(Math.abs(ownMs - foundMs));
  return ` Your ${formatDuration(ownMs)} was ${by} ${ownMs > foundMs ? 'more than it takes' : 'short'}.`;
}

/** The offers that a reader has taken, and where the knobs stand. */
export interface Hand {
  taken: readonly Offer[];
  knobs: Knobs;
}

/**
 * Takes an offer, or takes it back. Of two that set the same knob only the later one counts, and a knob that no offer sets any
 * more stands as at the start.
 */
export function pressed(start: Knobs, { taken, knobs }: Hand, offer: Offer): Hand {
  const isTaken = taken.includes(offer);
  const gone = taken.filter((other) => Object.keys(other.knobs).some((id) => id in offer.knobs));
  const kept = Object.entries(knobs).filter(([id]) => !gone.some((offer) => id in offer.knobs));
  return {
    taken: [...taken.filter((offer) => !gone.includes(offer)), ...(isTaken ? [] : [offer])],
    knobs: { ...start, ...Object.fromEntries(kept), ...(isTaken ? {} : offer.knobs) },
  };
}
