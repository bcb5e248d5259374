/** Loaded into the processes that soak.ts measures. At SIGUSR2, it collects the garbage and prints what the process uses. */
process.on('SIGUSR2', () => {
  globalThis.gc?.();
  const { heapUsed, external, rss } = process.memoryUsage();
  console.log(
    `usage of ${process.pid}: ${JSON.stringify({ heapMb: (heapUsed + external) / 1e6, residentMb: rss / 1e6 })}`,
  );
});
