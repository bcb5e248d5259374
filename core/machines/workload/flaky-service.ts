/**
 * A service whose calls occasionally fail, and which can also go down, lose half its capacity, or hang.
 *
 * Statechart:
 *   * in any state  ──broke─────────────────▶ .down
 *                   ──hung──────────────────▶ .hanging
 *                   ──lostInstance──────────▶ .halfDown
 *                   ──restarted, recovered──▶ .well
 *                   ╌╌thawed, connect, worked, settled, slow, fails, failsNext╌╌
 *   ● deciding      ──always [neverFails]───▶ well
 *                   ──always [else]─────────▶ asking
 *     asking        ──drawn─────────────────▶ well
 *     well          ──call [isDue]──────────▶ asking
 *                   ──fails─────────────────▶ deciding
 *                   ╌╌call╌╌
 *     down          ╌╌call, connect╌╌
 *     halfDown
 *     ● atLost      ──call──────────────────▶ atOther
 *       atOther     ──call──────────────────▶ atLost
 *     hanging       ╌╌call, worked, settled╌╌
 *
 * While it is healthy, calls fail independently with the same probability. It draws once per failure for the number of
 * successes before the next, which gives the same distribution as one draw per call. While it hangs, it holds calls and
 * answers them late or never, but its kernel still accepts connections. While it is down, connections and calls are
 * refused. Calls alternate between two instances, so losing one fails every second call. It answers at once unless it
 * is told to be `slow`, and serves any number of calls concurrently. With `forwardsAs`, layers below it do the work,
 * in turn if it has `instances`, and a call that they turn away is throttled.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", whose breaker stands before such a service.
 */

import { setup } from 'xstate';
import { appended } from '../appended.ts';
import {
  accepted,
  unavailableStatus,
  type Connected,
  type ConnectAsked,
  type Asking,
  type Call,
  type Cancel,
  type Settled,
} from '../calls/layer.ts';
import { naturalLog } from '../reproducible-math.ts';
import { planAction, updates, emits, types, post } from '../plan.ts';
import type { Plan, Post, Work, Worked, DrawResult } from '../plan.ts';

interface FlakyServiceInput {
  /** The probability that a call fails while the service is healthy. */
  failing: number;
  /** Its own address, if it passes calls on to a layer below. Wires: call, cancel and slow. */
  forwardsAs?: string;
  /** With `forwardsAs`: the actors below, which get its calls in turn. */
  instances?: readonly string[];
  /** How long a throttled caller is asked to wait, if the layer below doesn't say. */
  retryAfterMs?: number;
  /**
   * It behaves as an HTTP server does. A failing call takes as long as any other, even one that arrives while it hangs.
   * Going down leaves its calls unanswered, and refuses new connections. By default, each of these is an immediate error.
   */
  isHttp?: boolean;
}

interface FlakyServiceContext extends FlakyServiceInput {
  /** How many calls succeed before the next failure. */
  wellFor: number;
  /** How long a call takes. */
  serviceMs: number;
  serving: readonly Held[];
  /** How many calls it has started work on. */
  started: number;
  /** Calls that arrived or finished while it hung and are still unanswered, oldest first. */
  held: readonly Held[];
  /** Failures that are due whatever the probability, in order. */
  toFail?: readonly (Doom & { calls: number })[];
}

/** With a `status`, the call is going to fail. */
type Doom = { status?: number | undefined; retryAfterMs?: number | undefined };
type Held = Asking & Pick<Call, 'payload'> & Doom & { isDone?: true };

type Asked = { type: 'call' } & Asking;
/** This many of the oldest hanging calls are answered after all. */
type Thawed = { type: 'thawed'; calls: number };

/** From now on every call is refused. With `failsHeld`, so are the calls that it has held while it was hanging. */
type Broke = { type: 'broke'; failsHeld?: true };
/** From now on a call takes this long. */
type Slow = { type: 'slow'; serviceMs: number };
/** From now on a call fails with this probability. */
type Fails = { type: 'fails'; failing: number };
type FailsNext = { type: 'failsNext'; calls: number; status: number; retryAfterMs?: number };

type FlakyServiceEvent =
  | Asked
  | ConnectAsked
  | DrawResult
  | Thawed
  | Worked
  | Settled
  | Slow
  | Fails
  | FailsNext
  | Broke
  /** From now on nothing is answered, or every second call is refused. */
  | { type: 'hung' | 'lostInstance' }
  /** It is healthy again. `recovered` answers the held calls, and `restarted` drops them. */
  | { type: 'recovered' | 'restarted' };

type FlakyServiceEffect =
  | { type: 'draw' }
  | Work
  | Call
  | Cancel
  | Slow
  | Post<{ type: 'throttled'; call: string; retryAfterMs: number }>
  | Post<Connected>
  | Post<{ type: 'refused'; call: string; of: 'connect' }>
  | Post<{ type: 'answered'; call: string; value?: string }>
  | Post<{ type: 'refused'; call: string; error: ServiceError; definite: boolean } & Doom>;

