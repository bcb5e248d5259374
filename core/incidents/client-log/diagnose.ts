/** Says what went wrong according to logs alone. The site's search, `zootrope open` and the incident page all ask here. */
import { groupBy } from '../../collections/group-by.ts';
import { capitalize } from '../../text/sentence.ts';
import type {
  ClientLog,
  LogFinding,
  LogFile,
  LogLines,
  LossCause,
  LossDiagnosis,
  LostConnection,
  ReadOptions,
  ServedSession,
  UnknownErrors,
} from './client-log.ts';
import { leastTimeoutMs, shortTimeoutAdvice } from './explain-silence.ts';
import { explainExpiry } from './explain-expiry.ts';
import { meanings } from './explain-finding.ts';
import { describePause, explainLoss, reasonLabels } from './explain-loss.ts';
import { mayBeShutdown } from './explain-outcome.ts';
import { mergeFindings, mergeLines } from './findings.ts';
import { firstSentence } from './format.ts';
import { readClientLogs } from './read-client-logs.ts';

/** What the log of one process says. The optional fields are absent if no line that we recognise reports a problem. */
export interface DiagnosedClient extends Pick<ClientLog, 'name' | 'title' | 'isRecognised' | 'excerpt'> {
  /** The main problem, with its time and a mention of the others. */
  judgement?: LossDiagnosis;
  main?: Account;
  /** The lines that report problems, by what they say, in the order of their first appearance. `explanation` is for a problem other than the main one. */
  lines?: (LogLines & { says: string; explanation?: string })[];
  unknownErrors: UnknownErrors;
  /** Whether the program closed the last session that it opened. */
  isClosed: boolean;
}

/** The diagnosis of one problem. */
interface Account extends LossDiagnosis, LossCause {
  /** The lines that it starts from. */
  source: LogLines & { kind: string };
  /** For choosing between logs: how long it lasted, as far as known. Negative if it may be harmless. */
  weightMs: number;
}

/** @returns an entry for each process: those that lost a session first, and those without a diagnosis last. */
export function diagnoseLogs(files: readonly LogFile[], options?: ReadOptions): DiagnosedClient[] {
  const rank = ({ judgement }: DiagnosedClient): number => (judgement ? Number(judgement.expired) : -1);
  const logs = readClientLogs(files, options);
  const served = logs.flatMap((log) => log.served);
  return logs.map((log) => diagnose(log, served)).sort((a, b) => rank(b) - rank(a));
}

/** More would bury the main answer. */
const mostAsides = 2;

/** @param served what any of the logs says as a server's. */
function diagnose(log: ClientLog, served: ServedSession[]): DiagnosedClient {
  const { name, title, isRecognised, excerpt, unknownErrors } = log;
  const client = { name, title, isRecognised, excerpt, unknownErrors, isClosed: log.sessions.at(-1)?.end === 'closed' };
  const findings = summarise(log.findings);
  const serious = findings.filter(({ kind }) => meanings[kind].effect !== 'minor');
  const accounts = [
    accountOfLosses({ ...log, served }),
    accountOfExpiries(log),
    accountOfFinding(serious[0]),
    accountOfPause(log),
  ];
  const main =
    accounts.find((account) => account && account.weightMs >= 0) ?? accounts[0] ?? accountOfFinding(findings[0]);
  if (!main) return client;
  const { source, whose, expired, survived, atMs, silentMs, timeoutMs } = main;
  const asides = serious.filter(({ kind }) => kind !== source.kind).slice(0, mostAsides);
  const also = asides.map((finding) => ` Also in this log: ${meanings[finding.kind].says(finding)}`).join('');
  const advised = { ...main, text: `${main.text}${shortTimeoutAdvice(main)}` };
  const text = `${advised.text}${source.time === undefined ? '' : ` Logged at ${source.time}.`}${also}`;
  const judgement = {
    text,
    whose,
    expired,
    survived,
    atMs: Number.isNaN(atMs) ? undefined : atMs,
    silentMs,
    timeoutMs,
  };
  return { ...client, judgement, main: advised, lines: isRecognised ? linesOf(log, serious, source.kind) : [] };
}

function linesOf(
  { problems, served }: ClientLog,
  findings: readonly LogFinding[],
  mainKind: string,
): DiagnosedClient['lines'] {
  const messages = [...problems, ...served.flatMap(({ expiry }) => expiry ?? [])];
  const groups = groupBy(messages, ({ kind, why }) => (kind === 'failed' ? reasonLabels[why] : 'session expired'));
  return [
    ...[...groups].map(([label, lines]) => ({ ...lines.reduce(mergeLines), says: `${capitalize(label)}.` })),
    ...findings.map((finding) => {
      const explanation = meanings[finding.kind].says(finding);
      return { ...finding, says: firstSentence(explanation), ...(finding.kind !== mainKind && { explanation }) };
    }),
  ].sort((a, b) => a.atMs - b.atMs);
}

