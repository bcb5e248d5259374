import type { Bill } from '../../analysis/facts/bills.ts';
import type { Heading } from '../../text/names.ts';
import type { Tone } from '../timeline/timeline.ts';
import type { StageCache } from './cache-data.ts';
import type { StageHerd } from './herd.ts';
import type { ScreenClock } from './screen-clock.ts';
import type { Lifetime, StageWatch, Status } from './status.ts';
import type { Instant, Track } from './track.ts';

export type { Lifetime, StageWatch, Status } from './status.ts';

/**
 * What the stage draws of a run: plain data, computed once from the trace by `core/pictures/stage/read`. It has three tiers, joined by wires.
 *
 *   above   what the code can't see into: ZooKeeper, services
 *   code    a card for each process, or one for a crowd
 *   below   what is at stake: stores, customers
 */
export interface Stage {
  /** From left to right within each tier, in the order of the timeline's lanes. */
  boxes: StageBox[];
  wires: StageWire[];
  /** Only in continuous time. Otherwise the steps have their `traffic`. */
  flights?: StageFlight[];
  /** The first is the run at rest before anything happens, and the last is its end. Their `seq` ascends strictly. */
  steps: StageStep[];
  /** What a box flips to. A box's machines are those with an actor in it, and the first of them is its main one. */
  machines?: StageMachine[];
  lock?: StageLock;
  /** Replaces the plain boxes. Whoever lays out or describes such a stage passes the painter of that name. */
  drawing?: StageDrawing;
  /** It has an author's long names, which headings wrap and keep clear of the padlock. */
  keepsNames?: boolean;
  /** It is one of a story's runs, which share a layout, and whose waits are long enough to watch. */
  isStory?: boolean;
  /** It shows somebody's own processes. Their cards have no code, and stand in a row. */
  isRecorded?: boolean;
  /** Its columns run the other way, with ZooKeeper at the left and what is at stake at the right. */
  isMirrored?: boolean;
  /** For a finished run that plays in continuous time. */
  clock?: ScreenClock;
}

export interface StageDrawing {
  /** Selects the drawing's painter. */
  name: string;
  /** What its builder has computed for its painter. */
  data: unknown;
  /** The ids of its frames that aren't boxes. A story can point at them too. */
  areas?: readonly string[];
}

/** The run's only lock, lease or leadership. A contender whose belief is false has a ghost of it. */
export interface StageLock {
  /** The card that really has it. */
  holder: Track<string | null>;
  contenders: string[];
  isLead?: boolean;
  /** Each contender's fencing token, if a store checks them. */
  tokens?: Track<number>[];
}

export type StageBox = ZooKeeperBox | PanelBox | CardBox | CrowdBox;
/**
 * Which column or row a box belongs to. Clients run the code that a run is about, and call the services. A `resource` is what
 * is at stake: a store, or the people who wait for an answer.
 */
export type Tier = 'service' | 'client' | 'resource';

interface BoxBase extends Heading {
  /** The participant, or a name for the group: `ana`, `zookeeper`, `callers`. */
  id: string;
  tier: Tier;
  /** The participants that it stands for. */
  members: string[];
  /** A fault of the whole box. */
  condition: Track<'frozen' | 'hung' | 'dead' | null>;
}

export interface ZooKeeperBox extends BoxBase {
  kind: 'zookeeper';
  /** The path that the znodes share, shown beside the name: `/lock`. */
  parent?: string;
  /** In the order of their creation. A parent is shown only in place of too many children, with their count. */
  znodes: StageZnode[];
  /** Only those of cards, and only in runs where a session is in danger. */
  sessions: StageSession[];
  watches: StageWatch[];
  /** Only in a story about one client's session. */
  closeUp?: StageCloseUp;
  /** Its znodes are drawn as a line of their owners' marks, without names or watches. */
  hidesRecipe?: boolean;
  /** How many watches the members of crowds have. Absent if they never set one, or queue for a semaphore. */
  crowdWatches?: Track<number>;
  /** For an ensemble of several. */
  servers: StageServer[];
  /** For a pool of workers, in place of the znodes. */
  pool?: StagePool;
}

