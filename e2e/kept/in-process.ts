import { callZootrope } from '../../core/node/fixtures/call-zootrope.ts';
import { saidIn, wordsOf, type Project } from './project.ts';

/** @returns the project with today's command line in this process. A command that reads standard input is still spawned. */
export function inProcess(project: Project): Project {
  return {
    ...project,
    async zootrope(args, input) {
      if (input !== undefined) return project.zootrope(args, input);
      const before = process.cwd();
      process.chdir(project.path('.'));
      try {
        const ended = await callZootrope(...wordsOf(args));
        return { ...ended, said: saidIn(ended.stderr) };
      } finally {
        process.chdir(before);
      }
    },
  };
}
