/** Stored traces, logs and command lines, given to `zootrope`. `runs.json` names the release's files, or unpacked traces. */
import { readFileSync, writeFileSync } from 'node:fs';
import { extname } from 'node:path';
import { TextDecoder } from '@exodus/bytes/encoding-lite.js';
import { fieldsOf, setOf } from './compare.ts';
import type { Probe } from './probe.ts';
import { jsonOf, type Ended, type Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import { unpackTrace } from './unpack-trace.ts';

/** What `--json` says of one text or design. */
interface Judged {
  expect?: (boolean | null)[];
  mistakes?: { code: string }[];
  findings?: { code: string }[];
  warnings?: { code: string }[];
}

interface Opened {
  incidents: {
    path: string;
    purpose: string;
    holdings: Record<string, unknown>[];
    losses?: { at: string; name: string; end: string; next: { name: string } }[];
  }[];
  clients: { judgement: { whose: string; expired: boolean } }[];
}

export function commandLine(release: Release, project: Project): Probe[] {
  const traces = release.filesIn('traces').map((file): Probe => {
    const name = unpackTrace(project, file);
    return [`trace ${name}`, () => checkTrace(project, name)];
  });
  const runs = ((release.json('runs.json') ?? []) as string[][]).map((args): Probe => [
    `zootrope ${args.join(' ')}`,
    () => runCommand(project, args),
  ]);
  return [...traces, ...runs, ...clientTraces(release, project), ...incident(release, project)];
}

async function runCommand(project: Project, args: readonly string[]): Promise<Observation> {
  const [command, operand = ''] = args;
  if (command === 'figure') return drawingOf(await project.zootrope(args));
  const ended = await withMigration(project, [...args, '--json']);
  if (command === 'break') return /\.[jt]s$/.test(operand) ? designSearchOf(project, operand, ended) : searchOf(ended);
  return command === 'run' && !/\.(txt|js|ts)$/.test(operand) ? verdictsOf(ended) : reportOf(ended);
}

/** The changelog's migration for a file in Windows-1252: when a command refuses the file, its owner saves it as UTF-8. */
async function withMigration(project: Project, args: readonly string[]): Promise<Ended> {
  const ended = await project.zootrope(args);
  const file = /line \d+ of (\S+) is not in UTF-8/.exec(ended.said)?.[1];
  if (file === undefined) return ended;
  writeFileSync(project.path(file), new TextDecoder('windows-1252').decode(readFileSync(project.path(file))));
  return project.zootrope(args);
}

function drawingOf({ exit, stdout, said }: Ended): Observation {
  const format = /<html|<svg|sequenceDiagram|stateDiagram/.exec(stdout)?.[0];
  return { exit, format, ...(said && { said }) };
}

/** A report on a text, a design, a page or an exercise. */
function reportOf(ended: Ended): Observation {
  const { exit, said } = ended;
  const report = jsonOf(ended) as Judged & { verdict?: string; texts?: Judged[] };
  return {
    exit,
    verdict: report.verdict,
    ...resultsOf(report),
    texts: report.texts?.map(resultsOf),
    fields: fieldsOf(report),
    ...(said && { said }),
  };
}

function resultsOf({ expect, mistakes = [], findings = [], warnings = [] }: Judged): Observation {
  const codes = [...mistakes, ...findings, ...warnings].map(({ code }) => code);
  return { expect, ...(codes.length > 0 && { codes: setOf(codes) }) };
}

async function checkTrace(project: Project, name: string): Promise<Observation> {
  const ended = await project.zootrope(['check', name, '--json']);
  const header = JSON.parse(project.read(name).split('\n', 1)[0]!) as object;
  if ('design' in header) return reportOf(ended);
  const { fields: _fields, ...verdicts } = verdictsOf(ended);
  return verdicts;
}

/** A claim's id and verdict are promised; its words may change. */
function verdictsOf(ended: Ended): Observation {
  const { exit, stdout, said } = ended;
  // The trace of a real run that wasn't tested gives 3.
  if ((exit !== 0 && exit !== 1 && exit !== 3) || stdout === '') return { opens: false, said };
  const report = jsonOf(ended) as { claims: { id: string; statement: string; verdict: string }[] };
  const claims = report.claims.map(({ id, statement, verdict }) => ({ id, statement, verdict }));
  return {
    opens: true,
    exit,
    claims: Object.fromEntries(claims.map(({ id, verdict }) => [id, verdict])),
    fields: fieldsOf({ ...report, claims }),
  };
}

function searchOf(ended: Ended): Observation {
  const report = jsonOf(ended) as { goal: { id: string } };
  return { exit: ended.exit, goal: report.goal.id, fields: fieldsOf({ ...report, knobs: null, tried: null }) };
}

/** Any counterexample will do, as long as its lines reproduce the failure. */
async function designSearchOf(project: Project, file: string, ended: Ended): Promise<Observation> {
  const report = jsonOf(ended) as { harm: string | null; add: string[] };
  const copy = `with-added-lines${extname(file)}`;
  writeFileSync(project.path(copy), project.read(file) + report.add.join('\n'));
  const { expect } = jsonOf(await project.zootrope(`run ${copy} --json`)) as Judged;
  return { exit: ended.exit, hasHarm: report.harm !== null, withWhatItAdds: expect, fields: fieldsOf(report) };
}

async function open(project: Project, ...args: string[]) {
  const ended = await project.zootrope(['open', ...args, '--json']);
  const report = jsonOf(ended) as Opened;
  return { report, exit: ended.exit, fields: fieldsOf(report) };
}

function clientTraces(release: Release, project: Project): Probe[] {
  const files = release.filesIn('client-traces').map((file) => `client-traces/${file}`);
  async function observe(): Promise<Observation> {
    const { report, exit, fields } = await open(project, ...files, '--out', 'incident.html');
    const told = report.incidents.map(({ path, purpose, holdings }) => ({
      path,
      purpose,
      holdings: holdings.map(({ name, token, end, from, to }) => ({ name, token, end, from, to })),
    }));
    return { exit, told, fields };
  }
  return files.length > 0 ? [['traces of clients', observe]] : [];
}

/** `incident/` has a server's transaction log and its clients' logs. */
function incident(release: Release, project: Project): Probe[] {
  const log = release.filesIn('incident').find((file) => file.endsWith('.log'));
  async function together(): Promise<Observation> {
    const { report, exit, fields } = await open(project, 'incident');
    const losses = report.incidents[0]?.losses?.map(({ at, name, end, next }) => ({ at, name, end, next: next.name }));
    return { exit, losses, fields };
  }
  async function alone(): Promise<Observation> {
    const { report, exit, fields } = await open(project, `incident/${log}`);
    const { whose, expired } = report.clients[0]!.judgement;
    return { exit, whose, expired, fields };
  }
  if (log === undefined) return [];
  return [
    ['open --json: servers and logs', together],
    ['open --json: a log alone', alone],
  ];
}