/** @returns one finding for each kind, the most telling first. */
function summarise(findings: readonly LogFinding[]): LogFinding[] {
  const byKind = groupBy(findings, ({ kind }): string => kind);
  // TLS on one side also makes the handshake fail.
  if (byKind.has('tlsOnOneSide')) byKind.delete('tlsFailed');
  return Object.keys(meanings).flatMap((kind) => byKind.get(kind)?.reduce(mergeFindings) ?? []);
}

/** Explains the last session that was lost, or else the longest disconnection. */
export function accountOfLosses(log: ClientLog): Account | undefined {
  const { losses, isRecognised } = log;
  if (losses.length === 0 || !isRecognised) return undefined;
  const loss = losses.findLast(({ expiry }) => expiry) ?? losses.reduce((a, b) => (goneMs(a) > goneMs(b) ? a : b));
  const facts = { expired: loss.expiry !== undefined, silentMs: loss.silentMs, timeoutMs: loss.session?.timeoutMs };
  const named = accountOfFinding(findingBehind(loss, log));
  if (named) return { ...named, ...facts, expired: named.expired || facts.expired };
  const survived = loss.resumed && !loss.mayBeOfOther ? true : undefined;
  return { ...facts, ...explainLoss(loss, log), survived, atMs: loss.atMs, source: loss, weightMs: goneMs(loss) };
}

/** Only as long as the lines show: a client that never came back may have exited. */
function goneMs(loss: LostConnection): number {
  const { silentMs = 0, atMs, lastMs, backMs = lastMs, backWith, session } = loss;
  return mayBeShutdown(loss) ? -1 : silentMs + ((backWith === session ? backMs : lastMs) - atMs || 0);
}

/** The line that names a cause may come a little before or after the one about the connection. */
const nearMs = 5000;

/** @returns the finding that names why the connection was closed. A silence or an expiry has causes of its own. */
function findingBehind(loss: LostConnection, { findings }: ClientLog): LogFinding | undefined {
  const isClosed = (loss.why === 'hungUp' || loss.why === 'unknown') && !loss.expiry;
  const near = findings.filter(({ kind, atMs, lastMs }) => {
    const isElsewhere = lastMs < loss.atMs - nearMs || atMs > loss.lastMs + nearMs;
    return !isElsewhere && (kind === 'xidOverflow' || (isClosed && meanings[kind].effect === 'closes'));
  });
  const [first] = summarise(near);
  return summarise(findings.filter(({ kind }) => kind === first?.kind))[0];
}

/** Explains the last session that a server expired. */
function accountOfExpiries(log: ClientLog): Account | undefined {
  const ended = log.served.filter(({ expiry }) => expiry);
  const last = ended.sort((a, b) => a.expiry!.atMs - b.expiry!.atMs).at(-1);
  if (!last?.expiry) return undefined;
  const { atMs, timeoutMs } = last.expiry;
  const cause = explainExpiry(last, last.expiry, log);
  return { ...cause, expired: true, atMs, silentMs: timeoutMs, timeoutMs, source: last.expiry, weightMs: 0 };
}

function accountOfFinding(source: LogFinding | undefined): Account | undefined {
  if (!source) return undefined;
  const { says, effect } = meanings[source.kind];
  const facts = { expired: source.kind === 'xidOverflow', atMs: source.lastMs, weightMs: effect === 'minor' ? -1 : 0 };
  return { ...facts, ...blameFor(source), text: says(source), source };
}

function blameFor({ kind, amount }: LogFinding): Omit<LossCause, 'text'> {
  if (kind === 'waitedTooLittle') return { whose: 'client', isOwnTimeout: true };
  const isUntimedWait = kind === 'gaveUpWaiting' && amount === 0;
  return {
    whose: kind === 'xidOverflow' || isUntimedWait || meanings[kind].effect === 'minor' ? 'unknown' : 'ensemble',
  };
}

/** A long pause is an answer by itself, whatever the program uses for its locks. */
function accountOfPause({ pauses }: ClientLog): Account | undefined {
  const [source] = pauses.toSorted((a, b) => b.pausedMs - a.pausedMs);
  if (!source || source.pausedMs < leastTimeoutMs) return undefined;
  const { atMs, pausedMs } = source;
  const text = `${describePause(source)} Any session, lease or lock with a shorter timeout may have expired meanwhile.`;
  return { text, whose: 'client', expired: false, atMs, silentMs: pausedMs, source, weightMs: pausedMs };
}
