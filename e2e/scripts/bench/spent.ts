/** What something took: by the clock, and of this process's CPU. */
export interface Spent {
  seconds: number;
  cpuSeconds: number;
}

export async function spent(act: () => Promise<unknown>): Promise<Spent> {
  const [began, before] = [performance.now(), process.cpuUsage()];
  await act();
  const { user, system } = process.cpuUsage(before);
  return { seconds: (performance.now() - began) / 1000, cpuSeconds: (user + system) / 1e6 };
}
