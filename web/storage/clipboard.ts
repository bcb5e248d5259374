/** Copies a link, or shows it in a prompt if that fails. @returns whether it was copied. */
export function copyLink(url: string): Promise<boolean> {
  return copyText(url, 'Copy this link:');
}

/** Like `copyLink`, for any text. */
export async function copyText(text: string, label = 'Copy this text:'): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // The clipboard isn't available on insecure origins.
    prompt(label, text);
    return false;
  }
}
