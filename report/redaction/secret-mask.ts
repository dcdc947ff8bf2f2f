/**
 * Masks the secrets of the user's input in results, before anything prints them.
 *
 * Masking comes after the verdict: `ReporterGroup` applies `inData` to everything that a reporter receives. If it came
 * earlier, a check that no password is logged would always pass. The exception is a secret known only by its place in a
 * call, such as a generated token, which the host already omits when it records the call (`call-values.ts`).
 *
 * Searching the output for `password=` is not enough, because an error can quote the value alone. So the mask first
 * learns the values from the input. `readers/` has a reader for each format, which decodes its own syntax and passes
 * nested text on, as from YAML to the shell to a URL. In `run: curl 'http://ann:p%40ss1234@m1/'`, that finds both
 * `p%40ss1234` and `p@ss1234`. The shell reader has its own tokenizer (`shell-words.ts`), because the simulated shell
 * rejects syntax that it does not model. Text without a parser, and files with syntax errors, go to `plain-text.ts`.
 *
 * Replacing every occurrence fails too: if the password is `hadoop`, a gap in `/opt/hadoop` gives it away. Only secrets
 * that pass `isDistinctive` are replaced in any context, longest first, so that no tail of a longer one remains. The
 * others are masked where they stand as a value, and also as a separate word if they have at least six characters and
 * are not a common word or a name (`replaceParsed`, `replaceUnparsed`). `inString` skips the `IDENTIFIERS` fields,
 * which reporters use as keys. `withoutTruncatedSecrets` catches a secret that an ellipsis has cut short, and that no
 * longer matches in full.
 *
 * Files need more care. `inFile` preserves lines and columns, so that source locations stay valid. `inReplayedFile`
 * gives each secret its own placeholder, since with a common mask a wrong password would work in the replay.
 *
 * Detection is heuristic. So configuration files that a report embeds also lose the values that the simulation does not
 * read (`redacted-files.ts`, `sources.ts`), which removes unrecognised secrets among them.
 */

import { SECRET_MASK } from '../../core/base/util/secret-names.ts';
import { candidatesIn, findSecrets, isDistinctive } from './find-secrets.ts';
import { editsFor, type FormatReaders, type SecretCandidate } from './readers/candidate.ts';
import { READERS, readersFor } from './readers/formats.ts';
import { ProgramCommands } from './readers/program-commands.ts';
import { evidenceFromName } from './readers/settings.ts';
import { digestOf } from './secrets.ts';
import { applyEdits } from './text-edits.ts';

/** Reporters look things up by these fields, so they stay intact even if a password equals one. */
const IDENTIFIERS: ReadonlySet<string> = new Set(
  'by code executor file hit host hosts kind mode path plugins process program role start step stream traceHash unit verb workload'.split(
    ' ',
  ),
);
/** Fields that hold the user's text. In any other field, a single plain word is a state, a verdict or the like. */
const TEXT_FIELDS: ReadonlySet<string> = new Set(
  'actual cell content data env expected facts line lines message output params real said saw simulated stderr stdin stdout subject text value argv'.split(
    ' ',
  ),
);
/** Records with arbitrary keys, whose entries are all treated as user text. */
const TEXT_RECORDS = ['facts', 'cell', 'params', 'env'];
/**
 * The shortest prefix of a truncated secret that is masked. A shorter one reveals little, and would match by chance.
 */
