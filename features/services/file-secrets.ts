/** Finds the secrets in the user's files that real processes read. Quorate loads none of these, so no other mask has seen them. */

import { basename } from 'node:path';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import { candidatesIn, isSecret } from '../../report/redaction/find-secrets.ts';
import { READERS } from '../../report/redaction/readers/formats.ts';
import { inKeyFile, keyFilesNamedIn } from '../../report/redaction/readers/key-files.ts';
import { MappedText } from '../../report/redaction/readers/mapped-text.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { commandTexts, isSourceCode, type NamedFile, STRING_LITERAL } from './named-files.ts';

/** A value that the program fills in, such as `{password}` or `%s`. */
const FORMAT_FIELD = /[{}]|%[s(]/;

export function secretsInFiles(files: readonly NamedFile[], scenario: ScenarioModel): SecretMask {
  const { cluster } = scenario;
  const readable = files.flatMap((file) => ('text' in file ? file : []));
  const commands = commandPrograms(cluster).flatMap((program) => commandTexts(program, scenario));
  const keyFiles = [...commands, ...readable.map(({ text }) => text)].flatMap(keyFilesNamedIn);

  const inputs = readable.map(({ path, text }) => {
    const name = basename(path);
    if (cluster.secrets?.some(({ file }) => file === path)) return { secret: text };
    if (keyFiles.includes(name)) return asInput(inKeyFile(MappedText.of(text)));
    if (isSourceCode(name)) return asInput(inLiterals(name, text));
    return { files: { [name]: text } };
  });
  return new SecretMask(inputs);
}

/** Outside a string, what follows `password =` is code, which a copy needs in order to run. */
function inLiterals(name: string, code: string) {
  const literals = [...code.matchAll(STRING_LITERAL)];
  const isInLiteral = ({ start, end }: { start: number; end: number }) =>
    literals.some(({ index, 0: text }) => index < start && end < index + text.length);

  return candidatesIn(name, code, READERS).filter(
    (candidate) =>
      isSecret(candidate) &&
      candidate.value.ranges().every(isInLiteral) &&
      !FORMAT_FIELD.test(candidate.value.text),
  );
}

/** A mask takes the value of a field with this name for a secret. */
function asInput(candidates: readonly { readonly value: MappedText }[]): object[] {
  return candidates.map(({ value }) => ({ secret: value.text }));
}
