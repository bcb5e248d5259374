import { framework } from './app.js';

export async function answer(question) {
  // @at retry:trying
  return await framework.run(question);
}
