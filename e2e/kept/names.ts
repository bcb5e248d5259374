/**
 * `names.json`: command lines that take a name, such as `figure --machine NAME`, with any standard input after ` < `.
 * A command refuses an unknown name by listing the known ones, so one run finds them all.
 */
import { setOf } from './compare.ts';
import type { Probe } from './probe.ts';
import type { Ended, Project } from './project.ts';
import type { Observation, Release } from './release.ts';

/** Too far from every real name to be taken for a typo. */
const unknownName = 'qqqqqqqq';
/** A list depends on the product alone, so all releases share one reading of it. */
const lists = new Map<string, string[]>();

export function names(release: Release, project: Project): Probe[] {
  const commands = (release.json('names.json') ?? []) as string[];
  return commands.map((command) => [`names in ${command}`, (expected) => acceptedNames(project, command, expected)]);
}

async function acceptedNames(project: Project, command: string, expected?: Observation): Promise<Observation> {
  const key = `${project.product} ${command}`;
  const listed = lists.get(key) ?? listIn((await runWith(project, command, unknownName)).stderr);
  lists.set(key, listed);
  if (!expected && listed.length === 0) throw new Error(`"${command}" lists no names`);
  const accepted = setOf(listed);
  // A name may be accepted although it is no longer offered.
  for (const name of Object.keys(expected?.['accepted'] ?? {}))
    if (!accepted[name] && (await runWith(project, command, name)).exit === 0) accepted[name] = true;
  return { accepted };
}

function runWith(project: Project, command: string, name: string): Promise<Ended> {
  const [args, input] = command.replace('NAME', name).split(' < ');
  return project.zootrope(args!, input);
}

/** @returns the items of the first list in a message, such as “a, b or c”. */
function listIn(message: string): string[] {
  const withoutRest = message.replace(/, not ".*| and \d+ more/, '');
  return /[\w/-]+(?:(?:, | or | and )[\w/-]+)+/.exec(withoutRest)?.[0].split(/, | or | and /) ?? [];
}