export interface StageCloseUp {
  /** Pings included. One that is never answered has no end. */
  requests: SessionRequest[];
}

export interface SessionRequest extends Lifetime {
  /** `getData`, `ping`. */
  op: string;
  error?: string | undefined;
}

export interface StagePool {
  /** Absent if the workers only poll. */
  tasks?: Track<number>;
  claims?: Track<number>;
  /** Whether the newest task came after the workers had started. */
  added?: Track<boolean>;
  herd?: StageHerd;
  /**
   * The requests that wait for a server, oldest first: `w` for a worker's, `o` for the neighbour's, and `x` for one on which
   * the neighbour has timed out. Absent in a recording.
   */
  queue?: Track<string>;
  /** How the neighbour's last read has ended. */
  read?: Track<Status>;
}

export interface StageServer {
  id: string;
  name: string;
  /** `leads`, `follows`, `behind`, `dead`. */
  status: Track<Status>;
  /** Its own copy of the run's only znode. The copies are drawn in place of that znode. */
  copy?: Track<{ data: string; version: number }>;
  /** For a follower of a leader that never changes: what has last happened between them. `doubtful` means cut. */
  link?: Track<Status | null>;
  /** When a cut in that link was last mended. */
  mendedMs?: Track<number>;
  /** The cards that talk only to it. Their wires end at it. */
  clients: string[];
}

export interface StageZnode extends Lifetime {
  path: string;
  /** `lock-0001`, `/price`. */
  name: string;
  /** The box whose session owns it. Absent for a persistent znode. */
  owner?: string;
  /** The line under its name, or its data: `Ana’s, and first`, `$20`. The tone `holds` makes it green. */
  status: Track<ZnodeStatus>;
  /** The status is its data, and is set in larger type. */
  hasData?: boolean;
  /** It isn't deleted at its end, but a recording loses sight of it. */
  isTorn?: boolean;
}

export interface ZnodeStatus extends Status {
  /** Its owner has died or given up, without deleting it. */
  isLeftBehind?: boolean;
  /** It is left behind at the front of its line, for good. */
  isBlocking?: boolean;
}

export interface StageSession extends Lifetime {
  /** The card whose session it is. */
  owner: string;
  isExpired?: boolean;
  /** At each heartbeat: when its timeout runs out. ZooKeeper expires it at its next check. Empty in a recording. */
  expiresMs: Track<number>;
  /** Whether a heartbeat is overdue. */
  isLow: Track<boolean>;
}

/** A service, a store or a person. It shows its parts side by side. */
export interface PanelBox extends BoxBase {
  kind: 'panel';
  status: Track<Status | null>;
  parts: StagePart[];
  /** Up to two lines that decide what it accepts, such as the check of a fencing token. */
  listing?: StageListing;
}

