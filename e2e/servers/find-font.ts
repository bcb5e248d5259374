/** The one font that the site takes from the reader's machine, for pictures of it that are to be compared. */
import { existsSync } from 'node:fs';
import { findOrInstall } from './apt.ts';
import type { Finding } from './finding.ts';

/** CSS that sets a page's numbers in it, whatever else is installed. */
export const inDejaVu = `:root { --mono: 'DejaVu Sans Mono' !important }`;

const debianPackage = 'fonts-dejavu-core';
const font = '/usr/share/fonts/truetype/dejavu/DejaVuSansMono.ttf';

/** @returns the file of Debian's DejaVu Sans Mono, or why there is none. Another release of it is another picture. */
export function findFont(): Finding<string> {
  return findOrInstall(debianFont, [debianPackage]);
}

function debianFont(): Finding<string> {
  return existsSync(font) ? { found: font } : { missing: `there is no ${font}` };
}
