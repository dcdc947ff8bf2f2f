/**
 * Finds the secrets in the user's files that the directory of a run copies. Quorate loads none of these files, so no
 * other mask has seen them.
 *
 * A distinctive secret is masked throughout the directory. A plain word such as `postgres` is masked only where its
 * own file declares it, since elsewhere it is more likely the name of a user or a program.
 */

import { basename } from 'node:path';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { isDistinctive, secretsAmong } from '../../../report/redaction/find-secrets.ts';
import { editsFor, type SecretCandidate } from '../../../report/redaction/readers/candidate.ts';
import { isSecretFile } from '../../../report/redaction/readers/data.ts';
import { READERS } from '../../../report/redaction/readers/formats.ts';
import {
  inKeyFile,
  isKeyFileName,
  keyFilesNamedIn,
} from '../../../report/redaction/readers/key-files.ts';
import { MappedText } from '../../../report/redaction/readers/mapped-text.ts';
import { inServiceFile } from '../../../report/redaction/readers/service-files.ts';
import { asSecret } from '../../../report/redaction/readers/settings.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { applyEdits } from '../../../report/redaction/text-edits.ts';
import type { InputFile, RunInputs } from '../inputs/inputs.ts';
import { commandTexts, isSourceCode, STRING_LITERAL } from '../inputs/named-files.ts';

/** A mask searches every text for each of its secrets. A file with more is a list of accounts. */
const MAX_SECRETS_PER_FILE = 100;
/** A value that the program fills in, such as `{password}` or `%s`. */
const FORMAT_FIELD = /^(\{[\w.[\]]*\}?|%s|%\(\w+(\)s)?)$/;
/** `secrets.yaml` has settings, whereas `password.txt` is one secret. */
const HAS_SETTINGS = /\.(ya?ml|json|toml|ini|conf|cfg|properties|env|xml|sql|sh)$/;
const PLAIN_WORD_PLACEHOLDER = 'masked-word';

export interface ScannedFiles {
  /** Their plain-word secrets are masked already. */
  readonly files: readonly InputFile[];
  /** Has their distinctive secrets. */
  readonly mask: SecretMask;
}

/** @param known the secrets that another mask will replace, with the same placeholder in every copy */
export function scanNamedFiles(
  scenario: ScenarioModel,
  { files: named }: RunInputs,
  known: ReadonlySet<string> = new Set(),
): ScannedFiles {
  const { cluster } = scenario;
  const commands = commandPrograms(cluster).flatMap((program) => commandTexts(program, scenario));
  const keyFiles = [...commands, ...named.map(({ text = '' }) => text)].flatMap(keyFilesNamedIn);

  const distinctive: SecretCandidate[] = [];
  const files = named.map((file): InputFile => {
    const { path, text } = file;
    if (text === undefined || file.hasVariables) return file;

    const content = MappedText.of(text);
    const isDeclared = cluster.secrets?.some((secret) => secret.file === path);
    const secrets = secretsAmong(
      isDeclared ? asSecret(content, 'named') : candidatesIn(basename(path), content, keyFiles),
    );
    if (secrets.length > MAX_SECRETS_PER_FILE)
      return { ...file, obstacle: `it has more than ${MAX_SECRETS_PER_FILE} secrets` };

    distinctive.push(...secrets.filter(({ value }) => isDistinctive(value.text)));
    const plainWords = secrets.filter(
      ({ value }) => !isDistinctive(value.text) && !known.has(value.text),
    );
    return {
      ...file,
      text: applyEdits(
        text,
        editsFor(plainWords, () => [PLAIN_WORD_PLACEHOLDER]),
      ),
    };
  });

  const spellings = distinctive.flatMap(({ value }) =>
    [value.text, ...value.spellings()].map((spelling) => [spelling, value.text] as const),
  );
  return { files, mask: SecretMask.of(spellings) };
}

function candidatesIn(
  name: string,
  content: MappedText,
  keyFiles: readonly string[],
): SecretCandidate[] {
  const bySettings = READERS.file(name, content);
  if (isSourceCode(name)) return withinLiterals(bySettings, content.text);

  const hasKeyName =
    isSecretFile(name, content.text) || isKeyFileName(name) || name.endsWith('.key');
  const isKeyFile = keyFiles.includes(name) || (hasKeyName && !HAS_SETTINGS.test(name));
  return [...(isKeyFile ? inKeyFile(content) : []), ...inServiceFile(name, content), ...bySettings];
}

/** Outside a string, what follows `password =` is code, which a copy needs in order to run. */
function withinLiterals(candidates: readonly SecretCandidate[], code: string): SecretCandidate[] {
  const isInLiteral = new Uint8Array(code.length);
  for (const { index, 0: literal } of code.matchAll(STRING_LITERAL))
    isInLiteral.fill(1, index + 1, index + literal.length - 1);

  return candidates.filter(
    ({ value }) =>
      !FORMAT_FIELD.test(value.text) &&
      value.ranges().every(({ start, end }) => !isInLiteral.subarray(start, end).includes(0)),
  );
}