export type StagePart =
  /**
   * What it holds now: `9 left`. `note` is set small beside it: `was 10`. A count of things has a `shelf`, which shows how many
   * of them are really there.
   */
  | {
      is: 'value';
      value: Track<Status & { note?: string; /** The value that was taken back. */ was?: string }>;
      /** The thing that the value is written on. */
      on?: StageThing;
      shelf?: Track<{ counted: number; real: number }>;
    }
  /** What orders a process's writes: a wall clock that is this far ahead, counters, or both. `phoned` is news that bypasses them. */
  | {
      is: 'clock';
      offsetMs?: number;
      counters: { label: string; value: Track<string> }[];
      phoned?: { by: string; to: string; atMs: number };
    }
  /** Each client's latest write to a store of one value, and the comparison that has decided between them. */
  | { is: 'rivals'; slots: { by: string; write: Track<RivalWrite> }[]; ruling: Track<Status & { note: string }> }
  /** What each replica has answered to a card. In a run with a reader, also what the card makes of that. */
  | { is: 'votes'; owner: string; votes: StageVote[]; result?: Track<PollResult> | undefined }
  /** A store that workers overwrite. `fence` is the highest token that it has seen, if it checks them. `name` tells it from others in its box. */
  | {
      is: 'page';
      name?: string;
      value: Track<StagePage>;
      fence?: Track<number>;
      refusal: Track<{ by: string; token?: number } | null>;
    }
  /**
   * A term that runs out, or null while there is none: `1 s left by Ana’s clock`. A card's has an `owner`, and a server's a `holder`.
   * Without `termMs`, the lock lasts as long as a connection.
   */
  | {
      is: 'countdown';
      label: string;
      short?: string;
      /** Under the reading of a large dial; `left` by default. */
      dialLabel?: string;
      termMs?: number;
      endsMs: Track<number | null>;
      owner?: string;
      holder?: Track<string | null>;
    }
  /** The requests that replicas vote on. */
  | { is: 'rounds'; replicas: number; rounds: StageRound[] }
  /** What it has done, such as charges or sales. The latest that fit are drawn. */
  | { is: 'entries'; entries: StageEntry[] }
  /** A ring for each worker, and the calls that wait for one. Without a `count`, it serves any number at once. `capacity` is in calls a second. */
  | { is: 'slots'; count?: number; jobs: StageJob[]; queue?: StageQueue; capacity?: number }
  /** One of a service's servers, which works on one call at a time, and its own queue. */
  | { is: 'instance'; name: string; jobs: StageJob[]; queue: StageQueue; isStalled: Track<boolean> }
  /** A caller's threads. A job is due at its timeout. */
  | { is: 'threads'; count: number; jobs: StageJob[]; queue: StageQueue }
  /** A dot for each that waits: `12 in the queue`. */
  | ({ is: 'queue'; label: string; tone?: Tone } & StageQueue)
  /** A dial for the timeout and the backoff of one call. `limit` is its number of tries. */
  | { is: 'tries'; limit?: number; tries: Track<StageTry> }
  /** A dot for each of the many calls that a process retries at once. */
  | { is: 'retries'; calling: Track<number>; sleeping: Track<number> }
  /** The latest call against its deadline. It takes its tone once it is overdue. */
  | { is: 'stopwatch'; deadlineMs: number; timeoutMs?: number; tone: Tone; call: Track<TimedCall> }
  | ({ is: 'cache' } & StageCache)
  /** A switch in the wire. One that trips on a share of its calls has no `limit`. */
  | {
      is: 'breaker';
      state: Track<SwitchState>;
      limit?: number;
      failures: Track<number>;
      refused: Track<number>;
      window?: StageWindow;
    }
  /** How much of a limit is used: `50 of 300 a minute`. */
  | { is: 'gauge'; label: string; limit: number; used: Track<number> }
  /** A small meter for each member of a crowd: `5 permits each`. */
  | { is: 'meters'; label: string; limit: number; used: Track<number>[] }
  /** Customers, numbered from 1, and the bills that are sent to them. */
  | { is: 'bills'; customers: number; bills: Bill[]; /** From when a missing bill will never come. */ closed?: Instant }
  /** A replica's timer, which fires `lateMs` after the first replica's, and how many items of its job are finished. */
  | { is: 'schedule'; fired?: Instant; lateMs: number; items: number; finished: Track<number> }
  /** A tick or a diamond for each of the latest calls: `+` and `-`. */
  | { is: 'outcomes'; latest: Track<string> }
  /** A client's own side of its session. A close-up may chart it over time. */
  | { is: 'patience'; owner: string; state: Track<Patience>; isCharted?: boolean }
  /** What clients get when they look a service up. */
  | { is: 'lookups'; result: Track<Status> }
  /** A parcel for each time that a card has read an address. */
  | { is: 'parcels'; owner: string; parcels: Track<StageParcel>[] }
  /** A tag with the cached value that a card believes. */
  | { is: 'price'; value: Track<Status> }
  | { is: 'stock'; first: number; value: Track<Status & { counted: number; real: number }> }
  | { is: 'report'; sheet: Track<ReportSheet> }
  /** A worker's copy of a report, while it has one. An old one that it has sent stays until its next run. */
  | { is: 'draft'; owner: string; editMs: number; sheet: Track<DraftSheet | null> }
  /** A holder's job, beside a count of the heartbeats or renewals that another thread has sent. */
  | {
      is: 'heartbeats';
      owner: string;
      /** What the job is called: `work`. */
      label: string;
      beats: Track<number>;
      /** A job that its deadline has ended stays, as far as it got. */
      work: Track<{ fromMs: number; toMs: number; hungMs?: number; deadlineMs?: number } | null>;
    }
  /** A number and its label: `45 refused`. It takes its tone once it is above 0. */
  | { is: 'count'; label: string; tone: Tone; count: Track<number> };

