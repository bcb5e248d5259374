interface Output {
  isTTY?: boolean;
  write(text: string): unknown;
}

/**
 * Prints a search's answer before the search has ended. A program that reads standard output expects only the final answer there, so
 * unless that is a terminal, the early one goes to standard error.
 */
export function earlyAnswer({ stdout, stderr }: { stdout: Output; stderr: Output } = process) {
  let shown: string | undefined;
  return {
    show(answer: string): void {
      if (stdout.isTTY) shown = answer;
      (stdout.isTTY ? stdout : stderr).write(answer);
      stderr.write('zootrope: still looking for a smaller fault; Ctrl-C stops\n');
    },
    /** @param page the final answer, then the rest. An answer that is still on the screen isn't repeated. */
    finish(page: string): void {
      if (shown === undefined) stdout.write(page);
      else if (page.startsWith(shown)) stdout.write(`Found no smaller fault.\n${page.slice(shown.length)}`);
      else stdout.write(`\nFound a smaller fault:\n${page}`);
    },
  };
}
