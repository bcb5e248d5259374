let highest = 0;

export function accepts(token) {
  if (token < highest) {
    return false;
  }
  highest = token;
  return true;
}
