/**
 * Every flag of the command line. Its parsing, its type in `Options`, the commands that take it, its help and its line in
 * docs/commands all follow from its row. After a change, run `npm run manual -- --update docs/commands`.
 */

export type CommandName =
  | 'site'
  | 'lessons'
  | 'exercise'
  | 'run'
  | 'break'
  | 'figure'
  | 'check'
  | 'watch'
  | 'try'
  | 'serve'
  | 'open'
  | 'who';

/** The headings under which a command lists those flags that apply to only one of its uses. */
const headings = {
  'exercise/real': 'On a real ZooKeeper',
  'run/lesson': 'For a lesson',
  'run/real': 'On a real ZooKeeper',
  'break/lesson': 'For a lesson',
  'figure/lesson': 'For a lesson',
  'figure/page': 'For a page',
  'check/pages': 'For pages, scenario files and designs',
  'watch/real': 'To observe ZooKeeper too',
  'serve/ensemble': 'For a simulated ensemble',
  'serve/test': 'To test a program against that ensemble',
  'serve/http': 'For an HTTP service',
  'who/real': 'To connect',
} satisfies Record<`${CommandName}/${string}`, string>;

/** Where a flag is listed: directly under a command, under one of its headings, or under the program itself. */
type FlagGroup = CommandName | keyof typeof headings | 'zootrope';

interface Flag {
  /** The name of its value in the help. A flag without one is a switch. */
  value?: string;
  multiple?: true;
  short?: string;
  /** The commands that take it, with what it means to them, in Markdown. A meaning may name the value differently. */
  meanings: readonly { in: readonly FlagGroup[]; value?: string; says: string }[];
}

const connecting = ['exercise/real', 'run/real', 'watch/real', 'who/real'] as const;