type ServiceError = 'broken' | 'refused';

type Step = Plan<FlakyServiceContext, FlakyServiceEffect>;

const act = planAction<FlakyServiceContext, FlakyServiceEvent, FlakyServiceEffect>;

export const flakyServiceMachine = setup({
  types: types<FlakyServiceInput, FlakyServiceContext, FlakyServiceEvent, FlakyServiceEffect>(),
  guards: {
    neverFails: ({ context }) => context.failing <= 0,
    isDue: ({ context }) => context.wellFor === 0 && !context.toFail?.length,
  },
  actions: {
    draw: act((): Step => emits({ type: 'draw' })),
    note: act(({ failing }, { draw }: { draw: number }) => updates({ wellFor: successesBeforeFailure(failing, draw) })),
    serve: act((context, event: Asked) => {
      const { doom, ...counts } = admit(context);
      const { change, effects } = serve(context, [doom ? { ...event, ...doom } : event]);
      return { change: { ...counts, ...change }, effects };
    }),
    fail: act((context, { call, from }: Asked) =>
      context.isHttp ? serve(context, [{ call, from, status: unavailableStatus }]) : emits(refused({ call, from })),
    ),
    failNext: act(({ toFail = [] }, event: FailsNext) =>
      updates({ toFail: [...toFail, { calls: event.calls, ...doomOf(event) }] }),
    ),
    answer: act((context, event: Worked | Settled) => {
      const { done, serving } = finish(context, idOf(event));
      return { change: { serving }, effects: done.map((asking) => replyTo(asking, event, context.retryAfterMs)) };
    }),
    keep: act((context, event: Worked | Settled) => {
      const { done, serving } = finish(context, idOf(event));
      return updates({
        serving,
        held: [...context.held, ...done.map((asking): Held => ({ ...asking, isDone: true }))],
      });
    }),
    drop: act(({ serving, held, forwardsAs, isHttp }, { failsHeld }: Broke) => {
      const cancels = forwardsAs ? serving.map(({ call }): Cancel => ({ type: 'cancel', call })) : [];
      if (isHttp) return { change: { serving: [], held: [] }, effects: cancels };
      const refusals = [...serving, ...(failsHeld ? held : [])].map((asking) => refused(asking));
      return { change: { serving: [], held: failsHeld ? [] : held }, effects: [...refusals, ...cancels] };
    }),
    slowDown: act(({ forwardsAs }, { type, serviceMs }: Slow) => ({
      change: { serviceMs },
      effects: forwardsAs ? [{ type, serviceMs }] : [],
    })),
    worsen: act((_, { failing }: Fails) => updates({ failing, wellFor: failing > 0 ? 0 : Infinity })),
    refuse: act(({ isHttp }, event: Asked) => emits(refused(event, isHttp ? 'refused' : 'broken'))),
    accept: act((_, event: ConnectAsked) => emits(accepted(event))),
    refuseConnection: act((_, { call, from }: ConnectAsked) =>
      emits(post(from, { type: 'refused', call, of: 'connect' })),
    ),
    hold: act((context, { call, from }: Asked) => {
      const { doom, ...counts }: Admission = context.isHttp || context.toFail?.length ? admit(context) : {};
      return updates({ ...counts, held: appended(context.held, { call, from, ...doom }) });
    }),
    thaw: act((context, { calls }: Thawed) => answerHeld(context, calls)),
    forget: act((): Step => updates({ serving: [], held: [] })),
    thawAll: act((context) => answerHeld(context, context.held.length)),
  },
}).createMachine({
  id: 'flakyService',
  context: ({ input }) => ({ wellFor: Infinity, serviceMs: 0, serving: [], started: 0, held: [], ...input }),
  initial: 'deciding',
  on: {
    broke: '.down',
    hung: '.hanging',
    lostInstance: '.halfDown',
    restarted: { target: '.well', actions: 'forget' },
    recovered: { target: '.well', actions: 'thawAll' },
    thawed: { actions: 'thaw' },
    connect: { actions: 'accept' },
    worked: { actions: 'answer' },
    settled: { actions: 'answer' },
    slow: { actions: 'slowDown' },
    fails: { actions: 'worsen' },
    failsNext: { actions: 'failNext' },
  },
  states: {
    deciding: { always: [{ guard: 'neverFails', target: 'well' }, { target: 'asking' }] },
    asking: {
      tags: 'holds',
      description: 'is well',
      entry: 'draw',
      on: { drawn: { target: 'well', actions: 'note' } },
    },
    well: {
      tags: 'holds',
      description: 'is well',
      on: {
        call: [{ guard: 'isDue', target: 'asking', actions: 'fail' }, { actions: 'serve' }],
        fails: { target: 'deciding', actions: 'worsen' },
      },
    },
    down: {
      tags: 'lost',
      description: 'refuses every call',
      entry: 'drop',
      on: { call: { actions: 'refuse' }, connect: { actions: 'refuseConnection' } },
    },
    halfDown: {
      tags: 'doubtful',
      description: 'refuses every second call',
      initial: 'atLost',
      states: {
        atLost: { on: { call: { target: 'atOther', actions: 'refuse' } } },
        atOther: { on: { call: { target: 'atLost', actions: 'serve' } } },
      },
    },
    hanging: {
      tags: 'still',
      description: 'hangs',
      on: { call: { actions: 'hold' }, worked: { actions: 'keep' }, settled: { actions: 'keep' } },
    },
  },
});

