import { suggestOrList } from '../../text/did-you-mean.ts';
import { UsageError } from '../../text/usage-error.ts';

const overview = `Zootrope shows how locks, sessions, retries and circuit breakers fail.

Usage: zootrope COMMAND [options]

Learn
  zootrope site               serve the lessons and the manual to your browser: start here
  zootrope lessons [LESSON]   list the lessons, or describe one
  zootrope exercise [ID]      fix a few lines of JavaScript, and see if they survive faults

Simulate a scenario: a lesson, a text (FILE.txt, in sentences) or a design (FILE.js or .ts)
  zootrope run SCENARIO       run it, and say what happened; --on uses a real ZooKeeper
  zootrope break SCENARIO     search for the smallest fault that breaks it

Put figures in your docs
  zootrope figure SCENARIO    draw it as an SVG, an HTML page or Mermaid
  zootrope check PATH…        check that the figures in your pages are true, or replay a trace

See your own program
  zootrope watch -- COMMAND…  draw its locks, sessions, retries and breakers while it runs

Test your own program, in any language
  zootrope try -- COMMAND…    run it many times against a simulated ZooKeeper, trying faults
  zootrope serve [FILE.txt]   start a simulated ZooKeeper or HTTP service, with your own faults

Investigate an incident
  zootrope open PATH…         say who held a lock, from ZooKeeper's files and your logs
  zootrope who HOST /PATH     say who holds a lock now, and who waits

Which one? "run" and "check" use only the faults that you wrote: "run" explains one scenario,
and "check" verifies many files, for CI. "break" and "try" choose the faults for you: "break" in
a scenario, and "try" in your real program.

Examples:
  zootrope site
  zootrope run two-holders --steps
  zootrope figure two-holders --out two-holders.svg
  zootrope check docs
  zootrope try --check "/report under /lock" -- python3 job.py "{hosts}"

Exit status: 0 success, 1 a claim is false or was not tested, 2 bad usage or input, 3 ZooKeeper
cannot be reached or denies access, 128 + N interrupted by signal N.

"zootrope COMMAND --help" shows a command's options, and "zootrope --version" the version.
The manual is on the site that "zootrope site" serves, and in node_modules/zootrope/docs/README.md.`;

const accessOptions = `  --auth SCHEME:CREDENTIAL
                       credentials for the ensemble, such as digest:USER:PASSWORD. Prefer
                       $ZOOTROPE_AUTH, which other users of this machine cannot read
  --tls                connect with TLS, and verify the server's certificate and name
  --ca FILE            the certificate authorities to trust, in PEM format; implies --tls
  --cert FILE --key FILE
                       the client's certificate and private key, in PEM format; they imply --tls`;

const lessonOptions = `  --seed N             seeds the random numbers of the run (default: the lesson's own seed)
  --set KNOB=VALUE     changes a setting that "zootrope lessons LESSON" lists; may be repeated`;

const jsonOption = '  --json               one JSON value on standard output';

const hostOption = '  --host ADDRESS       where to listen (default 127.0.0.1: only this machine can connect)';

const checkOption = `  --check CLAIM        "/report under /lock": a client must hold /lock to write /report. May be
                       repeated`;

const runModulesOption = `  --run-modules        lets a fence draw a machine from a module, as in "machine: ./order.ts",
                       which runs that module`;

