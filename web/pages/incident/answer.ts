import { type IncidentDrawing, drawIncident } from '../../../core/incidents/drawing.ts';
import {
  classifyFiles,
  hasHistory,
  readSources,
  explainSources,
  diagnoseSources,
  skippedIn,
  whyNoIncidents,
  whyNoHistory,
} from '../../../core/incidents/sources.ts';
import type { DiagnosedClient } from '../../../core/incidents/client-log/diagnose.ts';
import type { Unmatched } from '../../../core/incidents/match-clients.ts';
import { shortOutcome, type IncidentReport, reportOf, incidentTime } from '../../../core/incidents/report.ts';
import { type NamedFile, Unreadable } from '../../../core/incidents/files.ts';
import { fewNotes, type IncidentTopic } from '../../../core/incidents/wording.ts';

/** The name of pasted lines, and of the client that wrote them. */
export const pasted = 'client (pasted)';

/** A lock, an election or another path in the logs. */
export interface LocationSummary {
  path: string;
  when: string;
  /** `lost by ana` */
  outcome: string;
}

/** What the page shows about one path. Plain data, since a worker computes it. */
export interface IncidentView {
  report: IncidentReport;
  drawing: IncidentDrawing;
  topic: IncidentTopic;
  isLoss: boolean;
  /** The log of the client that lost the lock is missing, so what it did next is unknown. */
  needsLog: boolean;
}

export interface IncidentAnswer {
  /** The worst first. */
  places: LocationSummary[];
  /** Builds the report on one of them. */
  incidentAt: (place: number) => IncidentView;
  /** Logs that couldn't be matched to a session. */
  unmatched: Unmatched[];
  /** If there are only client logs: a diagnosis of each. */
  judged: DiagnosedClient[];
  /** Sentences that name the files that were not read. */
  leftOut: string[];
}

/**
 * Analyses files as `zootrope open` does.
 *
 * @param isNamed whether the reader chose this file itself, and not a folder that contains it.
 * @param sessions the session of each client whose log doesn't name it.
 * @param unread see `IncidentSources`.
 * @throws {Unreadable} when the files contain nothing to report.
 */
export function openIncident(
  files: readonly NamedFile[],
  isNamed: (name: string) => boolean,
  sessions: Readonly<Record<string, string>> = {},
  unread = new Set<string>(),
): IncidentAnswer {
  const found = classifyFiles(files, isNamed, unread);
  const fromLogs = (): IncidentAnswer => {
    const judged = diagnoseSources(found);
    const leftOut = fewNotes(skippedIn(found));
    if (judged.length > 0) return { judged, leftOut, places: [], unmatched: [], incidentAt: noPlace };
    throw new Unreadable([explainNothing(files), ...leftOut].join('; '));
  };
  if (!hasHistory(found)) return fromLogs();
  // Clients are also recognised by what their znodes hold.
  const read = readSources(found, { path: () => true, data: found.clients.length > 0 });
  for (const client of found.clients) {
    const session = sessions[client.name];
    if (session !== undefined) client.session = session;
    if (client.name === pasted) delete client.file;
  }
  const { incidents, unmatched, onlyLogsAnswer } = explainSources(found, read, { sessionHint: 'say which one' });
  if (onlyLogsAnswer) return fromLogs();
  if (incidents.length === 0) throw new Unreadable(whyNoIncidents(read));
  return {
    judged: [],
    leftOut: skippedIn(found),
    unmatched,
    places: incidents.map((named) => ({
      path: named.incident.path,
      when: incidentTime(named.incident, read),
      outcome: shortOutcome(named),
    })),
    incidentAt(place) {
      const located = incidents[place]!;
      return {
        report: reportOf(located, read),
        drawing: drawIncident(located, read),
        topic: located.headline.topic,
        isLoss: located.incident.lost !== undefined,
        needsLog: located.incident.lost !== undefined && located.incident.purpose !== 'list' && !located.aftermath,
      };
    },
  };
}

function noPlace(): never {
  throw new Error('logs of clients alone have no places');
}

function explainNothing(files: readonly NamedFile[]): string {
  if (files.length === 0) return 'there are no readable files in this folder; a server keeps them in version-2';
  const tops = [...new Set(files.map(({ name }) => name.split('/')[0]!))];
  return whyNoHistory(tops, files);
}
