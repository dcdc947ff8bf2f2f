/** Finds whole names and paths in a text. */

const TOKEN_CONTINUES = /^([\w-]|[./]\w)/;

const SEGMENT_CONTINUES = /^([\w-]|\.\w)/;

const NAME_BEFORE = /[\w.-]/;

/** Whether the text has this token, and not only a longer name or path that contains it. */
export function hasToken(text: string, token: string): boolean {
  return token !== '' && occurs(text, token, TOKEN_CONTINUES);
}

/** Whether the text has this path, or one below it. */
export function hasPath(text: string, path: string): boolean {
  return path.length > 1 && occurs(text, path.replace(/\/$/, ''), SEGMENT_CONTINUES);
}

function occurs(text: string, part: string, continuation: RegExp): boolean {
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
    const end = at + part.length;
    if (!NAME_BEFORE.test(text.charAt(at - 1)) && !continuation.test(text.slice(end, end + 2)))
      return true;
  }
  return false;
}
