/** Decides which lines of the user's files a patch can quote without leaking secrets, in any file format. */

import { secretNamesIn } from './secrets.ts';

const WORD = /[\p{L}\p{N}_]+/gu;
/** XML tags, the names of properties, and the keys of YAML, JSON and shell variables. */
const MARKUP =
  /<name>[^<]*|<\/?[\w:]+\/?>|<(?:\?xml|configuration|xi:include)[^>]*>|(?<=^\s*(?:- |export )?|[{,]\s*)["']?[\w.-]+["']?\s*(?::(?=\s|$)|=(?!=|\s*$))|(?<="):/g;
const COMMENT = /(?:^|\s)#.*|<!--.*?(?:-->|$)|<description>.*?(?:<\/description>|$)/g;
/** Words without digits, and short numbers. */
const PROSE = /^(?:[^\s\d=:@_]*|\W*\d{1,3}\W*)$/;
const ABOUT_SECRETS = /pass|pwd|secret|token|key\b|login|credential/i;

/**
 * Returns a test for quotable lines. A line passes if its values are in `redactedText` and its comments are prose.
 * @param redactedText the cluster's files without their unread values. Reports show this text anyway
 */
export function createQuotableLineTest(redactedText: string): (line: string) => boolean {
  const keptWords = new Set(redactedText.match(WORD));
  const isKnown = (word: string) => keptWords.has(word) || /^\d{1,3}$/.test(word);
  const isProse = (comment: string) =>
    !ABOUT_SECRETS.test(comment) && comment.split(/\s+/).every((word) => PROSE.test(word));
  return (line) => {
    const settings = line.replace(COMMENT, (comment) => (isProse(comment) ? '' : comment));
    const words = settings.replace(MARKUP, ' ').match(WORD) ?? [];
    return secretNamesIn(line).length === 0 && words.every(isKnown);
  };
}