export interface RivalWrite extends Status {
  /** Its name in the run, if the text says what it stands for. */
  note?: string;
  fate: 'kept' | 'replaced' | 'dropped' | 'refused';
  /** When it reached the store, and how many writers had by then. */
  atMs: number;
  place: number;
  /** What the store goes by: `stamp` and `3 s`, or `version` and `v2`. */
  orderedBy: string;
  stamp: string;
  /** The version that it means to replace. */
  expects?: string;
}

export interface StageParcel extends Status {
  /** The version that was read, or the answer to the check of it: `read v0 at 3.0 s`, `still v0? no`. */
  tag: string;
  shortTag: string;
  isRefused?: boolean;
}

export interface StageVote {
  /** The replica's box. */
  node: string;
  /** Null while it is waited for. `isSilent` means that the wait has timed out. */
  answer: Track<(Status & { isSilent?: boolean }) | null>;
  /** What the replica has received after the write. */
  followUp: Track<{ verb: 'roll back' | 'resend'; version?: number | undefined }>;
  /** One of its OKs never arrived. */
  isLost: Track<boolean>;
  /** The write never reached it. */
  isMissed?: Track<boolean>;
}

/** `heard “failed”`, `saw $20`. */
export interface PollResult extends Status {
  verb: string;
  /** What it was based on, since more answers may arrive later: `1 OK in time`. */
  basis?: string;
}

export type StageThing = 'disk' | 'parcel' | 'phone' | 'key';

export type PartOf<Is extends StagePart['is']> = StagePart & { is: Is };

/** When a connected client will hang up unless ZooKeeper answers, or else the state of its session. */
export type Patience = number | 'connecting' | 'connected' | 'suspended' | 'expired' | 'closed';

/** A round of consensus. Replicas are numbered from 0. */
export interface StageRound {
  /** `acquire`, `renew`, `release`. */
  request: string;
  leader: number;
  proposed: Instant;
  /** By replica: when it stored the request, and when the leader counted its vote. */
  votes: { stored?: Instant; counted?: Instant }[];
  decided?: Instant;
}

export interface StagePage extends Status {
  /** The card that wrote it. */
  by?: string;
  /** When its writer began the work: `as of 12 s`. */
  note?: string;
}

/** A line is known by its writer. */
export interface ReportSheet {
  writers: string[];
  /** The lines that the last save has dropped. */
  erased: string[];
  /** Only if it checks versions. */
  version?: number;
  /** The save that it has refused since, and the version that this was copied from. */
  refused?: { by: string; version: number };
}

export interface DraftSheet {
  /** The last is the owner's own line, begun at `fromMs`. */
  writers: string[];
  fromMs: number;
  /** Somebody else has saved since the copy was made. */
  isOld: boolean;
  /** The version that was copied, if the report checks it. */
  version?: number;
}

export interface StageEntry {
  from: Instant;
  /** `charge 2`, `$10`. */
  label: string;
  /** `paid again`. With an empty text, the entry is a small chip that has only its label and this tone. */
  status: Track<Status>;
  /** A bar fills until then. */
  dueMs?: number;
  /** The attempt that made it, from 1: it stands at the end of that attempt's wire. */
  attempt?: number;
}

export interface StageQueue {
  length: Track<number>;
  /** How many of them nobody waits for any more. They are the oldest. */
  abandoned?: Track<number>;
  /** How many places are drawn: its limit, or its greatest length so far. */
  places?: number;
}

/** A wait of `forMs` that ends at `dueMs`, if it has a known end. */
export interface Timed {
  dueMs?: number;
  forMs?: number;
}

