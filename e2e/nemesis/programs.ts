import { join } from 'node:path';
import { curatorCommand, kazooCommand, type Command } from '../contenders/commands.ts';

/** How to run a client: the connect string and its name follow. */
export interface Program extends Command {
  who: string;
  /** Arguments that come last. */
  more?: readonly string[];
}

const script = (name: string) => join(import.meta.dirname, name);

function ourProgram(who: string, name: string, ...more: string[]): Program {
  return { who, command: process.execPath, args: [script(name)], more };
}

/** Three of them behave like another library (`clientPresets`), but send probes all the same. */
export const ourPrograms: readonly Program[] = [
  ourProgram('ana', 'contender.js'),
  ourProgram('bo', 'contender.js', 'curator5'),
  ourProgram('cy', 'contender.js', 'kazoo28'),
  ourProgram('dan', 'contender.js', 'zooKeeper393'),
  ourProgram('eve', 'idle-holder.js'),
];

/** @returns all that can run here, and why others cannot. */
export function allPrograms(): { programs: Program[]; missing: string[] } {
  const others = [
    { names: ['kazoo-1', 'kazoo-2'], ...kazooCommand(script('contender.py')) },
    { names: ['curator'], ...curatorCommand(script('Contender.java')) },
  ];
  return {
    programs: [
      ...ourPrograms,
      ...others.flatMap(({ names, found }) => (found ? names.map((who) => ({ who, ...found })) : [])),
    ],
    missing: others.flatMap(({ missing = [] }) => missing),
  };
}