const MIN_PREFIX_LENGTH = 4;
/** A value with nothing else on its line, in its XML element or in its backticks. */
const LONE_VALUE = /(?<=^|<value>|`)[^\n\r<`]+(?=$|<\/value>|`)/gm;
/** A word that is not part of a path or a dotted name. Shorter words would match by chance. */
const WORD = /(?<![\w./-])\w{6,}(?![\w/-]|\.\w)/g;
/** Common lab passwords that also occur all over ordinary output. */
const COMMON_WORDS =
  'active admin cluster default hadoop hbase hdfs kerberos leader master password root running secret server test user wrong yarn zookeeper'.split(
    ' ',
  );
/** A word that is no YAML key and no part of a longer name. Short numbers are ports and limits. */
const REPLAYED_WORD = /(?<![\w.-])(?:[A-Za-z]\w{3,}|\d{6,})(?![\w-]|\.\w|:\s)/g;
/** One side of a `sed` substitution whose other side is a password. */
const SUBSTITUTED = /(?<=\bs\/(?:masked-\d+|…+)\/)\w+|(?<=\bs\/)\w+(?=\/(?:masked-\d|…))/g;
/** Matches the value after `stdin:` or `user_NAME=`, in an excerpt that lacks the command or JAAS entry around it. */
const OUT_OF_CONTEXT = /(?<=\b(?:stdin: +|user_[\w.-]+ ?= ?)["']?)[^\s"'\\;,}]+/g;
const DIGEST = /([\w.-]+):([\w+/]{27}=)/g;

type FileReader = (file: string) => string | undefined;
type Replacer = (secret: string) => string;
/** Returns the text for each of the ranges in which a secret is written. */
type RangeReplacer = (secret: string, lengths: readonly number[]) => string[];

const maskOnce: RangeReplacer = () => [SECRET_MASK];
const maskEachCharacter: RangeReplacer = (_, lengths) =>
  lengths.map((length) => SECRET_MASK.repeat(length));

/** Secrets that were found before, by their spellings. */
class KnownSecrets {
  constructor(readonly spellings: ReadonlyMap<string, string>) {}
}

export class SecretMask {
  readonly secrets: ReadonlySet<string>;
  /** Maps each way in which the input writes a secret to that secret. */
  readonly spellings: ReadonlyMap<string, string>;
  /** Maps each spelling that is masked in any context to its secret, longest first. JSON, YAML and shells escape some. */
  private readonly distinctive: ReadonlyMap<string, string>;
  /** Words that are masked only where they stand as a value. */
  private readonly common: ReadonlySet<string>;
  private readonly read: FormatReaders;
  /** Reporters compare results by identity, so each object has one masked copy. */
  private readonly copies = new WeakMap<object, object>();

  /** @param inputs maps of file names to contents, models, parameters and other masks */
  constructor(...inputs: unknown[]) {
    const isKnown = (input: unknown) =>
      input instanceof SecretMask || input instanceof KnownSecrets;
    const programs = inputs.map((input) =>
      input instanceof SecretMask ? input.read.programs : input,
    );
    this.read = readersFor(new ProgramCommands(programs));

    const newInputs = inputs.filter((input) => !isKnown(input));
    const { spellings, names } = findSecrets(newInputs, this.read);
    this.spellings = new Map([
      ...spellings,
      ...inputs.filter(isKnown).flatMap((known) => [...known.spellings]),
    ]);
    this.secrets = new Set(this.spellings.values());
    this.common = new Set([...COMMON_WORDS, ...names]);

    const distinctive = [...this.spellings]
      .filter(([, secret]) => isDistinctive(secret) && !names.has(secret))
      .flatMap(([written, secret]) =>
        spellingsOf(written).map((spelling) => [spelling, secret] as const),
      );
    this.distinctive = new Map(distinctive.sort(([a], [b]) => b.length - a.length));
  }

  /** Rebuilds a mask from its `spellings`, as in another thread. */
  static of(spellings: Iterable<readonly [spelling: string, secret: string]>): SecretMask {
    return new SecretMask(new KnownSecrets(new Map(spellings)));
  }

  /**
   * Masks these values in any context, even plain words: nothing in the text around them need show that they are secret.
   * The name that stands for each is distinctive, and so stays that in every mask that includes this one.
   */
  static ofPrivate(values: readonly string[]): SecretMask {
    return SecretMask.of(
      values.flatMap((value) => {
        const name = isDistinctive(value) ? value : `private:${value}`;
        return [value, encodeURIComponent(value)].map((spelling) => [spelling, name] as const);
      }),
    );
  }

  /** Masks all strings in plain data. Parts without a secret are returned as they are. */
  inData<T>(data: T): T {
    return this.secrets.size === 0 ? data : (this.inValue(data, '') as T);
  }

  /** @param values the values that the title was built from. A secret among them is masked however short it is */
  inTitle(title: string, values: readonly string[]): string {
    const isSecret = (word: string) => values.includes(word) && this.secrets.has(word);
    return this.inData(title).replace(/[^\s,[\]]+/g, (word) =>
      isSecret(word) ? SECRET_MASK : word,
    );
  }

  /** Keeps all lines and columns, so that source locations stay valid. */
  inFile(text: string, name = ''): string {
    const partlyMasked = this.replaceParsed(text, name, maskEachCharacter);
    return this.replaceUnparsed(partlyMasked, (secret) => secret.replace(/[^\r\n]/g, SECRET_MASK));
  }

  /**
   * Wraps a file reader for source excerpts. The files need not be among the inputs, and uncertain candidates are
   * masked too.
   */
  reader(read: FileReader): FileReader {
    return (file) => {
      const text = read(file);
      if (!text) return text;
      const uncertain = candidatesIn(file, text, this.read).filter(
        ({ evidence }) => evidence !== 'opaque',
      );
      return replaceCandidates(this.inSource(text, file), uncertain, maskEachCharacter);
    };
  }

  /** Like `inFile`, but also masks the secrets that only this file declares. */
  inSource(text: string, name = ''): string {
    return new SecretMask(new Map([[name, text]])).inFile(this.inFile(text, name), name);
  }

  /** For a file that a page runs again: different secrets stay different, so that a wrong password is still wrong. */
  inReplayedFile(text: string, name = ''): string {
    if (this.secrets.size === 0) return text;
    const placeholder = (spelling: string) => this.placeholderOf(spelling);
    const withDigests = text.replace(
      DIGEST,
      (_, user, hash) => `${user}:${this.replayedHash(user, hash)}`,
    );
    const partlyMasked = this.replaceParsed(withDigests, name, (secret) => [placeholder(secret)]);
    return this.replaceUnparsed(partlyMasked, placeholder, true);
  }

  inReplayedFiles(files: ReadonlyMap<string, string>): Map<string, string> {
    return new Map([...files].map(([name, text]) => [name, this.inReplayedFile(text, name)]));
  }

  inReplayedSteps(steps: readonly object[]): object[] {
    const revive = (_: string, value: unknown) =>
      typeof value === 'string' ? this.inReplayedFile(value) : value;
    return JSON.parse(JSON.stringify(steps), revive);
  }

  private placeholderOf(spelling: string): string {
    return `masked-${[...this.secrets].indexOf(this.distinctive.get(spelling) ?? spelling)}`;
  }

  /** A ZooKeeper digest must match the placeholder of its password. */
  private replayedHash(user: string, hash: string): string {
    const secret = [...this.secrets].find((password) => digestOf(user, password) === hash) ?? hash;
    return this.secrets.has(secret) ? digestOf(user, this.placeholderOf(secret)) : hash;
  }

  private inValue(value: unknown, field: string): unknown {
    if (typeof value === 'string') return this.inString(value, field);
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof Uint8Array) return this.inBytes(value);
    const copy = this.copies.get(value) ?? this.inObject(value, field);
    if (copy !== value) this.copies.set(value, copy);
    return copy;
  }

  private inObject(object: object, field: string): object {
    const isList = Array.isArray(object);
    const entries = Object.entries(object);
    const masked = entries.map(([key, item]) => [
      // A key with a space is a sentence, as in the `problemFacts` of an assessment.
      key.includes(' ') ? this.inString(key, '') : key,
      this.inValue(item, isList || TEXT_RECORDS.includes(field) ? field : key),
    ]);
    const isUnchanged = entries.every(
      ([key, item], at) => key === masked[at]![0] && Object.is(item, masked[at]![1]),
    );
    if (isUnchanged) return object;

    const emptyCopy = isList ? [] : Object.create(Object.getPrototypeOf(object));
    return Object.assign(emptyCopy, Object.fromEntries(masked));
  }

  private inString(text: string, field: string): string {
    if (IDENTIFIERS.has(field)) return text;
    const isPlainWord = this.distinctive.has(text) ? !isDistinctive(text) : this.secrets.has(text);
    if (isPlainWord && field !== '' && !TEXT_FIELDS.has(field) && !evidenceFromName(field))
      return text;
    // Most secrets are distinctive, which leaves nothing to parse.
    const partlyMasked = this.replaceParsed(
      this.replaceDistinctive(text, () => SECRET_MASK),
      '',
      maskOnce,
    );
    return this.withoutTruncatedSecrets(this.replaceUnparsed(partlyMasked, () => SECRET_MASK));
  }

  private inBytes(bytes: Uint8Array): Uint8Array {
    const text = new TextDecoder().decode(bytes);
    const hasSecret = this.inString(text, '') !== text;
    return hasSecret ? new TextEncoder().encode(SECRET_MASK) : bytes;
  }

  /** Parses the text, and replaces known secrets in the positions where its format holds a secret. */
  private replaceParsed(text: string, name: string, replace: RangeReplacer): string {
    if (![...this.spellings.keys()].some((spelling) => text.includes(spelling))) return text;
    const occurrences = candidatesIn(name, text, this.read).filter(({ value }) =>
      this.secrets.has(value.text),
    );
    return replaceCandidates(text, occurrences, replace);
  }

  /**
   * Replaces known secrets without parsing. A common word such as `hadoop` is masked only where it stands as a value,
   * because masking it in every path would reveal that it is the password.
   */
  private replaceUnparsed(text: string, replace: Replacer, isReplayed = false): string {
    if (this.secrets.size === 0) return text;

    const replaceIfSecret = (match: string) => {
      const value = match.trim().replace(/^(["'])(.*)\1$/s, '$2');
      return this.secrets.has(value) ? match.replace(value, replace) : match;
    };

    return (
      this.replaceDistinctive(text, replace)
        .replace(isReplayed ? REPLAYED_WORD : WORD, (word) =>
          this.common.has(word) ? word : replaceIfSecret(word),
        )
        // In a replayed file, keep other properties whose value equals a password, such as a nameservice: the run needs
        // them.
        .replace(LONE_VALUE, (value) =>
          isReplayed && value !== text ? value : replaceIfSecret(value),
        )
        .replace(SUBSTITUTED, replaceIfSecret)
        .replace(OUT_OF_CONTEXT, replaceIfSecret)
    );
  }

  private replaceDistinctive(text: string, replace: Replacer): string {
    let masked = text;
    for (const spelling of this.distinctive.keys()) masked = masked.replaceAll(spelling, replace);
    return masked;
  }

  /** Titles and long errors end in an ellipsis, which may fall inside a secret. */
  private withoutTruncatedSecrets(text: string): string {
    const parts = text.split(SECRET_MASK);
    const partsBeforeEllipses = parts.slice(0, -1).map((part) => {
      const trimmed = part.trimEnd();
      const length = Math.max(
        0,
        ...[...this.distinctive.keys()].map((secret) => overlapLength(trimmed, secret)),
      );
      return length === 0 ? part : trimmed.slice(0, -length);
    });
    return [...partsBeforeEllipses, parts.at(-1)].join(SECRET_MASK);
  }
}

const MASKS = new WeakMap<object, SecretMask>();

/** The mask for a project's files and models. It is built once, since that visits every model. */
export function maskOfFiles(
  files: Readonly<Record<'sources' | 'scenarios' | 'clusters', unknown>>,
): SecretMask {
  const mask = MASKS.get(files) ?? new SecretMask(files.sources, files.scenarios, files.clusters);
  MASKS.set(files, mask);
  return mask;
}

/** Masks every possible secret in a log line, for callers that have no input files from which to learn the secrets. */
export function maskSecrets(line: string): string {
  const candidates = candidatesIn('', line, READERS).filter(
    ({ evidence }) => evidence !== 'opaque',
  );
  return replaceCandidates(line, candidates, maskOnce);
}

function replaceCandidates(
  text: string,
  candidates: readonly SecretCandidate[],
  replace: RangeReplacer,
): string {
  return applyEdits(
    text,
    editsFor(candidates, ({ value }, lengths) => replace(value.text, lengths)),
  );
}

function spellingsOf(secret: string): string[] {
  const inJson = JSON.stringify(secret).slice(1, -1);
  return [secret, inJson, secret.replaceAll("'", "'\\''"), secret.replaceAll("'", "''")];
}

/** The length of the longest start of `secret` with which `text` ends. */
function overlapLength(text: string, secret: string): number {
  for (let length = secret.length - 1; length >= MIN_PREFIX_LENGTH; length--)
    if (text.endsWith(secret.slice(0, length))) return length;
  return 0;
}
