const note =
  '<p role=alert style="margin:0;padding:16px;border-bottom:1px solid;font:17px/1.4 sans-serif">' +
  'This page needs a web server. Run <code>npx zootrope site</code>, or <code>npm start</code> in a checkout, ' +
  'and open the address it prints.</p>';

/** For the head of every page. Inline, because browsers load no module for a page that is opened as a file. */
export const openedAsFile = `<script>if(location.protocol=='file:')addEventListener('DOMContentLoaded',()=>document.body.insertAdjacentHTML('afterbegin','${note}'))</script>`;