/** The help lists flags in this order. */
const table = {
  port: {
    value: 'N',
    meanings: [
      { in: ['site'], says: 'Listens on this port. The default is 4173, and 0 takes any free port.' },
      { in: ['watch'], says: 'Serves the page on this port. The default is 4174, or any free port if that is taken.' },
      {
        in: ['serve/ensemble'],
        says: 'Gives the first server this port, and the others the next ones. The default is 2181, and 0 takes any free ports.',
      },
      { in: ['serve/http'], says: 'Listens on this port instead of any free one.' },
    ],
  },
  host: {
    value: 'ADDRESS',
    meanings: [
      {
        in: ['site', 'serve/ensemble'],
        says: 'Listens on this address. With the default, 127.0.0.1, only this machine can connect.',
      },
    ],
  },
  servers: { value: 'N', meanings: [{ in: ['serve/ensemble'], says: 'Starts 1, 3 or 5 servers. The default is 1.' }] },
  'tick-time': {
    value: 'MS',
    meanings: [
      {
        in: ['serve/ensemble'],
        says: 'Sets the length of a tick, from 10 ms to an hour. The default is 2000. A session timeout is 2 to 20 ticks, and sessions expire on a tick.',
      },
    ],
  },
  'max-connections': {
    value: 'N',
    meanings: [
      {
        in: ['serve/ensemble'],
        says: "Limits the connections from one address to one server. The default, 0, sets no limit, whereas ZooKeeper's `maxClientCnxns` defaults to 60.",
      },
    ],
  },
  script: {
    value: 'FILE',
    meanings: [
      {
        in: ['serve/test'],
        says: 'Injects the [faults](docs/faults.md) in this file, one on each line, such as `2 s: expire ana`.',
      },
    ],
  },
  check: {
    value: 'RULE',
    multiple: true,
    meanings: [
      {
        in: ['serve/test'],
        says: 'Checks the writes. With `/report under /lock`, a client must hold /lock to write /report.',
      },
      {
        in: ['try'],
        says: 'Judges the program by its writes. With `/report under /lock`, a client must hold /lock to write /report. The faults are chosen for the first rule.',
      },
    ],
  },
  control: {
    value: 'PORT',
    meanings: [
      {
        in: ['serve/test', 'serve/http'],
        says: 'Accepts faults over HTTP, from this machine only. Port 0 takes any free one.',
      },
    ],
  },
  answer: { value: 'JSON', meanings: [{ in: ['serve/http'], says: 'Sets the body of a successful response.' }] },
  'lost-as': {
    value: 'HOW',
    meanings: [
      {
        in: ['serve/http'],
        says: 'Shows a lost message as `silence` (the default), a `reset`, or a `stall` or `cut` in the body.',
      },
    ],
  },
  limit: {
    value: 'TIME',
    meanings: [
      {
        in: ['try'],
        says: 'Limits how long the first run may take. A run with a fault gets as long as the first took, plus this time, and counts as broken if it needs more. The default is 30s, and the maximum is an hour.',
      },
    ],
  },
  store: {
    value: 'FILE',
    meanings: [{ in: ['exercise'], says: "Replaces the store's starting code, in an exercise that has a store." }],
  },
  steps: {
    meanings: [
      {
        in: ['exercise'],
        says: 'Prints the failing run step by step before the verdict. If no run fails, it prints a run without faults.',
      },
      {
        in: ['run'],
        says: 'Prints the run step by step before the verdict. A lesson or a scenario is told in at most 120 steps, with repeated events combined.',
      },
    ],
  },
  another: { multiple: true, meanings: [{ in: ['break'], says: 'Looks for a different kind of harm.' }] },
  longer: { multiple: true, meanings: [{ in: ['break'], says: 'Searches five times as long.' }] },
  view: {
    value: 'VIEW',
    meanings: [
      {
        in: ['figure'],
        says: "Draws the `timeline`, `stage`, `messages` (the sequence diagram), `statechart`, or a lesson's `ending`. The default is the timeline, or the stage for a primer.",
      },
    ],
  },
  format: {
    value: 'FORMAT',
    meanings: [
      {
        in: ['figure'],
        says: 'Writes `svg` (the default), `html` or `mermaid`. Mermaid can show only the messages or the statechart.',
      },
    ],
  },
  machine: {
    value: 'NAME',
    meanings: [
      {
        in: ['figure'],
        says: "Draws the statechart of a participant or of one of Zootrope's machines, such as `ana`, `session` or `ana/session`.",
      },
      {
        in: ['figure'],
        value: 'FILE[#EXPORT]',
        says: 'Draws the statechart of your own XState machine, from JSON or from a module. The module is run.',
      },
    ],
  },
  at: {
    value: 'TIME|SCREEN',
    meanings: [
      {
        in: ['figure'],
        says: "Shows the run up to a time, such as 12s or 800ms, or up to the lesson's screen with this number. By default, a stage or a statechart shows the expected moment or the first harm, and other views show the whole run.",
      },
    ],
  },
  narrow: { meanings: [{ in: ['figure'], says: 'Lays an SVG out for a phone.' }] },
  seed: {
    value: 'N',
    meanings: [
      {
        in: ['run', 'figure'],
        says: 'Seeds the random numbers of a lesson or a scenario, from 0 to 4294967295. Each lesson has its own default.',
      },
      { in: ['break/lesson'], says: "Seeds the random numbers. The default is the lesson's own seed." },
      { in: ['serve/http'], says: 'Seeds the random numbers that decide the latencies, and which calls fail.' },
    ],
  },
  set: {
    value: 'NAME=VALUE',
    multiple: true,
    meanings: [
      {
        in: ['run/lesson', 'break/lesson', 'figure/lesson'],
        says: 'Changes one of the settings that `zootrope lessons LESSON` lists.',
      },
    ],
  },
  decide: {
    value: 'FAULT',
    multiple: true,
    meanings: [
      {
        in: ['run/lesson', 'figure/lesson'],
        says: 'Adds a [fault](docs/faults.md), as a sentence such as `2 s: pause ana for 6 s`, or in the short form that `break` prints.',
      },
    ],
  },
  'full-size': {
    meanings: [
      {
        in: ['run/lesson'],
        says: 'Runs `thundering-herd` at the size of the reported incident, with 100,000 tasks and 1,000 workers, which takes a minute or two. It takes no variant, and combines only with `--seed`, `--set` and `--json`.',
      },
      { in: ['figure'], says: "Gives Mermaid's statechart every state and transition, instead of the main ones." },
    ],
  },
  seeds: {
    value: 'N',
    meanings: [{ in: ['check/pages'], says: 'Tries this many seeds, from 1 to 1000. The default is 20.' }],
  },
  'allow-empty': {
    meanings: [
      { in: ['check/pages'], says: 'Passes if the pages have no figure, for a hook that checks only changed pages.' },
    ],
  },
  write: {
    meanings: [
      {
        in: ['check/pages'],
        says: 'Writes the verdict under each fence, for readers who see the page without figures.',
      },
    ],
  },
  draw: {
    meanings: [
      {
        in: ['check/pages'],
        says: 'Puts a picture such as PAGE-1.zootrope.svg under each fence, for GitHub and other sites without the plugin.',
      },
    ],
  },
  site: {
    value: 'URL',
    meanings: [
      {
        in: ['check/pages'],
        says: 'Makes each verdict of `--write` a link that opens the run on the Zootrope site at this address.',
      },
    ],
  },
  line: {
    value: 'N',
    meanings: [{ in: ['figure/page'], says: "Draws the fence at this line. A page with one fence doesn't need it." }],
  },
  page: {
    value: 'PAGE.md',
    meanings: [{ in: ['figure/page'], says: 'Names the page that `-` reads from standard input.' }],
  },
  'run-modules': {
    meanings: [
      {
        in: ['figure/page', 'check/pages'],
        says: 'Lets a fence draw a machine from a module, as in `machine: ./order.ts`, which runs that module.',
      },
    ],
  },
  path: {
    value: 'ZNODE',
    meanings: [
      {
        in: ['watch'],
        says: 'Shows this lock instead of the first that came to harm, or the busiest. Give its whole path, including any chroot.',
      },
      { in: ['check'], says: 'Judges only this lock of a recording.' },
      { in: ['open'], says: 'Reports only what is at or below this znode.' },
    ],
  },
  from: {
    value: 'TIME',
    meanings: [
      {
        in: ['open'],
        says: 'Leaves out what had ended by this time. A time such as 2026-12-17T21:40 is in UTC unless it has a zone.',
      },
    ],
  },
  to: { value: 'TIME', meanings: [{ in: ['open'], says: 'Leaves out what began after this time.' }] },
  client: {
    value: 'NAME=FILE',
    multiple: true,
    meanings: [
      {
        in: ['open'],
        says: "Names the client that wrote a log. If the log doesn't mention its session, give the session id as `NAME`.",
      },
    ],
  },
  watch: { meanings: [{ in: ['who'], says: 'Reports every change, until you press Ctrl-C.' }] },
  data: {
    meanings: [
      { in: ['open', 'who'], says: "Names clients by the data of their znodes, which isn't shown otherwise." },
    ],
  },
  example: {
    meanings: [
      {
        in: ['watch'],
        says: 'Watches three example processes on a simulated ensemble, in place of `COMMAND`. They share a lock, or with `--example gate`, call a model through a semaphore.',
      },
    ],
  },
  on: {
    value: 'HOST[:PORT][,…][/PATH]',
    meanings: [
      {
        in: ['exercise/real'],
        says: 'Runs your code once on these servers, without faults and for up to a minute. Its data goes below a new znode under `PATH`, which is deleted afterwards.',
      },
      {
        in: ['run/real'],
        says: "Runs on these servers in real time, and compares the result with the simulation. `PORT` is 2181 unless you give one. The default, `sim`, simulates. Faults hit only the run's own clients, and the run [stays below a new znode under `PATH`](docs/real/run.md#use-a-shared-ensemble). It deletes that znode, unless it is killed or loses the ensemble.",
      },
      {
        in: ['watch/real'],
        value: 'HOST[:PORT][,…][/CHROOT]',
        says: "Observes your program's ZooKeeper, version 3.6 or later. The page then shows who really holds the lock, beside what each process believes.",
      },
    ],
  },
  auth: {
    value: 'SCHEME:CREDENTIAL',
    meanings: [
      {
        in: connecting,
        says: "Authenticates, as with `digest:USER:PASSWORD`. Prefer `$ZOOTROPE_AUTH`, which other users of the machine can't read.",
      },
    ],
  },
  tls: { meanings: [{ in: connecting, says: "Connects with TLS, and verifies the server's certificate and name." }] },
  ca: {
    value: 'FILE',
    meanings: [{ in: connecting, says: 'Trusts the certificate authorities in this PEM file, and implies `--tls`.' }],
  },
  cert: {
    value: 'FILE',
    meanings: [{ in: connecting, says: 'Presents the client certificate in this PEM file, and implies `--tls`.' }],
  },
  key: {
    value: 'FILE',
    meanings: [{ in: connecting, says: "Reads that certificate's unencrypted private key from this PEM file." }],
  },
  out: {
    value: 'FILE',
    meanings: [
      { in: ['exercise'], value: 'FILE.ndjson', says: 'Saves the trace of the run that `--steps` would print.' },
      { in: ['run'], value: 'FILE.ndjson', says: 'Saves the trace. A design has a trace only with `--on`.' },
      {
        in: ['break'],
        says: 'Draws the run that breaks a design, if there is one, to a `.svg`, `.html` or `.mmd` file.',
      },
      {
        in: ['figure'],
        says: 'Writes a `.svg`, `.html` or `.mmd` file instead of standard output. The extension chooses the format.',
      },
      {
        in: ['watch'],
        says: 'Saves the recording when the program ends, even after Ctrl-C or a crash. The debugger, `figure` and `check` can open it.',
      },
      { in: ['try'], value: 'FILE.html', says: 'Draws the first run that broke.' },
      {
        in: ['serve/test'],
        value: 'FILE.html',
        says: 'Draws, at the end, who held the lock and who wrote without it.',
      },
      { in: ['serve/http'], says: 'Saves the run as a `.html` page to step through, or as a `.ndjson` trace.' },
      {
        in: ['open'],
        says: 'Writes the picture to this `.html` or `.svg` file. The default is a new zootrope-incident.html.',
      },
    ],
  },
  json: {
    meanings: [
      { in: ['lessons', 'exercise', 'run', 'break', 'check'], says: 'Prints the result as one JSON value.' },
      { in: ['try'], says: 'Prints one JSON value, and moves the readable report to standard error.' },
      { in: ['serve'], says: 'Prints a line of JSON when the server is ready, and another with any verdict.' },
      { in: ['open'], says: 'Prints one JSON value, and draws a picture only with `--out`.' },
      { in: ['who'], says: 'Prints one line of JSON for each report.' },
    ],
  },
  help: {
    short: 'h',
    meanings: [{ in: ['zootrope'], says: 'Lists the commands. After a command, it describes that command.' }],
  },
  version: { short: 'v', meanings: [{ in: ['zootrope'], says: "Prints the package's version." }] },
} satisfies Record<string, Flag>;

