/** For the manual's search: words that people use for a page's subject, and that would be out of place in its text. */
export const askedAs: Readonly<Record<string, string>> = {
  'CHANGELOG.md':
    'what is new, what changed, latest version, release notes, history, upgrade, migration, breaking changes, deprecated, broke, between versions, since',
  'CONTRIBUTING.md': 'contribute, pull request, build from source, development setup, repository',
  'README.md': 'overview, purpose, open source, free, commercial use, limitations, supported browsers, Safari, Firefox',
  'docs/README.md':
    'getting started, where to begin, beginner, first steps, difference between the tools, use cases, what can be simulated, capabilities, features, recommended',
  'docs/api/bare-machines.md': 'low level, directly, bare',
  'docs/api/machines.md':
    'maximum attempts, number of retries, delay, exponential, jitter, defaults, how many times, hedged, backup request, second request, tail latency',
  'docs/api/presets.md': 'threshold, defaults, half-open',
  'docs/client/connect.md':
    'supported ZooKeeper versions, SASL, Kerberos, production ready, library, driver, credentials, digest, ACL, namespace, prefix, multiple hosts, cannot connect, ECONNREFUSED, ENOTFOUND, hangs at startup, mTLS, self-signed, PEM, JKS, keystore, truststore',
  'docs/client/data.md':
    'live reload, cache, dynamic config, get, set, CRUD, recursive, parents, sync, stale read, optimistic, watcher, event, notification, missed, fires once',
  'docs/client/errors.md':
    'ConnectionLoss, NoNode, NodeExists, catch, error code, too big, size limit, did the write happen',
  'docs/client/locks.md':
    'GC pause, zombie, stale holder, two holders, two workers at the same time, lock lost, data corruption, failover, standby, step down, resign, still the leader, lost leadership, exactly one, acquire, release, timeout, give up waiting, try lock, read-write lock, reentrant, several workers at once, N at a time, permits, compatible, InterProcessMutex, mixed languages, session expired, reconnect, re-register, membership, disappears, vanishes, restart, deregister',
  'docs/client/sessions.md':
    'split brain, minority, network partition, still connected, extra traffic, reconnect automatically, session expired, reconnect, connection state, connection lost, suspended',
  'docs/compatibility.md':
    'semver, semantic versioning, stable API, backwards compatible, upgrade, breaking changes, old links, XState version, peer dependency, pin, safe to update, stored, keep working, installed version, version number',
  'docs/designs/claims.md': 'safety, liveness, eventually, always, correctness',
  'docs/designs/faults.md':
    'impossible, cannot happen, false alarm, restrict, bound, only short faults, exclude, ignore, drop, duplicate, delay, reorder, crash, partition, clock skew',
  'docs/designs/participants.md':
    'misses a race, finds nothing, interleaving, send a message, RPC, actor, service, communicate, side by side, before and after, variants, volatile, durable, lost state, reboot, timer, sleep, schedule, periodic, interval, virtual clock, days, long wait',
  'docs/designs/pictures.md': 'cluttered, too long, label, comment, highlight, simplify',
  'docs/designs/retries.md': 'model a client',
  'docs/designs/search.md': 'no bug found, confident, still broken, understand the output, failing run, replay',
  'docs/designs/start.md':
    'online editor, without installing, tutorial, hello world, race condition, VS Code, IntelliSense, cannot find name, undefined globals, tsconfig',
  'docs/designs/stores.md': 'database, key-value, TTL, SETNX, Lua',
  'docs/embed/ci.md':
    'GitHub Actions, GitLab, fail the build, pull request, stale, out of date, lint, pre-commit, PNG, PDF, PowerPoint, Confluence, print, Markdown preview, regenerate, commit the image, blank, empty, missing, not showing, CSP, content security policy, code block, plain text, only source, result text, sentence under the figure',
  'docs/embed/element.md':
    'web component, custom element, script tag, plain HTML, CDN, colours, font, dark mode, CSS, React, Vue, Svelte, Vite, webpack, import, selector, end-to-end, screenshot',
  'docs/embed/fences.md':
    'Confluence, Notion, custom, own system, own algorithm, first diagram, sequence diagram instead of a timeline, title, specific time, start time, first frame, multiple figures',
  'docs/embed/generators.md': 'Sphinx, Next.js, Gatsby, 11ty',
  'docs/embed/lessons.md':
    'own wording, translate, labels, change the names, Confluence, Notion, existing, built-in, ready-made, interactive, playable, demo, widget',
  'docs/faults.md': 'list, kinds, types, supported, network',
  'docs/fidelity.md':
    'accurate, realistic, faithful, trust the simulation, same as the real thing, how close, validated, trustworthy, unsupported, missing features, not implemented',
  'docs/incidents/logs.md':
    'time zone, timestamps, log format, why the session expired, GC pause, kazoo, Curator, paste',
  'docs/incidents/report.md':
    'root cause, investigate, what happened, production, privacy, private, sensitive data, upload, send, which files, dataDir, ops, administrator, request, gather, Kubernetes, Docker, trust, reliable, certain, sure, confidence, blame, prove, guess, empty, unknown client, session id, gaps, shows nothing, custom, home-made, supported libraries, Curator, kazoo, not detected, live, blocked, right now, owner, IP address, last night, yesterday, ran twice, lost, timeline, time range',
  'docs/lessons/debugger.md':
    'backwards, time travel, inspect, parameters, view, load, NDJSON, recording, permalink, bookmark, legend, colours, arrows, symbols, meaning, automatically, worst case',
  'docs/lessons/exercises.md': 'IDE, VS Code, locally, hint, solution, stuck, solution rejected, fails, accepted',
  'docs/lessons/host.md':
    'air-gapped, firewall, internal, deploy, nginx, without a network, no connection, plane, locally, port',
  'docs/lessons/play.md':
    'learn, beginner, how long, duration, order, curriculum, class, students, keyboard shortcuts, speed, progress, accessibility',
  'docs/lessons/terminal.md':
    'automatically, worst case, minimal failure, seed, reproduce, same result, knob, found nothing, proof, guarantee, exhaustive, takes too long',
  'docs/limits.md': 'import, npm package, too big, too long, slow search',
  'docs/machines/errors.md':
    'permanent, fatal, transient, non-retryable, ignore, skip, predicate, certain errors, 4xx, gave up, exhausted, original error, cause, breaker open, user leaves, unmount, stop the retries, in flight',
  'docs/machines/functions.md':
    'plain promise, exponential backoff, number of retries, monitor, alert, metrics, breaker opens, state change, AbortSignal, combine, order, stop the retries, no state machine, throttle, requests at once, per second, concurrency, queue, backpressure, in flight, hangs forever, takes too long, overall, per attempt',
  'docs/machines/http.md':
    'Retry-After, 4xx, 5xx, REST API, superagent, SDK, instead of fetch, POST not retried, PUT, DELETE',
  'docs/machines/idempotency.md': 'double charge, duplicate payment, exactly once',
  'docs/machines/locks.md':
    'manually, long-lived, keep, cron, scheduled, only one instance, singleton, lock lost midway, per key, per user, reuse, one connection, pool, many locks',
  'docs/machines/testing.md': 'unit test, fake timers, fake clock, seed, persist',
  'docs/machines/xstate.md': 'devtools, multi-step, child machine, nested, React, loading indicator, status',
  'docs/performance.md': 'slow, fast, memory',
  'docs/real/results.md': 'differs, disagrees, mismatch, cannot connect, connection refused',
  'docs/real/run.md':
    'own server, actual, live cluster, own code, own algorithm, kill, supported faults, production, staging, safe, risk, damage, existing data, cleanup, leftover znodes, affect other clients, permissions, dangerous',
  'docs/scripting.md': 'parse, automate, jq, stdin, return code',
  'docs/sentences/breakers.md': 'threshold, tune, trip, half-open, flapping, YAML, application.yml, properties, import',
  'docs/sentences/calls.md': 'retry storm, amplification',
  'docs/sentences/lock-services.md': 'Redlock, Redisson, advisory lock, lease, without ZooKeeper, instead, support',
  'docs/sentences/locks.md': 'split brain, two leaders, failover',
  'docs/sentences/overload.md': 'thundering herd, rate limit, 429, spike, capacity',
  'docs/sentences/start.md':
    'grammar, syntax, vocabulary, cheat sheet, plain English, scenario, DSL, without code, tutorial, hello world, simple, recreate, reconstruct, timestamps, wall clock',
  'docs/start/install.md':
    'execution policy, cmd, quoting, encoding, requirements, prerequisites, minimum Node version, setup, dependency, npm registry 404, package not found, Docker, Java, Windows, macOS, Linux, need a ZooKeeper server to try, global, uninstall, which package manager',
  'docs/start/real-zookeeper.md': 'local, Docker, Java',
  'docs/start/watch.md':
    'zootrope watch, live view, real time, visualise my running app, see my job run, service, monitor, observe, debug, dashboard, devtools, demo, example, replicas',
  'docs/test/any-language.md':
    'Spring Boot, Maven, Gradle, Kotlin, automatic, fuzz, chaos, random, without writing tests',
  'docs/test/checks.md':
    'HTTP, external service, side effect, endpoint, false positive, green, undetected, blind spot, SQL, Postgres, queue, file, not seen, mutual exclusion, assert, protected',
  'docs/test/failures.md':
    'output, trace, artifacts, debug, screenshot, what went wrong, HTML report, flaky, intermittent, times out, never finishes',
  'docs/test/faults.md':
    'unknown client, no such client, identify, target, which client, network partition, split brain, minority, quorum, GC pause, freeze, timing, kill, restart, server, during a test, inject, disconnect, restore, undo, stop, clear, partition, comes back, reconnects, app survives, outage ends',
  'docs/test/http-faults.md':
    'URL, path, route, endpoint, response body, JSON, pagination, partial, truncated, hangs, connection reset, slow body',
  'docs/test/http-server.md': 'identify, attempts of one call, mock server, real socket, localhost, child process',
  'docs/test/http.md':
    'half-open, trips, recovers, cockatiel, assert, number of attempts, at most, automatic, fuzz, all failures, which fault',
  'docs/test/node.md':
    'ESM, CommonJS, require, cannot use import statement, experimental-vm-modules, Vitest, Mocha, unit test, test runner, without Playwright, real instead of simulated, Docker, Testcontainers, Toxiproxy',
  'docs/test/playwright.md':
    'sample, template, starter, demo, boilerplate, existing project, webServer, connection string, environment variable, wire up, point at, real app',
  'docs/test/replicas.md':
    'isolation, interfere, flaky, slow suite, multiple processes, leader, failover, double booking, reset, state leaks, between tests, passes alone',
  'docs/test/virtual-time.md': 'fake timers, real time, sleep, setTimeout',
  'docs/verdicts.md':
    'syntax error, parse error, not understood, inconclusive, unknown, proves nothing, passes, meaning',
  'docs/watch.md':
    'record, visualise, history, secrets, privacy, sensitive data, overhead, disk space, empty page, nothing appears, Docker, Kubernetes, SIGSTOP',
};