const details: Record<string, string> = {
  site: `zootrope site [options]

Serves the site that comes with this package: the lessons, the playground, the manual, and the
figures for other pages. It prints the address to open, and runs until Ctrl-C. In a checkout, run
"npm run build" first.

  --port N             the port (default 4173). 0 takes any free port
${hostOption}

Examples:
  zootrope site
  zootrope site --port 8080`,
  lessons: `zootrope lessons [LESSON] [--json]

Lists the lessons, one on each line. A terminal and --json also get the primers, which introduce
the lessons. Given a lesson or a primer, lists its variants, its claims, and its knobs (settings)
with their defaults, ranges and units.

${jsonOption}, with the details of each lesson

Examples:
  zootrope lessons
  zootrope lessons two-holders`,
  exercise: `zootrope exercise [ID [FILE]] [options]

Without an ID, lists the exercises. Without a FILE, prints the task and the starting code, ready to
be saved and edited. With one, looks for the fault that breaks the code in it. "-" reads the code
from standard input.

The verdict is holds (exit status 0), broken (1), incomplete (1), unknown if the code could not be
tested (1), or error (2).

  --store FILE         the store's code, for an exercise that has one (default: its starting code)
  --steps              first tells the run that failed step by step, or else one without faults
  --out FILE.ndjson    saves that run's trace, which "zootrope check" replays
${jsonOption}: { "verdict", "text", "marks", … }

On a real ZooKeeper:
  --on HOST[:PORT][,…][/PATH]
                       runs the code once, without faults. It stays below a new znode under PATH,
                       which is deleted afterwards
${accessOptions}

Examples:
  zootrope exercise did-it-happen > pay.js
  zootrope exercise did-it-happen pay.js
  zootrope exercise two-holders worker.js --store report.js --on 127.0.0.1:2181`,
  run: `zootrope run LESSON[/VARIANT] [options]
zootrope run FILE.txt [--seed N] [--on HOST:PORT] [--out FILE.ndjson] [--steps] [--json]
zootrope run DESIGN.js [--on HOST:PORT [--out FILE.ndjson]] [--steps] [--json]

Runs a scenario, and says what happened. "-" reads a text or a design from standard input.

  A lesson: VARIANT defaults to its first. The exit status is 1 if one of its claims does not
    hold, for example if it expects harm and none is done; --json lists every claim.
  A text, in sentences: says whether each "expect" is true. One that rules harm out must also hold
    under other seeds and timings, unless you give --seed or --on. See docs/sentences.md.
  A design, in JavaScript or TypeScript: prints its run and its console.log lines, and checks its
    claims. See docs/your-design.md.

A claim that was not tested, for example because a fault hit nothing, fails with status 1.

  --steps              first tells the run step by step: a sentence for each message, timer or
                       fault, with repeats folded. Adds "steps" to the JSON
  --out FILE.ndjson    saves the trace. With /dev/stdout, the verdicts go to standard error
${jsonOption}
${lessonOptions}
  --decide WHAT        adds a fault to a lesson, as in "2 s: pause ana for 6 s", or a decision in
                       the form that "break" prints, as in pause:ana@2000-8000; may be repeated.
                       docs/reference/commands/decisions.md lists the forms
  --full-size          for thundering-herd: a reported case at its real size, 100,000 tasks and
                       1,000 workers. It takes a minute or two

On a real ZooKeeper (docs/real-zookeeper.md):
  --on HOST[:PORT][,…][/PATH]
                       real sessions, locks and HTTP calls, in real time, with the result beside
                       the simulation's. PORT is 2181 unless given. The default, "sim", simulates
${accessOptions}

Faults hit only the run's own clients. A text or a design stays below a new znode,
PATH/zootrope-ID, so the paths that it names are safe. A lesson creates its znodes below PATH.
The run deletes what it created, even after a failure or Ctrl-C, and reports the znodes that
another client has used. If it is killed or loses the ensemble, its persistent znodes stay.

Examples:
  zootrope run two-holders --steps
  zootrope run two-holders/corrected --set workMs=4000 --out run.ndjson
  zootrope run report.txt
  zootrope run report.txt --on 127.0.0.1:2181
  zootrope run seats.js`,
  break: `zootrope break LESSON[/VARIANT] [--seed N] [--set KNOB=VALUE] [--another] [--longer] [--json]
zootrope break FILE.txt [--another] [--longer] [--json]
zootrope break DESIGN.js [--another] [--longer] [--out FILE] [--json]

Looks for the smallest fault that breaks a scenario: a lost or late message, or a process that is
cut off, frozen or restarted. Fewer faults count as smaller, then shorter ones. Exits with 1 if it
finds one. It also exits with 1 if it could not try every fault on its own, could not judge a run,
or never put a claim at risk. Status 0 is not a proof, so it says how much it tried. "-" reads a
text or a design from standard input.

  A lesson: leaves out the lesson's own faults, and tries to break its goal. Every fault heals.
  A text, in sentences: prints the lines to add. With a line such as "on Redis", it searches on
    that service, and tries a crash of its server as well.
  A design: also moves starts and reorders messages. It prints the simplest run that breaks a
    claim, and the lines to add. assume({ … }) in the design limits the faults, and status 0 then
    means that nothing broke within those limits.

For a lesson or a text, it prints a fault early (on standard error, if standard output is not a
terminal), and keeps looking for a smaller one. Ctrl-C ends it with what was found so far.

  --another            finds a different kind of harm; may be repeated
  --longer             searches five times as long; may be repeated
  --out FILE           for a design: draws the run that breaks to a .svg, .html or .mmd file
${lessonOptions}
${jsonOption}

Examples:
  zootrope break two-holders
  zootrope break two-holders/corrected --set workMs=9000
  zootrope break retries.txt
  zootrope break seats.js --out race.svg`,
  figure: `zootrope figure LESSON[/VARIANT] [options]
zootrope figure FILE.txt|DESIGN.js|FILE.ndjson [options]
zootrope figure --machine ID|FILE[#EXPORT] [options]
zootrope figure PAGE.md [--line N] --out FILE.svg [options]
zootrope figure PAGE.md [--out FILE.md]

Draws a lesson, a text, a design, a trace or a state machine. An SVG follows the reader's light or
dark theme. VARIANT defaults to the lesson's first, and "-" reads standard input. A design is
always drawn as a sequence diagram, and takes --format, --narrow, --at and --out.

Given a Markdown page, prints the page with a figure in place of each fence named zootrope. If a
fence's claim is false or not tested, it says where and exits with 1. With --line, an --out
file that ends in .svg or .mmd, or an option such as --view or --format, it draws one fence
instead, with that fence's settings.

  --out FILE           writes a .svg, .html or .mmd file (default: standard output). The HTML page
                       can be stepped through
  --format FORMAT      svg (default), html or mermaid. Mermaid shows the messages or the statechart
  --view VIEW          timeline (default), stage, messages, statechart, or a lesson's ending
  --machine NAME       the statechart of a participant or a machine: ana, session or ana/session
  --machine FILE[#EXPORT]
                       the statechart of your own XState machine, from JSON or from a module, which
                       is run
  --at TIME|BEAT       shows the run up to a time, such as 12s or 800ms, or up to a beat of the
                       lesson, by its number (default: the whole run; for a stage or a statechart,
                       what is expected or the first harm)
  --narrow             lays the SVG out for a phone
  --full-size          gives Mermaid's statechart every state and transition, not only the main ones
${lessonOptions}
  --decide WHAT        adds a fault to a lesson, as for "zootrope run"

For a page:
  --line N             draws the fence at that line. A page with only one fence doesn't need it
${runModulesOption}
  --page PAGE.md       with "-": the name of the page on standard input, for example after another
                       tool has processed it

Examples:
  zootrope figure two-holders --out two-holders.svg
  zootrope figure two-holders --at 3 --out two-holders.html
  zootrope figure report.txt --view messages --format mermaid
  zootrope figure docs/locks.md --line 12 --out lock.svg`,
  check: `zootrope check PAGE|FILE.txt|DESIGN.js|FOLDER|'PATTERN'… [options]
zootrope check FILE.ndjson [--json]

In .md, .mdx and .html pages, checks every fence named zootrope and every <zootrope-figure>: what
it names must exist, and each "expect" must be true. One that rules harm out must also hold under
other seeds, and wherever ZooKeeper's tick falls. Exits with 1 if a claim is false or not tested,
as when a fault hits nothing or a fence's name is misspelt, and with 2 if a line is not understood.

A design, in a "js zootrope" or "ts zootrope" fence or in a file that you name, runs once for each
of its cases, and every claim must hold. A .txt file that you name is checked as one text. Folders
are searched except for node_modules and hidden names.

Given a trace from "zootrope run --out", simulated or real, says what happened and checks its
claims. It also replays the trace: given the same input, the machines must do the same again. If
another version wrote the trace and it doesn't replay, it is judged as recorded, with a warning.

Given a recording from "zootrope watch --out" or a client's "trace" option, says whether two
processes claimed the lock at once, and whether a call failed. A claim that nothing put at risk, or
for which records are missing, is not tested, and fails.

  --seeds N            how many runs, each with a different seed (default 20)
  --allow-empty        passes if the pages have no figure, for hooks that check only changed pages
  --write              writes the verdict under each fence, for readers who see the page without
                       figures. From then on, "check" also exits with 1 if its answer or a number in
                       it is false, and warns if only its wording differs
  --draw               writes or updates a picture under each fence, as PAGE-1.zootrope.svg, for
                       sites without the plugin, such as GitHub. From then on, "check" also exits
                       with 1 if one is missing or stale, and warns if it is only drawn differently
  --site URL           with --write: the address of the Zootrope site. The verdicts become links
                       that open the run there
${runModulesOption}
${jsonOption}

Examples:
  zootrope check docs
  zootrope check --draw README.md
  zootrope check README.md 'docs/**/*.mdx'
  zootrope check run.ndjson`,
  try: `zootrope try [options] -- COMMAND…

Runs your program once without faults, against a simulated ZooKeeper, and records when clients take
locks and write. Then it tries up to ten faults at those moments, three times each: pauses, cut
connections, lost replies, expired sessions, a server that restarts. Each run has a new ZooKeeper.

COMMAND finds it at {hosts}, which is replaced by HOST:PORT, or at $ZK_CONNECT. Without --check,
the exit status of COMMAND decides: any status other than 0 means that the fault broke it.

${checkOption}; faults are chosen
                       for the first
  --limit TIME         the time limit of the first run, and the extra time that a run with a fault
                       gets (default 30s). A program that doesn't end in time counts as broken
  --out FILE.html      draws the first run that broke
${jsonOption}

The exit status is 1 if a fault broke it or nothing was tested, 0 if it survived, and 2 if nothing
could be tried: the program doesn't connect, doesn't end, or fails without any fault. Ctrl-C ends it
with what was found so far, and with 130 instead of 0.

Examples:
  zootrope try --check "/report under /lock" -- python3 report_job.py "{hosts}"
  zootrope try -- sh -c 'ZOOKEEPER_HOSTS=$ZK_CONNECT ./run-tests'`,
  serve: `zootrope serve [options]
zootrope serve FILE.txt [options]

Puts the simulated ensemble behind TCP sockets, for any ZooKeeper client to use as if it were
Apache ZooKeeper 3.8. It prints the connect string when it is ready, and saves nothing when it ends
(Ctrl-C). All four-letter words are allowed. A request of more than 1,048,575 bytes closes its
connection, as with jute.maxbuffer.

  --port N             the first server's port (default 2181); the others take the next ones.
                       0 takes any free ports
  --servers K          1, 3 or 5 (default 1)
${hostOption}
  --tick-time MS       the length of a tick (default 2000). A session timeout is 2 to 20 ticks, and
                       sessions expire on a tick
  --max-connections N  connections from one address to one server (default 0: no limit). Like
                       ZooKeeper's maxClientCnxns, whose default is 60
  --json               prints one JSON value when ready: connectString, servers (host, port),
                       tickTimeMs, pid, control

To test a program that uses ZooKeeper:
  --script FILE        the faults, one per line: "2 s: expire ana", or
                       "1 s after ana holds /lock: pause ana for 6 s"
  --control PORT       takes faults over HTTP while it runs, from this machine only. 0 takes any
                       free port. In Playwright, set zooServer to its URL
${checkOption}
  --out FILE.html      draws the lock at the end: who held it, and who wrote without it
With these, the exit status is 1 if a claim is false or not tested, or a fault hit nothing.
docs/reference/faults.md lists all faults.

Given a text such as "shop pays the bank", it serves that service over HTTP on 127.0.0.1 instead.
It prints the URL when it is ready, and the verdict when it ends. The exit status is 1 if an
"expect" is false or not tested, a fault hit nothing, or an order is charged twice. See
docs/testing-calls/other-languages.md.
  --port N             default: any free port
  --control PORT       as above: POST /faults, POST /heal, GET /state and POST /stop
  --answer JSON        the body of a success
  --lost-as HOW        a lost message is: silence (default), reset, or a stall or cut in the body
  --seed N             decides latencies, and which calls fail
  --out FILE           saves the run: a .html page to step through, or a .ndjson trace
  --json               prints one JSON value when ready (url, pid, control), and one at the end
                       (holds, status, why, story)

Examples:
  zootrope serve --port 2181
  zootrope serve --script faults.txt --check "/report under /lock" --out run.html
  zootrope serve bank.txt --port 8080 --out run.html`,
  open: `zootrope open PATH… [options]

Reads the transaction logs and snapshots that every ZooKeeper server writes. It finds locks,
read/write locks, semaphores, elections and registrations in them, and says and draws who held
what, when, and why it ended. Nothing leaves this machine, and the picture is the only file left
behind. Files that were not read are named.

A PATH can be:
  - a server's dataDir, its version-2 folder, or one log in it
  - a folder with copies from several servers, which reveal more than one does
  - a client's log, which shows what it did after it lost a lock, or by itself why it lost a session
  - a recording from "zootrope watch --out", or from a client's "trace" option
  - a .zip, .tar, .tar.gz or .tgz with any of these in it, up to 4 GB unpacked

  --path ZNODE         only what is at or below this znode, such as /jobs/report
  --from TIME, --to TIME
                       only what existed in that period; a time such as 2026-12-17T21:40, in UTC
  --client NAME=FILE   names the client that wrote a log. NAME can be a session id, if the log does
                       not name it. May be repeated
  --data               names clients by the data of their znodes, which is not shown otherwise
  --out FILE           writes the picture as .html or .svg (default: a new zootrope-incident.html)
${jsonOption}, and a picture only with --out

Examples:
  zootrope open /var/lib/zookeeper/version-2
  zootrope open version-2 app.log
  zootrope open ana.ndjson ben.ndjson
  zootrope open server-1 server-2 --path /jobs/report --client ana=ana.log --out report.html`,
  watch: `zootrope watch [options] -- COMMAND…

Runs your program unchanged, and draws it on a live page. It records every Node process under
COMMAND that uses Zootrope's sessions, locks, retries or breakers, and prints the page's address.
Only this machine can open the page. No password, znode data, body or error text is recorded.

  --on HOST[:PORT][,HOST[:PORT]]…[/CHROOT]
                       the program's ZooKeeper. The page then shows who really holds the lock,
                       beside what each process believes
${accessOptions}
  --out FILE           saves the recording when the program ends, also after Ctrl-C or a crash.
                       The debugger, "zootrope figure" and "zootrope check" open it
  --path /LOCK         the lock to show and to save (default: the busiest)
  --port N             the page's port (default 4174, or any free port if that one is taken)
  --example            watches three replicas of an example job on a simulated ZooKeeper, in
                       place of COMMAND

The exit status is that of COMMAND. In a terminal, the page stays available after COMMAND has
ended by itself, until Ctrl-C.

Examples:
  zootrope watch --example
  zootrope watch -- node job.js
  zootrope watch --on 127.0.0.1:2181 --out night.ndjson -- npm start`,
  who: `zootrope who HOST[:PORT][,HOST[:PORT]]…[/CHROOT] /PATH [options]

Says who holds a lock or semaphore or leads an election right now, and who waits: since when, and
with which fencing token and session. It only reads, and leaves nothing behind. PORT is 2181 unless
given. Client addresses, session timeouts and when each client was last heard from come from the
servers you name, if they allow the four-letter word cons.

  --watch              reports every change, until Ctrl-C
  --data               names clients by the data of their znodes
  --json               one line of JSON for each report
${accessOptions}

Examples:
  zootrope who 127.0.0.1:2181 /jobs/report
  zootrope who "zk1:2181,zk2:2181,zk3:2181/app" /jobs/report --watch`,
};

/** @throws {UsageError} for a command that does not exist. */
export function help(command?: string): string {
  if (command === undefined) return overview;
  const detail = Object.hasOwn(details, command) ? details[command] : undefined;
  if (detail === undefined) throw unknownCommand(command);
  return `${detail}\n\nReference: docs/reference/commands/${command}.md`;
}

export function unknownCommand(name: string): UsageError {
  return new UsageError(`unknown command "${name}"; ${suggestOrList(name, Object.keys(details), 'the commands are')}`);
}