export interface TimedCall {
  fromMs: number;
  toMs?: number;
  end?: 'answered' | 'timed out' | 'failed';
  /** When kazoo will hang up, or has hung up, on a server that stays silent. */
  hangUpMs?: number;
  /** When a try first failed in a way that makes the retry look at its deadline. */
  checkedMs?: number;
}

export interface StageTry extends Timed {
  phase: 'idle' | 'calling' | 'sleeping' | 'answered' | 'failed' | 'timedOut';
  /** From 1. */
  attempt?: number;
}

export interface SwitchState extends Timed {
  position: 'closed' | 'open' | 'half-open';
  /** A recording doesn't show the position, so nothing is drawn. */
  isUnknown?: boolean;
}

/** What a breaker remembers. */
export interface StageWindow {
  /** An entry for every call when it ends. */
  calls: Track<'answered' | 'failed' | 'refused'>;
  /** Refused calls get a cached answer. */
  hasFallback: boolean;
  /** When it last started counting, and when it opened. */
  counting: Track<{ fromMs: number; toMs?: number }>;
  /** For how many milliseconds a call counts, if it ever expires. */
  keeps: number | 'cumulative' | 'consecutive';
  /** The percentage of failures that opens it. */
  opensAt?: number;
}

export interface StageJob extends Lifetime {
  /** From 0. */
  slot: number;
  dueMs?: number;
  /** Its id, by which flights find its slot. */
  call?: string;
  /** From when nobody waits for the answer. */
  abandoned?: Instant;
}

/** A lesson's code for what a process's machines do, or a reader's own code. */
export interface StageListing {
  lines: CodeLine[];
  /** The code that a fix has changed. */
  before?: string[];
  /** What the lines are, if they aren't code. */
  title?: string;
  /** How many lines are shown at a time; all by default. */
  window?: number;
  /** The line at fault, marked from when it goes wrong. Only a run with harm has one. */
  blame?: { line: number; from: Instant; /** What the line assumes, not the fix: `assumes I’m next`. */ note?: string };
}

export interface CodeLine {
  /** At most 60 characters in a lesson. */
  text: string;
  /** The characters that differ from the lesson's baseline. */
  changed?: [from: number, to: number];
}

export interface CardBox extends BoxBase {
  kind: 'card';
  /** What it believes. */
  status: Track<Status>;
  listing: StageListing;
  /** The current line, from 0; -1 before its code starts and after it ends. */
  line: Track<number>;
  /** For each line, the value beside it: `10`. `isFalse` marks one that is stale or that clashes with another. */
  values: Track<Status | null>[];
  /** The wait or work that the current line is in. */
  timer: Track<{ fromMs: number; toMs: number } | null>;
  /** What an order has taken from the shelf. A phantom was only in the count. */
  book?: Track<'real' | 'phantom' | null>;
  /** Such as a breaker's count of failures. At most one. */
  parts: StagePart[];
}

/** Many processes with the same code. Each is a dot on its current line. */
export interface CrowdBox extends BoxBase {
  kind: 'crowd';
  listing: StageListing;
  /** For each member. `line` is -1 before it starts, and the number of lines once it is done. */
  places: Track<{ line: number; tone: Tone }>[];
  /** For each member, if they retry. */
  tries?: Track<StageTry>[];
  /** For each member, if they have one call to make: how that has ended. */
  fates?: Track<'answered' | 'gave up' | 'died' | null>[];
}

/** Two boxes that exchange messages. */
export interface StageWire {
  /** The one that calls comes first. */
  between: [string, string];
  /** `up` by default. `down`: not connected. `cut`: the network is down. */
  state: Track<'up' | 'down' | 'cut'>;
  /** In a close-up, each server of an ensemble has a wire of its own. From 1. */
  server?: number;
  /** For a single call that is tried two to four times: each attempt gets a wire of its own, until the caller stops waiting. */
  attempts?: Lifetime[];
}

