/** The application around a snippet for `zootrope/client`. The test plays its part: see program.ts. */
import { once } from 'node:events';
import { createInterface } from 'node:readline';

export const hosts = process.env['HOSTS']!;
export const timeoutMs = Number(process.env['SESSION_MS']);

const answers = createInterface(process.stdin);
let turn: Promise<unknown> = Promise.resolve();

export function say(words: string): Promise<void> {
  return new Promise((resolve) => process.stdout.write(`${words}\n`, () => resolve()));
}

/** Each answer goes to the oldest open question. */
export function ask(words: string): Promise<string> {
  void say(`${words} ?`);
  const answer = turn.then(async () => String(await once(answers, 'line')));
  turn = answer;
  return answer;
}

export const buildReport = (): Promise<string> => ask('builds');
export const save = (report: string, token: number): Promise<void> => say(`saves ${report} ${token}`);
export const work = (): Promise<void> => say('works');
export const giveUp = (): Promise<void> => say('gives up');
export const log = (what: unknown): void => void say(`logs ${String(what)}`);
export const announce = (epoch: number): Promise<string> => ask(`announces ${epoch}`);
export const send = (prices: string, epoch: number): Promise<void> => say(`sends ${prices} ${epoch}`);
export const backOff = (): Promise<string> => ask('backs off');
export const workOn = (tasks: string[]): Promise<string> => ask(`works on ${tasks.join(' ')}`);
export const pack = (order: Buffer | null): Promise<string> =>
  ask(`packs for ${String(order)}`).then(() => String(order));
export const isShipped = (order: Buffer | null): boolean => String(order).endsWith(', shipped');
export const markedShipped = (order: Buffer | null): string => `${String(order)}, shipped`;
export const ship = (parcel: string): Promise<void> => say(`ships to ${parcel}`);
export const apply = (setting: Buffer | null): void => void say(`applies ${String(setting)}`);
export const nextNight = (): Promise<string> => ask('sleeps');
export const customers = ['cleo', 'dan'];
export const bill = (customer: string, { key }: { key: string }): Promise<string> => ask(`bills ${customer} ${key}`);
export const nextQuestion = (): string => 'Why?';

export async function nextPrices(): Promise<string> {
  const prices = await ask('calculates');
  if (prices === 'fail') throw new Error('no prices');
  return prices;
}

export async function callModel(question: string): Promise<string> {
  const answer = await ask(`calls with ${question}`);
  if (answer === 'fail') throw new Error('the model failed');
  return answer;
}
