import { suggestOrList } from '../../text/did-you-mean.ts';
import { UsageError } from '../../text/usage-error.ts';

const overview = `zootrope: lessons in distributed coordination, run from the shell

Usage:
  zootrope lessons [LESSON] [--json]              list the lessons, or describe one
  zootrope run LESSON[/VARIANT] [options]         run it and say what happened
  zootrope break LESSON[/VARIANT] [options]       find the smallest fault that breaks it
  zootrope figure LESSON[/VARIANT] [options]      draw it as an SVG or a page
  zootrope run|figure FILE.txt [options]          the same for a run of your own, described in a few sentences
  zootrope run|check|break|figure DESIGN.js       the same for your own design, in JavaScript or TypeScript
  zootrope exercise [ID [FILE]] [options]         fix a few lines of JavaScript, and have us try to break them
  zootrope open PATH… [options]                   draw what happened to your locks, from ZooKeeper's files
  zootrope who HOST[:PORT][/CHROOT] /PATH         say who holds a lock now, and who waits
  zootrope check FILE.ndjson [--json]             check the claims again on a recorded trace
  zootrope check PAGE|FOLDER… [--seeds N]         check the figures in your documentation
  zootrope serve [options]                        run a simulated ZooKeeper for any client
  zootrope serve FILE.txt [options]               run a simulated HTTP service, to test retries in any language
  zootrope try [options] -- COMMAND…              try faults on a program that uses ZooKeeper
  zootrope site [--port N]                        serve the lessons and the manual to your browser

  zootrope COMMAND --help                         show a command's options
  zootrope --version

Exit status: 0 success, 1 a claim does not hold, 2 bad usage or input, 3 ZooKeeper cannot be reached or denies access,
128 + N interrupted by signal N. docs/command-line.md has the details.`;