/** A `trial` is a call through a half-open breaker, a `refusal` comes from an open one, `cached` from a fallback, and nobody waits for a message that is `late`. */
export type FlightKind = 'call' | 'trial' | 'write' | 'heartbeat' | 'answer' | 'error' | 'refusal' | 'cached' | 'late';

/** A message, from its sending until it arrives or is lost. */
export interface StageFlight extends Lifetime {
  /** How long it takes if nothing holds it up. */
  forMs: number;
  /** An index into the stage's wires. */
  wire: number;
  /** It travels towards the wire's caller. */
  isReply: boolean;
  kind: FlightKind;
  label: string;
  /** The participant at the caller's end. */
  caller: string;
  /** The id of the call that it makes or answers. */
  call?: string;
  /** From when nobody waits for it. */
  abandonedMs?: number;
  /** It carries a whole report. */
  isPage?: boolean;
  /** When it is drawn leaving and arriving, by the stage's `clock`. */
  onScreenMs?: [number, number];
  /** Its label is drawn, however small the dots are. */
  isNamed?: boolean;
  isLost?: boolean;
}

/** Messages of one kind on one wire. `first` and `last` say when they were sent, in percent of the time since the step before. */
export type StageTraffic = [wire: number, kind: FlightKind, count: number, first: number, last: number];

/** One message, timer or fault. The picture at rest is the run after the record `seq`. */
export interface StageStep extends Instant {
  /** One plain sentence, or two short ones. */
  text: string;
  /** The box to look at. */
  focus: string;
  /** The line of that box's listing that the sentence is about, if that isn't its current line. */
  line?: number;
  /** In the order in which they travel; at most three. They stay where they arrive until the next step. */
  messages: StageMessage[];
  /** The other messages since the step before. They are seen only while this one plays. */
  traffic?: StageTraffic[];
  /** Harm is done in this step. */
  isHarm?: boolean;
  /** A fault begins or ends in this step, or the scenario hangs or slows something. */
  isFault?: boolean;
  /** A still picture of a run without harm shows this step. */
  isKey?: boolean;
  /** A state or a belief changes in this step. */
  isChange?: boolean;
  /** Sentences on what a text's `expect` lines name, if it happens in this step or before the next. */
  expected?: string;
  /** The author's notes from now until the next step. `text` ends with them. */
  notes?: string[];
  /** Its time of day, if the run has one: `02:14:07.25`. */
  clock?: string;
}

export interface StageMessage {
  /** Boxes. */
  from: string;
  to: string;
  /** `lock-0001 was deleted`. */
  label: string;
  /** A fallback of at most 14 characters. */
  short?: string;
  /** `calls`, or `harm` if it does harm, or `done` if nobody waits for it. */
  tone: Tone;
  /** Its send record. For a call that doesn't cross the network, the step that makes it. */
  sent: Instant;
  /** When it arrives or is lost. Absent if it's still on its way when the step ends: it then waits at the start of its wire. */
  ended?: Instant;
  isLost?: boolean;
  isError?: boolean;
  /** A write that arrives, and is turned away. */
  isRefused?: boolean;
  /** Its name in decisions, by which a reader drops or delays it. Absent if it doesn't cross the network. */
  name?: string;
  /** The attempt on whose wire it travels, from 1. */
  attempt?: number;
  /** The calls that it answers, if no step shows them. */
  request?: Pick<StageMessage, 'label' | 'sent'>;
}

/** A state machine, and every process that runs it. */
export interface StageMachine {
  /** The machine's id, which names its chart: `homemadeLock`. */
  id: string;
  /** It is a lock with several permits. */
  isSemaphore?: boolean;
  /** Each different change of state in the run, once. */
  moves: MachineMove[];
  actors: {
    box: string;
    name: string;
    /** The index of its latest move, whose `to` is its state. */
    moves: Track<number>;
    /** When each timer is due, by its id: `backoff@waiting`. Absent where the machine's actors are too many to name. */
    timers?: Record<string, Track<number | null>>;
  }[];
}

/** A step that changes a machine's state, spelled as in its record. */
export interface MachineMove {
  /** Null when the machine starts. */
  from: string | null;
  to: string;
  event: string;
  guard?: string;
}
