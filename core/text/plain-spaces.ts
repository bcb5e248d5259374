/** Replaces no-break and other unusual spaces, which come with text from web pages and chats, and drops invisible ones. */
export function plainSpaces(text: string): string {
  return text
    .replace(/[\u200B-\u200D\u2060\uFEFF]/g, '')
    .replace(/[\u00A0\u1680\u2000-\u200A\u202F\u205F\u3000]/g, ' ');
}
