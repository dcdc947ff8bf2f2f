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
  /\b(ac)?credit(?! ?card)\w*\b/,
  /\b(by|com|encom|over|sur|tres|under)pass(es|ed)?\b/,
  /\bpass(ages?|ed|engers?|iv\w+|ing|through)\b/,
  /^pass (?!word|phrase|code|key|hash|check)/,
  /\b(tokeni[sz]\w+|secretar\w+|\w*signing|unpin|spin)\b/,
  /\btokens? (counts?|ranges?|rings?|buckets?)\b/,
  /(?<=^(get|read|fetch) (\w+ )?)(digest|nonce|salt|signature)s?$/,
];

/**
 * A method that lists credentials takes their owner or a prefix. One that lists something else may take a credential:
 * `listOrdersByToken`, `listTokenScopes`.
 */
const LISTING =
  /^(list|count) (?!.*\b(by|for|from|match\w*|of|using|via|with)\b).*(credential|key|login|password|secret|ticket|token)s$/;

const KEY_OR_TICKET = /(?<!\b(don|hoc|hot|joc|mon|tur|whis))keys?$|ticket/;

const DATA_VERBS =
  'add|append|claim|clear|close|compact|contains|copy|count|create|del|delete|drop|evict|exists|expire|fetch|find|get|has|increment|insert|invalidate|list|load|locate|lock|lookup|migrate|move|open|put|query|read|release|remove|rename|repair|replicate|route|save|scan|set|store|sync|touch|unwatch|update|upsert|watch|write';
const KINDS_OF_DATA_KEY =
  'all|by|cache|first|foreign|hash|index|last|map|max|min|next|object|partition|primary|range|record|routing|row|shard|sort|support|unique';

/**
 * A key or ticket is data only if the name has nothing but these words. Any other word may be the service that issued
 * it, as in `setStripeKey` or `stripeKey`.
 */
const DATA_KEY = new RegExp(`^((${DATA_VERBS}) ?)?((${KINDS_OF_DATA_KEY}) ?)*(key|ticket)s?$`);

export function takesCredential(method: string): boolean {
  const name = wordsOf(method).join(' ');
  if (LISTING.test(name)) return false;
  if (KEY_OR_TICKET.test(name) && !DATA_KEY.test(name)) return true;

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
