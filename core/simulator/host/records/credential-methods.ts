/**
 * Tells from a method's name whether its first argument may be a credential. `login(password)` must not reach a report,
 * but the argument of `getKey(key)` is often the fact that explains a failure. A doubtful name counts as a login.
 *
 * The patterns match the words of a name, separated by spaces. An optional space admits names such as `setapikey`.
 */

const CREDENTIAL =
  /pass|pwd|secret|token|auth|cred|login|signin|\b(log|sign) in\b|signature|sasl|digest|cookie|nonce|salt|(pin|otp|pw)s?$/;

/** Words that contain a part of `CREDENTIAL` by chance, and phrases that are about no single credential. */
const LOOKALIKES = [
  /\bauthor(s|ed|ship|ity|ities|itative)?\b/,
  /\b(ac)?credit\w*\b(?! card)/,
  /\b(by|com|encom|over|sur|tres|under)pass(es|ed)?\b/,
  /\bpass(ages?|ed|engers?|iv\w+|ing|through)\b/,
  /^pass (?!word|phrase|code|key|hash|check)/,
  /\b(tokeni[sz]\w+|secretar\w+|\w*signing|unpin|spin)\b/,
  /\btokens? (counts?|ranges?|rings?|buckets?)\b/,
  /(?<=^(get|read|fetch) (\w+ )?)(digest|nonce|salt|signature)s?$/,
];

/** A method that lists credentials takes their owner or a prefix, unless it says otherwise: `listOrdersByToken`. */
const LISTING = /^(list|count) (?!.*\b(by|for|from|match\w*|of|using|via|with)\b).*s$/;

const KEY_OR_TICKET = /(\b|api|access|secret|ssh)keys?$|ticket/;

/**
 * A key or ticket is data only if the name has nothing but a verb and these words. Any other word may be the service
 * that issued it, as in `setStripeKey`.
 */
const DATA_KEY =
  /^(\w+ )?((all|by|cache|first|foreign|hash|index|last|map|max|min|next|object|partition|primary|range|record|routing|row|shard|sort|support|unique) )*(key|ticket)s?$/;

/** The verbs, or kinds of key, that make even a bare key a credential: `checkKey`, `apiKey`. */
const SECURITY_WORD =
  /^(api|app|aes|aws|enc|hmac|gpg|jwt|pgp|rsa|ssh|ssl|tls|use)\b|access|account|activat|admin|check|cipher|client|connect|consume|crypt|delegation|deploy|enter|exchange|grant|import|install|kerberos|krb|licen[cs]e|master|present|priv|recovery|redeem|regist|renew|revoke|root|rotate|seal|secur|service|session|shared|sign|submit|unlock|valid|verif|wallet|wrap/;

export function takesCredential(method: string): boolean {
  const name = wordsOf(method).join(' ');
  if (LISTING.test(name)) return false;
  if (KEY_OR_TICKET.test(name) && (!DATA_KEY.test(name) || SECURITY_WORD.test(name))) return true;

  const withoutLookalikes = LOOKALIKES.reduce(
    (rest, lookalike) => rest.replace(lookalike, '_ '),
    name,
  );
  return CREDENTIAL.test(withoutLookalikes);
}

/** `setAPIKey` and `set_api_key` both give `set`, `api` and `key`. */
function wordsOf(method: string): string[] {
  const words = method.match(/[A-Z]+s?(?![a-z])|[A-Z]?[a-z]+/g) ?? [];
  return words.map((word) => word.toLowerCase());
}
