/**
 * Lets a synchronous, deterministic computation ask questions that have asynchronous answers. It is restarted after each new
 * answer, and gets the earlier ones again in order. That keeps promises out of the judge and the search, which pages run at every key.
 */
export async function withAnswers<Question, Answer, Result>(
  compute: (ask: (question: Question) => Answer) => Result,
  answer: (question: Question) => Promise<Answer>,
): Promise<Result> {
  const answers: Answer[] = [];
  const unanswered = new Error('the answer has yet to come');
  for (;;) {
    const questions: Question[] = [];
    try {
      return compute((question) => {
        if (questions.push(question) > answers.length) throw unanswered;
        return answers[questions.length - 1]!;
      });
    } catch (error) {
      if (error !== unanswered) throw error;
    }
    answers.push(await answer(questions.at(-1)!));
  }
}
