import { readFileSync } from 'node:fs';

/** Only Linux tells a stopped process from a running one, and a dead one that its parent hasn't waited for from a live one. */
export function processState(pid: number): 'running' | 'stopped' | 'gone' {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The state follows the command's name, which may itself contain parentheses.
    const state = stat.charAt(stat.lastIndexOf(')') + 2);
    if ('ZX'.includes(state)) return 'gone';
    return 'Tt'.includes(state) ? 'stopped' : 'running';
  } catch {
    return exists(pid) ? 'running' : 'gone';
  }
}

function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
