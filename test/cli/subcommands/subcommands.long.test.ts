/**
 * Each subcommand has a snapshot of its output and its JSON, and the JSON must fit its schema.
 * After an intended change, run `npm run tool -- update-snapshots` and read the diff.
 */

import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { isRecord } from '../../../core/base/util/records.ts';
import { INVOCATIONS } from '../../../tools/release/invocations.ts';
import { invoke, type Outputs } from '../../../tools/release/invoke.ts';
import { packagedValidator } from '../../core/scenario/schema/validator.ts';
import { quorate } from '../../support/cli.ts';
import { SCHEMAS } from './schemas.ts';

const GOLDEN = '../../golden/subcommands';
/** The other files that a command writes are only listed. */
const SHOWN = /^(stdout|report\.(md|tap)|.*\.csv|.*runbook\.md|mine\.yaml|findings\/.*)$/;
/** The published schema of each report, by the name of the invocation. */
const PUBLISHED: Readonly<Record<string, string>> = {
  run: 'run-report',
  validate: 'run-report',
  'merge-reports': 'run-report',
  assess: 'assessment',
  rehearse: 'rehearsal',
  explore: 'exploration',
  'compare-json': 'comparison',
};
const MAX_LINE_LENGTH = 240;

const tested = Object.entries(INVOCATIONS).filter(
  ([name, { hasNoSnapshot }]) => !hasNoSnapshot || name in SCHEMAS,
);

test.each(tested)('%s', async (name, invocation) => {
  const outputs = await invoke(invocation);
  const isJsonOnly = name.endsWith('-json');
  const source = isJsonOnly ? outputs.texts.stdout : outputs.texts['report.json'];
  if (source !== undefined) {
    const released = new Ajv({ allErrors: true }).compile(SCHEMAS[name]!);
    const published = name in PUBLISHED ? [packagedValidator(`${PUBLISHED[name]}.json`)] : [];
    for (const validate of [released, ...published]) {
      validate(JSON.parse(source));
      expect(validate.errors ?? []).toEqual([]);
    }
  }
  if (invocation.hasNoSnapshot) return;
  const transcript = `$ quorate ${invocation.command}\n${isJsonOnly ? '' : formatTexts(outputs)}`;
  const json = source === undefined ? '' : `--- JSON\n${formatJson(JSON.parse(source))}\n`;
  const snapshot = `${transcript}${json}--- exit code ${outputs.code}\n`;
  await expect(withoutVersion(withoutHashes(snapshot))).toMatchFileSnapshot(
    `${GOLDEN}/${name}.txt`,
  );
});

test('every subcommand has an invocation', async () => {
  const { stdout } = await quorate(['--help']);
  const commands = stdout.match(/(?<=^ {2})[a-z][\w-]+/gm)!.filter((name) => name !== 'help');
  expect(commands.length).toBeGreaterThan(15);
  expect(Object.keys(INVOCATIONS)).toEqual(expect.arrayContaining(commands));
});

function formatTexts({ texts }: Outputs): string {
  // Progress goes to stderr, as often as real time allows.
  return Object.entries(texts)
    .filter(([name, text]) => name !== 'stderr' && text !== '')
    .map(([name, text]) => `--- ${name}\n${SHOWN.test(name) ? `${text.trimEnd()}\n` : ''}`)
    .join('');
}

/** Keeps short values on one line, and leaves out `messages`, which repeat the texts for translation. */
function formatJson(value: unknown, indent = ''): string {
  const line = JSON.stringify(value, (key, inner) => (key === 'messages' ? undefined : inner));
  if (line.length <= MAX_LINE_LENGTH || typeof value !== 'object') return line;
  const members = Object.entries(JSON.parse(line)).map(([key, inner]) => {
    const label = isRecord(value) ? `"${key}": ` : '';
    return `${indent}  ${label}${formatJson(inner, `${indent}  `)}`;
  });
  return `${line[0]}\n${members.join(',\n')}\n${indent}${line.at(-1)}`;
}

/** Any change of the simulation changes a hash. `npm run compare:release` compares them. */
function withoutHashes(text: string): string {
  return text.replace(/\b(?=\d*[a-f])[\da-f]{12,}\b|(?<=trace )\d{12}\b/g, '<hash>');
}

/** `init` names the packed file of the clone that runs. */
function withoutVersion(text: string): string {
  return text.replace(/quorate-[\d.]+\.tgz/g, 'quorate-<version>.tgz');
}
