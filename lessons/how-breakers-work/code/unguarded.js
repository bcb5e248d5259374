import { callService, render } from './app.js';

export function homePage() {
  return render('home');
}

export async function reviewsPage() {
  // @at callTimeout:reading @name call
  const result = await callService({ timeoutMs: 5000 });
  return render(result.ok ? 'reviews' : 'sorry', result);
}
