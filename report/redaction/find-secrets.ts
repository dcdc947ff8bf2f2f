/** Collects the secret values of the user's input, so that reports can mask them wherever they turn up. */

import { MIN_SECRET_LENGTH } from '../../core/base/util/secret-names.ts';
import type { FormatReaders, SecretCandidate, SecretEvidence } from './readers/candidate.ts';
import { DataReader } from './readers/data.ts';
import { MappedText } from './readers/mapped-text.ts';

const PLAIN_WORD_OR_NUMBER = /^([A-Z]?[a-z]{1,11}|\d{1,9})$/;

/** Switches, references, paths and class names, which settings with a secret-like name often hold. */
const NOT_SECRET =
  /^(\W{0,3}|…+|true|false|yes|no|none|PASSWORD|(hidden|masked)-\d+|not-read|\$[A-Z_\d]+|(@|\.{1,2})?\/[a-z\d./_-]+|org\.apache\.[\w.]+)$/s;

/** Whether a value is unlikely to appear by chance. Short values, numbers and plain words do, as in a host name. */
export function isDistinctive(secret: string): boolean {
  return secret.length >= MIN_SECRET_LENGTH && !PLAIN_WORD_OR_NUMBER.test(secret);
}

export interface FoundSecrets {
  /** Maps each spelling of a secret in the input (decoded, quoted or escaped) to the decoded secret. */
  readonly spellings: ReadonlyMap<string, string>;
  /** The words in the names of hosts, roles, files and properties. Reports show them even if a password repeats one. */
  readonly names: ReadonlySet<string>;
}

/** @param input any nesting of file contents, models and parameters. Invalid files have only their contents */
export function findSecrets(input: unknown, readers: FormatReaders): FoundSecrets {
  const reader = new DataReader(readers);
  const spellings = new Map<string, string>();
  for (const { value } of secretsAmong(reader.find(input))) {
    spellings.set(value.text, value.text);
    for (const spelling of value.spellings().flatMap(withLines))
      if (!spellings.has(spelling)) spellings.set(spelling, value.text);
  }
  return { spellings, names: reader.names };
}

/** A value of several lines gives a secret for each. */
export function secretsAmong(candidates: readonly SecretCandidate[]): SecretCandidate[] {
  return splitIntoLines(candidates).filter(isSecret);
}

/** `named` and `typed` values always count, `suspect` and `prose` ones only if distinctive, and `opaque` ones never. */
function isSecret({ value, evidence }: SecretCandidate): boolean {
  return isDeclared(evidence) || (evidence !== 'opaque' && isDistinctive(value.text));
}

function isDeclared(evidence: SecretEvidence): boolean {
  return evidence === 'named' || evidence === 'typed';
}

/** A secret can continue on the next line, and a report may quote one of the lines. */
function withLines(spelling: string): string[] {
  const lines = spelling.split(/\\?\r?\n/).map((line) => line.trim());
  return [spelling, ...lines.filter(isDistinctive)];
}

/** Returns the possible secrets in a file or string, with multi-line values split into lines. `name` may be empty. */
export function candidatesIn(
  name: string,
  text: string,
  readers: FormatReaders,
): SecretCandidate[] {
  return splitIntoLines(readers.file(name, MappedText.of(text)));
}

function splitIntoLines(candidates: readonly SecretCandidate[]): SecretCandidate[] {
  return candidates.flatMap((candidate) =>
    candidate.value
      .lines()
      .filter(({ text }) => !NOT_SECRET.test(text))
      .map((value) => ({ ...candidate, value })),
  );
}
