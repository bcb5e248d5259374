/** The moments at which a lock was lost or its holder died. Trimming spares what happened at those moments for as long as it can. */

const mostLandmarks = 12;
const rememberedForMs = 10 * 60_000;
const marginMs = 50;

export class Landmarks {
  #instants: number[] = [];

  add(atMs: number): void {
    if (!this.#instants.some((otherMs) => Math.abs(otherMs - atMs) < 1))
      this.#instants = [...this.#instants, atMs].slice(-mostLandmarks);
  }

  expire(nowMs: number): void {
    if (this.#instants[0]! < nowMs - rememberedForMs) this.#instants.shift();
  }

  isNear(fromMs: number, toMs: number): boolean {
    return this.isBetween(fromMs - marginMs, toMs + marginMs);
  }

  isBetween(fromMs: number, toMs: number): boolean {
    return this.#instants.some((atMs) => fromMs < atMs && atMs < toMs);
  }
}
