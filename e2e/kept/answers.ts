/** `answers.json`: by lesson, the ids of a reader's answers to its question (`story`) and its new case (`case`). */
import { beatsIn, choiceIn, idOfChoice, listedBeatsIn, type BeatText } from '../../lessons/kit/story/markdown.ts';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import { isWorded, storyText } from './story-file.ts';
import type { Tab } from './tab.ts';

export function answers(release: Release, tab: Tab, { product }: Project): Probe[] {
  const lessons = Object.entries((release.json('answers.json') ?? {}) as Record<string, Record<string, string>>);

  async function observe(lesson: string, question: string, id: string, expected?: Observation): Promise<Observation> {
    const kind = question === 'case' ? 'new case' : 'ask';
    const beat = beatsIn(storyText(product, lesson)).find((beat) => beat.kind === kind)!;
    await tab.open(`${lesson}.html#${beat.id}`, { [`zootrope:said:${lesson}/${question}`]: id });
    const figure = tab.page.locator(`#app figure#${beat.id}`);
    const pressed = figure.locator('li [aria-pressed=true]');
    const recalled = figure.locator('p:not(.room p)', { hasText: 'This lesson used to ask' });
    const guessed = figure.locator('[role=status] small', { hasText: 'Your last guess' });
    await pressed.or(recalled).or(guessed).waitFor({ state: 'attached' });
    return tab.watch(async () => {
      const [answer] = await recalled.locator('b').allTextContents();
      if (answer !== undefined) {
        const question = /“(.*)” You said/.exec(await recalled.innerText())![1]!;
        return { choice: earlierChoiceWorded(product, lesson, question, answer) };
      }
      const [guess] = await guessed.locator('b').allTextContents();
      if (guess !== undefined) return { choice: choiceWorded(beat, guess) };
      const [line] = await pressed.locator('code').allTextContents();
      if (line !== undefined) return { line: line.trimStart() };
      return { choice: choiceWorded(beat, await pressed.evaluate(spokenText)) };
    }, expected);
  }
  return lessons.flatMap(([lesson, ids]) =>
    Object.entries(ids).map(([question, id]): Probe => [
      `answer to ${lesson}/${question}: ${id}`,
      (expected) => observe(lesson, question, id, expected),
    ]),
  );
}

/** Runs in the page. */
function spokenText(element: Element): string {
  const copy = element.cloneNode(true) as Element;
  for (const hidden of copy.querySelectorAll('[aria-hidden=true]')) hidden.remove();
  return copy.textContent;
}

/** As `choiceWorded`, for a question that the lesson used to ask. */
export function earlierChoiceWorded(product: string, lesson: string, question: string, shown: string): string {
  const asked = listedBeatsIn(storyText(product, lesson, 'earlier/question.md'), () => undefined);
  const former = asked.find(({ heading }) => isWorded(question, heading))!;
  return choiceWorded(former, shown);
}

/** @returns the id of the choice that has these words. */
export function choiceWorded({ items }: BeatText, shown: string): string {
  for (const { key } of items) {
    const { answer, id } = choiceIn(key);
    if (answer !== undefined && isWorded(shown, answer)) return id ?? idOfChoice(answer);
  }
  return `none: “${shown}”`;
}