const details: Record<string, string> = {
  lessons: `zootrope lessons [LESSON] [--json]

Lists the lessons, one on each line. A terminal and --json also get the primers.
Given a lesson or a primer, lists its variants, claims, and knobs with defaults, ranges and units.

  --json    one JSON value on standard output, with the details of every lesson, or of the one given`,
  run: `zootrope run LESSON[/VARIANT] [options]
zootrope run FILE.txt [--seed N] [--on HOST:PORT] [--out FILE.ndjson] [--steps] [--json]
zootrope run DESIGN.js [--on HOST:PORT [--out FILE.ndjson]] [--steps] [--json]

Runs a lesson and says what happened. VARIANT defaults to the lesson's first. The exit status is 1 if one of its claims
does not hold, for example if it expects harm and none is done; --json lists every claim.
Given a file of sentences, runs that and says whether each "expect" is true. "-" reads the sentences from standard input.
It also says if another seed gives a different answer. docs/sentences.md describes the language.
Given a design in JavaScript, prints its run and its console.log lines, and checks its claims. See docs/your-design.md.

  --seed N             seeds the random numbers of the run (default: the lesson's own seed)
  --set KNOB=VALUE     changes a setting that "zootrope lessons LESSON" lists; may be repeated
  --decide WHAT        interferes with the run; may be repeated. A fault sentence with a time, "2 s: pause ana for 6 s", or a
                       link form with times in ms: pause:ana@2000-8000, kill:server-1@2000, expire:ana@2000,
                       partition:ana,server-1@2000-8000, serviceMs=8000@15000. In simulation also drop:N, delay:N+500 and
                       twice:N, for the message sent in record N of the trace, and 'drop:bo>server-1:exists:1' for Bo's first
                       such request. Only some knobs can change during a run. A pause, kill, partition, skew or slowDisk
                       without an end, pause:ana@2000, lasts until a later heal:pause:ana@8000. Healing restarts a killed
                       process, and delivers what a partition held back. end@30000 ends the run at that time
  --full-size          for thundering-herd: a reported case at its real size, 100,000 tasks and 1,000 workers.
                       It takes a minute or two
  --on sim             in simulation, in virtual time (the default)
  --on HOST[:PORT][,…][/PATH]
                       on a real ZooKeeper ensemble, port 2181 unless given: real sessions, locks and HTTP calls, in real time.
                       The result is shown beside the simulation's; with --json, in "comparison". A text or a design stays
                       below a new znode, PATH/zootrope-ID, so the paths that it names are safe. A lesson creates its znodes
                       below PATH. Faults can hit only the run's own clients. See docs/real-zookeeper.md
  --auth SCHEME:CREDENTIAL
                       credentials for the ensemble, such as digest:USER:PASSWORD. Prefer $ZOOTROPE_AUTH, which
                       other users of this machine cannot read
  --tls                connect with TLS, and verify the server's certificate and name
  --ca FILE            the certificate authorities to trust, in PEM format; implies --tls
  --cert FILE --key FILE
                       the client's certificate and private key, in PEM format; they imply --tls
  --out FILE.ndjson    saves the trace. With /dev/stdout, the verdicts go to standard error.
  --steps              first tells the run step by step: a sentence for each message, timer or fault, with repeats folded.
                       With --json, adds "steps": [{ "seq", "atMs", "text" }]
  --json               one JSON value on standard output

On an ensemble, the run closes its sessions and deletes the znodes it created when it ends, even after a failure or Ctrl-C
(which keeps the trace so far). It leaves znodes that existed before, and reports those that another client has used. If the
run is killed or loses the ensemble, its ephemerals are deleted when their sessions expire, but persistent znodes such as
/zootrope-ID or a lesson's /report-lock stay.

Examples:
  zootrope run timing-not-load/lock --seed 1
  zootrope run timing-not-load/lock --set callers=10 --set serviceMs=200 --on 127.0.0.1:2181 --out lock.ndjson
  zootrope run late-write.txt
  zootrope run late-write.txt --on 127.0.0.1:2181`,
  break: `zootrope break LESSON[/VARIANT] [options]
zootrope break FILE.txt [--another] [--json]
zootrope break DESIGN.js [--another] [--longer] [--out FILE] [--json]

Looks for the smallest fault that breaks a run: a lost or late message, or a process that is cut off, frozen or restarted.
It starts from the lesson's run without the lesson's own faults, and tries to break the lesson's goal. Fewer faults count as smaller,
then shorter ones; every fault heals. Exits with 1 if it finds one and 0 if not. That is not a proof, so it says how much it tried.
It prints a fault as soon as it has one (on standard error, if standard output is not a terminal), then keeps looking for a smaller
one. Ctrl-C ends the search with the best so far, and with status 130 if there is none.
Given a file of sentences, it prints the lines to add. "-" reads the sentences from standard input. With a line such as
"on Redis", it searches on that service, and tries a crash of its server as well.
Given a design, it also moves starts and reorders messages. It prints the simplest run that breaks a claim, and the lines to add.
assume({ … }) in the design limits the faults, and status 0 then means that nothing broke within those limits.

  --out FILE           for a design: draws that run to a .svg, .html or .mmd file
  --another            finds a different kind of harm; may be repeated
  --longer             for a design: searches five times as long; may be repeated
  --seed N             seeds the random numbers of the run (default: the lesson's own seed)
  --set KNOB=VALUE     changes a setting that "zootrope lessons LESSON" lists; may be repeated
  --json               one JSON value on standard output

Examples:
  zootrope break two-holders
  zootrope break two-holders/corrected --set workMs=9000`,
  figure: `zootrope figure LESSON[/VARIANT] [options]
zootrope figure FILE.txt|DESIGN.js|FILE.ndjson [options]
zootrope figure --machine ID|FILE[#EXPORT] [options]
zootrope figure PAGE.md [--line N] --out FILE.svg [options]
zootrope figure PAGE.md [--out FILE.md]

Draws a run of a lesson as an SVG that follows the reader's light or dark theme. VARIANT defaults to the lesson's first.
Given a file of sentences, as for "zootrope run", or a trace, draws that. "-" reads the sentences from standard input.
A design is always drawn as a sequence diagram, and takes --format, --narrow, --at and --out.
Given a Markdown page, prints the page with a figure in place of each fence named zootrope. If a fence expects something
that is not true, it says where and exits with 1. With --line, an --out file that ends in .svg or .mmd, or an option such as
--view or --format, it draws one fence instead, with that fence's settings.

  --view VIEW              timeline (default), stage, messages, statechart, or a lesson's ending
  --machine NAME           the statechart of a participant or a machine: ana, session or ana/session
  --machine FILE[#EXPORT]  the statechart of your own XState machine, from JSON or from a module, which is run
  --format FORMAT          svg (default), html or mermaid. Mermaid shows the messages or the statechart
  --narrow                 lays the SVG out for a phone
  --full-size              gives Mermaid's statechart every state and transition, not only the main ones
  --seed N                 as for "zootrope run"
  --set KNOB=VALUE         as for "zootrope run"
  --decide DECISION        as for "zootrope run"
  --at TIME|BEAT           shows the run up to a time, such as 12s or 800ms, or up to a beat of the lesson, by its
                           number (default: the whole run; for a stage or a statechart, what is expected
                           or the first harm)
  --out FILE               writes a .svg, .html or .mmd file (default: standard output). The HTML page can be stepped through
  --line N                 draws the fence at that line of a page. A page with only one fence doesn't need it
  --run-modules            lets a fence draw a machine from a module, as in "machine: ./order.ts", which runs that module
  --page PAGE.md           with "-": the name of the page on standard input, for example after another tool has processed it

Examples:
  zootrope figure two-holders > two-holders.svg
  zootrope figure two-holders --at 3 --out two-holders.html`,
  open: `zootrope open PATH… [options]

Reads the transaction logs and snapshots that every ZooKeeper server writes, finds locks, read/write locks, semaphores,
elections and registrations in them, and says and draws what happened: who held what, when, and why it ended.
Nothing leaves this machine, and the picture is the only file left behind.

PATH is a server's dataDir, its version-2 folder, one log in it, or a folder with copies from several servers. Copies from
several servers of an ensemble reveal more than one does. Clients' logs show what each client did after it lost a lock; on their own,
they say why a session was lost. PATH can also be a trace that a program recorded with zootrope/client,
or a .zip, .tar, .tar.gz or .tgz with any of these in it, up to 4 GB unpacked. Files that were not read are named.

  --path ZNODE             only what is at or below this znode, such as /jobs/report
  --from TIME, --to TIME   only what existed in that period; a time such as 2026-12-17T21:40, in UTC
  --client NAME=FILE       names the client that wrote a log. NAME can be a session id, if the log does not name it. May be repeated
  --data                   names clients by the data of their znodes, which is not shown otherwise
  --out FILE.html|.svg     where to write the picture (default: a new zootrope-incident.html)
  --json                   one JSON value on standard output, and a picture only with --out

Examples:
  zootrope open /var/lib/zookeeper/version-2
  zootrope open version-2 app.log
  zootrope open ana.ndjson ben.ndjson
  zootrope open server-1 server-2 server-3 --path /jobs/report --client ana=ana.log --out report.html`,
  who: `zootrope who HOST[:PORT][,HOST[:PORT]]…[/CHROOT] /PATH [options]

Says who holds a lock or semaphore or leads an election right now, and who waits: since when, and with which fencing token and
session. It only reads, and leaves nothing behind. Client addresses, session timeouts and when each client was last heard from
come from the servers you name, if they allow the four-letter word cons. PORT is 2181 unless given.

  --watch                  report every change, until Ctrl-C
  --data                   name clients by the data of their znodes
  --auth SCHEME:CREDENTIAL credentials, such as digest:USER:PASSWORD. Prefer $ZOOTROPE_AUTH, which other users of this machine cannot read
  --tls                    connect with TLS, and verify the server's certificate and name
  --ca FILE                the certificate authorities to trust, in PEM format; implies --tls
  --cert FILE --key FILE   the client's certificate and private key, in PEM format; they imply --tls
  --json                   one line of JSON for each report

Examples:
  zootrope who 127.0.0.1:2181 /jobs/report
  zootrope who zk1:2181,zk2:2181,zk3:2181/app /jobs/report --watch`,
  check: `zootrope check FILE.ndjson [--json]
zootrope check PAGE|DESIGN.js|FOLDER|'PATTERN'… [--seeds N] [--strict] [--run-modules] [--json]

Says what happened in a trace from "zootrope run --out", simulated or real, and checks the lesson's claims. It also replays
the trace: given the same input, the machines must do the same again.

In .md, .mdx and .html pages, checks every fence named zootrope and every <zootrope-figure>: what it names must exist, and
each "expect" must be true in every run. Folders are searched except for node_modules and hidden names. A .txt file that
you name is checked as one text. Exits with 1 if one is not true, and 2 if a line is not understood. It warns "Not tested"
if a fault hits nothing, or a run is cut short before it decides an "expect". It also warns, and never fails, if an answer
depends on when ZooKeeper's tick falls.
A design, in a "js zootrope" or "ts zootrope" fence or in a file that you name, runs once for each of its cases, and every claim must hold.

  --seeds N   how many runs, each with a different seed (default 20)
  --strict    also exits with 1 if something was not tested, or a written verdict has a false time or count
  --write     writes the verdict under each fence, for readers who see the page without figures. From then on,
              "check" also exits with 1 if one no longer holds, and warns if only its details differ
  --site URL  with --write: the address of the Zootrope site. The verdicts become links that open the run there
  --run-modules
              lets a fence draw a machine from a module, as in "machine: ./order.ts", which runs that module
  --json      one JSON value on standard output

Examples:
  zootrope check burst.ndjson
  zootrope check docs
  zootrope check README.md 'docs/**/*.mdx'`,
  serve: `zootrope serve [options]
zootrope serve FILE.txt [options]

Puts the simulated ensemble behind TCP sockets, for any ZooKeeper client to use as if it were Apache ZooKeeper 3.8. It
prints the connect string when it is ready, and saves nothing when it ends (Ctrl-C).

  --port N             the first server's port (default 2181); the others take the next ones. 0 takes any free ports
  --servers K          1, 3 or 5 (default 1)
  --host ADDRESS       where to listen (default 127.0.0.1: only this machine can connect)
  --tick-time MS       the length of a tick (default 2000). A session timeout is 2 to 20 ticks, and sessions expire on a tick
  --max-connections N  connections from one address to one server (default 0: no limit). Like ZooKeeper's maxClientCnxns,
                       whose default is 60
  --json               prints one JSON value when ready: connectString, servers (host, port), tickTimeMs, pid, control

To test a program that uses ZooKeeper:
  --script FILE        the faults, one per line: "2 s: expire ana", "1 s after ana holds /lock: pause ana for 6 s"
  --control PORT       takes faults over HTTP while it runs, from this machine only. 0 takes any free port.
                       In Playwright, set zooServer to its URL
  --check CLAIM        "/report under /lock": no client writes /report while another holds /lock, or overwrites what a later
                       holder wrote. May be repeated
  --out FILE.html      draws the lock at the end: who held it, and who wrote without it
With these, the exit status is 1 if a claim does not hold or a fault did not happen. docs/sentences.md lists all faults.

A request of more than 1,048,575 bytes closes its connection, as with jute.maxbuffer. All four-letter words are allowed.

Given a text such as "shop pays the bank", it serves that service over HTTP on 127.0.0.1 instead. It prints the URL when it is
ready, and the verdict when it ends. The exit status is 1 if an "expect" is false or not tested. See docs/testing-calls.md.
  --port N             default: any free port
  --control PORT       as above: POST /faults, POST /heal, GET /state and POST /stop
  --answer JSON        the body of a success
  --lost-as HOW        a lost message is: silence (default), reset, or a stall or cut in the body
  --seed N             decides latencies, and which calls fail
  --out FILE           saves the run: a .html page to step through, or a .ndjson trace
  --json               prints one JSON value when ready (url, pid, control), and one at the end (holds, status, why, story)

Examples:
  zootrope serve --port 2181
  zootrope serve --script faults.txt --check "/report under /lock" --out run.html
  zootrope serve bank.txt --port 8080 --out run.html
  echo srvr | nc 127.0.0.1 2181`,
  try: `zootrope try [options] -- COMMAND…

Runs your program once without faults, against a simulated ZooKeeper, and records when clients take locks and write. Then
it tries up to ten faults at those moments, three times each: pauses, cut connections, lost replies, expired sessions, a server
that restarts. Each run has a new ZooKeeper.

COMMAND finds it at {hosts}, which is replaced by HOST:PORT, or at $ZK_CONNECT. Without --check, the exit status of COMMAND decides: any
status other than 0 means that the fault broke it.

  --check CLAIM        "/report under /lock": no client writes /report while another holds /lock, or overwrites what a later
                       holder wrote. May be repeated; faults are chosen for the first
  --limit TIME         the time limit of the first run, and the extra time that a run with a fault gets (default 30s). A program
                       that doesn't end in time counts as broken
  --out FILE.html      draws the first run that broke
  --json               one JSON value on standard output

Ctrl-C ends it with what was found so far. The exit status is 1 if a fault broke it, 0 if none did, and 2 if nothing could be tried:
the program doesn't connect, doesn't end, or fails without any fault. After Ctrl-C it is 130 instead of 0.

Examples:
  zootrope try --check "/report under /lock" -- python3 report_job.py {hosts}
  zootrope try -- sh -c 'ZOOKEEPER_HOSTS=$ZK_CONNECT ./run-tests'`,
  exercise: `zootrope exercise [ID [FILE]] [options]

Without an ID, lists the exercises. Without a FILE, prints the task and the starting code, ready to be saved and edited. With
one, looks for the fault that breaks the code in it. "-" reads the code from standard input.

  --store FILE         the store's code, for an exercise that has one (default: its starting code)
  --steps              first tells the run that failed step by step, or else one without faults
  --out FILE.ndjson    saves that run's trace, which "zootrope check" replays
  --on HOST[:PORT][,…][/PATH]
                       runs the code once, without faults, on a real ZooKeeper ensemble. It stays below a new znode under
                       PATH, which is deleted afterwards
  --auth SCHEME:CREDENTIAL
                       credentials for the ensemble, as for "run"
  --tls, --ca FILE, --cert FILE, --key FILE
                       connect with TLS, as for "run"
  --json               one JSON value on standard output: { "verdict", "text", "marks", … }

The verdict is holds (exit status 0), broken (1), incomplete (1) or error (2). docs/lessons.md has the details.

Examples:
  zootrope exercise did-it-happen > pay.js
  zootrope exercise did-it-happen pay.js
  zootrope exercise two-holders worker.js --store report.js --on 127.0.0.1:2181`,
  site: `zootrope site [options]

Serves the site that comes with this package: the lessons, the playground, the manual, and the figures for other pages. It prints
the address to open, and runs until Ctrl-C. In a checkout, run "npm run build" first.

  --port N             the port (default 4173). 0 takes any free port
  --host ADDRESS       where to listen (default 127.0.0.1: only this machine can connect)

Examples:
  zootrope site
  zootrope site --port 8080`,
};

/** @throws {UsageError} for a command that does not exist. */
export function help(command?: string): string {
  if (command === undefined) return overview;
  const detail = Object.hasOwn(details, command) ? details[command] : undefined;
  if (detail === undefined) throw unknownCommand(command);
  return detail;
}

export function unknownCommand(name: string): UsageError {
  return new UsageError(`unknown command "${name}"; ${suggestOrList(name, Object.keys(details), 'the commands are')}`);
}
