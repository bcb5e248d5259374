import type { TextAnswer } from './answer.ts';
import { firstAnswer } from './first-answer.ts';

/** When texts arrive faster than they can be played, only the newest is. */
let next: ReturnType<typeof setTimeout> | undefined;
/** Loaded once the first figure is there, or for a text that needs corrections. */
let whole: typeof import('./answer.ts') | undefined;

addEventListener('message', ({ data: text }: MessageEvent<string>) => {
  clearTimeout(next);
  next = setTimeout(() => void answer(text));
});

async function answer(text: string): Promise<void> {
  const own = next;
  if (!whole) {
    const first = await firstAnswer(text);
    if (first) send(first);
    whole = await import('./answer.ts');
  }
  // There is a newer text by now.
  if (own !== next) return;
  const { answer, more } = whole.answerText(text);
  send(answer);
  const goOn = () => {
    const found = more.next();
    if (found.done) return;
    if (Object.keys(found.value).length > 0) send({ text, ...found.value });
    next = setTimeout(goOn);
  };
  next = setTimeout(goOn);
}

const send = (answer: Partial<TextAnswer>) => postMessage(answer);
