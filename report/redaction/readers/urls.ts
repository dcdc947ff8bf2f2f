/**
 * Finds the logins and secret options in URLs, including those of JDBC. The standard `URL` class cannot do it: it rejects
 * a password with a slash, which S3 keys have, and does not look into `jdbc:` URLs.
 */

import type { SecretCandidate } from './candidate.ts';
import type { MappedText } from './mapped-text.ts';
import { asSecret, inSetting, looksRandom } from './settings.ts';

const ASCII_PERCENT_ESCAPE = /%([2-7][\da-f])/gi;

/** Up to the first colon outside `${…}`. There is no user if a path, a query or an IPv6 address starts before it. */
const USER_AND_COLON = /^(?:\$\{[^}]*\}|[^:/?[])*:/;
/** A path, an option such as `;name=`, or the end of a quoted list item. */
const HOST_END = /\/|[?;&][\w.-]+=|["'],/;
const AFTER_SCHEME = /(?<![\w+.-])([\w+.-]*):\/\//g;
/** `jdbc:oracle:thin:USER/PASSWORD@HOST`. A password with special characters is in double quotes. */
const ORACLE_PASSWORD = /\bjdbc:oracle:\w+:[^\s/@]+\/("[^"]+"|[^\s"]+)@/dgi;
/** The host of these URLs is a bucket, which has no port. So even `s3a://ID:12/ab@bucket` contains a password. */
const WITHOUT_PORT = /^s3[an]?$/i;
/** Matches the text after a colon if it starts like a port: optional digits or a variable, and then a delimiter. */
const PORT = /^(\d*|\$\{?[\w.]+\}?)[/?#,;"'<]/;
/** An option of a query, or of JDBC. */
const OPTION = /[?&;:]([\w.-]+)=(?!\{.*\})([^&;]*)/dg;
/** SQL Server puts a value with spaces or special characters in braces, and doubles a closing brace. */
const BRACED_OPTION = /[?&;:] *([\w.-]+)=\{((?:[^}\n]|\}\})*)\}/dg;
/** The part of a query that grants access, in Azure, WebHDFS and S3. A SAS token is a query without a URL. */
const SIGNATURE = /([?&]|&amp;|(?<![\w.-]))(?:sig|delegation|x-amz-signature)=([\w%+/=-]{8,})/dgi;

/** @param isOneValue if true, a quote does not end a URL */
export function inUrls(text: MappedText, isOneValue: boolean): SecretCandidate[] {
  const words = text.matches(/\S+/dg).filter((word) => /:\/\/|jdbc:/.test(word.text));
  const inWords = words.flatMap((word) => inWord(word, isOneValue));
  const inBraces = words.length > 0 ? inOptions(text, BRACED_OPTION) : [];
  return [...inWords, ...inBraces, ...inSignatures(text)];
}

function inWord(word: MappedText, isOneValue: boolean): SecretCandidate[] {
  const urls = word.matches(isOneValue ? /.+/dg : /[^"'`<]+/dg);
  return [
    ...inLogins(word),
    ...word.matches(ORACLE_PASSWORD).flatMap((password) => asSecret(password, 'named')),
    ...urls.flatMap((url) => inOptions(url, OPTION)),
  ];
}

function inLogins(word: MappedText): SecretCandidate[] {
  return [...word.text.matchAll(AFTER_SCHEME)].flatMap((match) => {
    const [prefix, scheme = ''] = match;
    const password = passwordOf(word.slice(match.index + prefix.length), scheme);
    return password ? withDecoded(password).flatMap((value) => asSecret(value, 'named')) : [];
  });
}

function inSignatures(text: MappedText): SecretCandidate[] {
  return [...text.text.matchAll(SIGNATURE)].flatMap(({ 1: separator, 2: value = '', indices }) => {
    // Outside a query, `sig=SIGWINCH` is an ordinary variable.
    if (!separator && !looksRandom(value)) return [];
    return withDecoded(text.slice(...indices![2]!)).flatMap((spelling) =>
      asSecret(spelling, 'named'),
    );
  });
}

/** Reads `USER:PASSWORD@HOST`. The password ends at the last `@` before the path. */
function passwordOf(url: MappedText, scheme: string): MappedText | undefined {
  const [user] = USER_AND_COLON.exec(url.text) ?? [];
  if (user === undefined) return undefined;

  const afterUser = url.slice(user.length);
  const firstAtSign = afterUser.text.indexOf('@');
  if (firstAtSign < 0) return undefined;

  const beforeAtSign = afterUser.text.slice(0, firstAtSign);
  // A path or an option can have an `@` too, as in `http://m1:9870/?user=ann@LAB`.
  const isPort =
    PORT.test(beforeAtSign) && /[/="'<]/.test(beforeAtSign) && !WITHOUT_PORT.test(scheme);
  if (isPort || beforeAtSign.includes('://')) return undefined;

  const [authority = ''] = afterUser.text.slice(firstAtSign).split(HOST_END, 1);
  return afterUser.slice(0, firstAtSign + authority.lastIndexOf('@'));
}

function inOptions(url: MappedText, option: RegExp): SecretCandidate[] {
  return [...url.text.matchAll(option)].flatMap(({ 1: name = '', indices }) => {
    const [start, end] = indices![2]!;
    return withDecoded(url.slice(start, end)).flatMap((value) => inSetting(name, value));
  });
}

/** Returns the value as written and, if it has percent escapes, decoded too, since a program may print either form. */
function withDecoded(value: MappedText): MappedText[] {
  const edits = [...value.text.matchAll(ASCII_PERCENT_ESCAPE)].map(({ 1: code = '', index }) => ({
    start: index,
    end: index + 3,
    text: String.fromCharCode(Number.parseInt(code, 16)),
  }));
  return edits.length === 0 ? [value] : [value, value.edited(edits)];
}
