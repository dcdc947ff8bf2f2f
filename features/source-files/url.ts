/** Tells the URL of a running cluster from the path of a source. */

const SCHEME_AND_LOGIN = /^([a-z]+[:;]?\/+)?.*@/is;
const QUERY = /\?.*/s;
const HOST_AND_PORT = /^[\w.-]+:\d+([/,]|$)/;
const LOGIN_PREFIX = /^[^/\\]{2,}:.*@/;
const MISTYPED_SCHEME = /^(https?|zk)[:;/]\//i;

export function isUrl(text: string): boolean {
  return /^[a-z][a-z\d]+:\/\//i.test(text);
}

/** Whether an argument that is no file was meant as a URL: `nn1:9870`, `user:password@nn1`, `http//nn1`. */
export function isMistypedUrl(text: string): boolean {
  return [HOST_AND_PORT, LOGIN_PREFIX, MISTYPED_SCHEME].some((pattern) => pattern.test(text));
}

/** An argument for a message. Drops all that may be a password or a token, however the URL is mistyped. */
export function withoutCredentials(text: string): string {
  if (!isUrl(text) && !isMistypedUrl(text)) return text;
  return text.replace(SCHEME_AND_LOGIN, '$1').replace(QUERY, '');
}
