/** Copies a link, or else shows it, to be copied by hand. @returns whether it has been copied. */
export function copyLink(url: string): Promise<boolean> {
  return copyText(url, 'Copy this link:');
}

/** The same for any text. */
export async function copyText(text: string, asks = 'To be copied:'): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // Browsers keep the clipboard from pages without a certificate.
    prompt(asks, text);
    return false;
  }
}
