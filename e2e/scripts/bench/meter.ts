import type { Page } from 'playwright';

export type Meter = Awaited<ReturnType<typeof openMeter>>;

/** Measures a page's main thread. CPU time covers script, style, layout and paint. */
export async function openMeter(page: Page) {
  const client = await page.context().newCDPSession(page);
  await client.send('Performance.enable', { timeDomain: 'threadTicks' });
  async function read(metric: string): Promise<number> {
    const { metrics } = await client.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === metric)!.value;
  }
  return {
    async cpuMs(during: () => Promise<unknown>): Promise<number> {
      const before = await read('TaskDuration');
      await during();
      return 1000 * ((await read('TaskDuration')) - before);
    },
    async heapMb(): Promise<number> {
      await client.send('HeapProfiler.collectGarbage');
      return (await read('JSHeapUsedSize')) / 1e6;
    },
  };
}
