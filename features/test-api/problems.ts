/** The errors in a scenario and the mistakes of its plugins, in the forms that a test runner shows. */

import { english, isMessage } from '../../core/base/errors/message.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import { isLocated, type Note } from '../../core/result/note.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { readNotes } from '../../core/result/stored-notes.ts';
import { misplacedOption } from '../../core/rules/faults/misplaced-option.ts';
import { sharedMemory } from '../../core/rules/plugin-code/shared-memory.ts';
import { undeclaredEvent } from '../../core/rules/plugin-code/undeclared-event.ts';
import { undeclaredField } from '../../core/rules/plugin-code/undeclared-field.ts';
import { unknownOption } from '../../core/rules/plugin-code/unknown-option.ts';
import { isWaivedEverywhere } from '../../core/rules/waiver.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { formatProblems } from '../../report/problems.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { plainFormat } from '../../report/text/style.ts';
import { prepareWidths } from '../../report/text/width.ts';

const OBJECT_NOTE =
  'all hosts and processes share the variables of a plugin that is passed to `play`. To isolate them, list its file in the cluster instead.';

const MISTAKE_CODES: readonly string[] = [
  sharedMemory.code,
  unknownOption.code,
  misplacedOption.code,
  undeclaredEvent.code,
  undeclaredField.code,
];

const emitted = new Set<string>();

/** The scenario, its cluster or a plugin is invalid. Nothing was run. */
export class WrongScenario extends Error {
  constructor(
    message: string,
    readonly problems: readonly Problem[] = [],
  ) {
    super(message);
    this.name = 'WrongScenario';
  }
}

/** Creates an error with all problems, each with its position and an excerpt. */
export async function invalidScenarioError(
  loadProblems: readonly Problem[],
  sources: ReadonlyMap<string, string>,
  subject = 'the scenario',
): Promise<WrongScenario> {
  await prepareWidths(...sources.values());
  const mask = new SecretMask(sources);
  const problems = mask.inData(loadProblems);
  const format = plainFormat(mask.reader((file) => sources.get(file)));
  const lines = formatProblems(problems, format);
  const message = `${subject} is not valid\n\n${lines.join('\n').trimEnd()}\n`;
  return new WrongScenario(message, problems);
}

/** Returns the notes about a plugin's code. Each is also a warning of the process, since a test that passes prints no report. */
export function warnOfMistakes(result: ScenarioResult): Problem[] {
  const problems: Problem[] = [];
  for (const note of readNotes(result).filter(isLocated).filter(isAboutPluginCode)) {
    const { code, at } = note;
    const message = `${note.subject}: ${english(note.message)}`;
    const hint = note.hint && english(note.hint);

    warnOnce(`${message}. ${hint}`, code);
    problems.push({ code, message, at, hint });
  }
  return problems;
}

function isAboutPluginCode({ code, message }: Note): boolean {
  // A note about a step's option shares its code, but has its own wording.
  if (isMessage(message) && message.code !== code) return false;
  return MISTAKE_CODES.includes(code);
}

/** Nothing shows that the plugin relies on the sharing, so this is not among the `warnings` that a test may assert on. */
export function noteSharedMemory(
  objects: readonly PluginDefinition[],
  scenario: ScenarioModel,
): string[] {
  const hasPrograms = objects.some(
    ({ roles, commands, workloads }) => roles ?? commands ?? workloads,
  );
  if (!hasPrograms || isWaivedEverywhere(scenario, sharedMemory.code)) return [];
  warnOnce(OBJECT_NOTE, sharedMemory.code);
  return [OBJECT_NOTE];
}

function warnOnce(text: string, code: string): void {
  if (!emitted.has(text)) process.emitWarning(text, { type: 'QuorateWarning', code });
  emitted.add(text);
}
