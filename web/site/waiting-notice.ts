/** Only the dev server adds this to pages. It says why search or a figure takes a few seconds the first time. */
const notice = Object.assign(document.createElement('p'), {
  role: 'status',
  // A popover shows above the search dialog.
  popover: 'manual',
  textContent: 'Running the lessons. The first time takes a few seconds…',
});
notice.style.cssText = `inset: auto 16px 16px; margin: 0 auto; padding: 8px 16px; border: 0; border-radius: 8px;
  background: var(--ink); color: var(--ground); font: 15px/1.4 var(--sans)`;

import.meta.hot?.on('zootrope:waiting', (modules: number) => {
  if (modules === 0) return notice.remove();
  document.body.append(notice);
  notice.showPopover();
});