export type FlagTable = typeof table;
export type FlagName = keyof FlagTable;

export const flags = Object.entries(table) as readonly [FlagName, Flag][];

/** @returns the flags that are listed in any of these groups. */
export function flagsIn(...groups: FlagGroup[]): FlagName[] {
  return flags
    .filter(([, { meanings }]) => meanings.some((meaning) => meaning.in.some((group) => groups.includes(group))))
    .map(([name]) => name);
}

function groupsOf(command: CommandName | 'zootrope'): FlagGroup[] {
  const headed = Object.keys(headings) as FlagGroup[];
  return [command, ...headed.filter((group) => group.startsWith(`${command}/`))];
}

/** @returns every flag that the command takes. */
export const flagsOf = (command: CommandName): FlagName[] => flagsIn(...groupsOf(command));

interface FlagList {
  /** Absent for the flags that come first, because they apply to the whole command. */
  heading: string | undefined;
  /** `usage` is a flag with its value, such as `--port N`, and `says` is Markdown. */
  entries: { usage: string; says: string }[];
}

/** @returns a command's flags, as its help and its page list them. */
export function flagListsOf(command: CommandName | 'zootrope'): FlagList[] {
  const headingOf: Partial<Record<FlagGroup, string>> = headings;
  return groupsOf(command).map((group) => ({
    heading: headingOf[group],
    entries: flags.flatMap(([name, flag]) =>
      flag.meanings
        .filter((meaning) => meaning.in.includes(group))
        .map(({ value = flag.value, says }) => ({
          usage: `--${name}${flag.short ? `, -${flag.short}` : ''}${value ? ` ${value}` : ''}`,
          says: flag.multiple ? `${says} This option can be repeated.` : says,
        })),
    ),
  }));
}
