import { addCopyButton, useOwnAddress } from './code-blocks.ts';
import { followReading } from './outline.ts';
import { keepSidebarInPlace } from './sidebar.ts';

keepSidebarInPlace(document.getElementById('pageList')!);

const outline = document.getElementById('pageOutline');
if (outline) followReading(outline);

for (const block of document.querySelectorAll('.code:not(.signature)')) {
  useOwnAddress(block);
  addCopyButton(block);
}

if (document.querySelector('[data-zootrope]')) void import('zootrope:stepper');

// The element is a file of its own beside the site.
if (document.querySelector('zootrope-figure'))
  document.head.append(
    Object.assign(document.createElement('script'), { type: 'module', src: './embed/zootrope-figure.js' }),
  );