/** The number of successes before a failure, which is geometrically distributed. */
function successesBeforeFailure(failing: number, draw: number): number {
  return failing >= 1 ? 0 : Math.floor(naturalLog(1 - draw) / naturalLog(1 - failing));
}

type Admission = Partial<Pick<FlakyServiceContext, 'wellFor' | 'toFail'>> & { doom?: Doom };

function doomOf({ status, retryAfterMs }: Doom): Doom {
  return { ...(status && { status }), ...(retryAfterMs && { retryAfterMs }) };
}

/** Counts a call that arrives. @returns the new counts, and how the call is to fail, if it is. */
function admit({ toFail = [], wellFor, failing, isHttp }: FlakyServiceContext): Admission {
  const next = toFail[0];
  if (next)
    return {
      doom: doomOf(next),
      toFail: next.calls > 1 ? toFail.with(0, { ...next, calls: next.calls - 1 }) : toFail.slice(1),
    };
  // It can't draw while it hangs, so the next failure follows at the mean distance.
  return isHttp && wellFor === 0
    ? { doom: { status: unavailableStatus }, wellFor: Math.round(1 / failing) - 1 }
    : { wellFor: wellFor - 1 };
}

function answerHeld(context: FlakyServiceContext, calls: number): Step {
  const { change, effects } = serve(context, context.held.slice(0, calls));
  return { change: { ...change, held: context.held.slice(calls) }, effects };
}

/** Answers at once what takes no time, or is done. */
function serve(context: FlakyServiceContext, calls: readonly Held[]): Step {
  const { serviceMs, serving, forwardsAs, instances, started, isHttp } = context;
  const routeOf = (index: number) => instances && { to: instances[(started + index) % instances.length]! };
  const takesTime = ({ isDone, status }: Held) =>
    !isDone && (status ? isHttp && serviceMs > 0 : serviceMs > 0 || forwardsAs !== undefined);
  // A call with a payload is a real request, and the bank below needs all of it.
  const begin = ({ call, status, ...rest }: Held, index: number): FlakyServiceEffect =>
    forwardsAs && !status
      ? { ...(rest.payload && rest), type: 'call', call, from: forwardsAs, ...routeOf(index) }
      : { type: 'work', id: call, forMs: serviceMs, ...(status && { status }) };
  const begun = calls.filter(takesTime).map((held) => ({ call: held.call, from: held.from, ...doomOf(held) }));
  return {
    change: { serving: serving.concat(begun), started: started + begun.length },
    effects: calls.map((call, index) => (takesTime(call) ? begin(call, index) : answered(call))),
  };
}

/** Forwarded calls have unique ids and finish oldest first, so a backlog of thousands needn't be searched to its end. */
function finish({ serving, forwardsAs }: FlakyServiceContext, id: string): Record<'done' | 'serving', Held[]> {
  const at = forwardsAs ? serving.findIndex(({ call }) => call === id) : -1;
  // `toSpliced` copies more slowly.
  if (at !== -1) return { done: [serving[at]!], serving: serving.slice(0, at).concat(serving.slice(at + 1)) };
  return { done: serving.filter(({ call }) => call === id), serving: serving.filter(({ call }) => call !== id) };
}

const idOf = (event: Worked | Settled): string => (event.type === 'worked' ? event.id : event.call);

function replyTo(asking: Held, event: Worked | Settled, waitMs = 0): FlakyServiceEffect {
  if (event.type === 'worked') return answered(asking);
  if (event.outcome.type === 'succeeded') return answered(asking, event.outcome.value);
  return post(asking.from, {
    type: 'throttled',
    call: asking.call,
    retryAfterMs: event.outcome.retryAfterMs ?? waitMs,
  });
}

function answered(held: Held, value?: string): FlakyServiceEffect {
  if (held.status) return refused(held);
  return post(held.from, { type: 'answered', call: held.call, ...(value && { value }) });
}

function refused({ call, from, ...held }: Held, error: ServiceError = 'broken'): FlakyServiceEffect {
  return post(from, { type: 'refused', call, error, definite: error === 'refused', ...doomOf(held) });
}
