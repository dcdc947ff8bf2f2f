/** Finds what scripts leave in their variables, by running them one after the other in the simulated shell. */

import { unique } from '../../core/base/util/lists.ts';
import { singleQuoted } from '../../core/plugin/values/shell-words.ts';
import type { TrialRunner } from '../trials/runner.ts';
import { outlineScript, type Statement } from './script-outline.ts';
import { AS_WRITTEN, MISSING_SOURCE, ScriptVariants } from './script-variants.ts';

export type Variables = Readonly<Record<string, string>>;

export interface ScriptRun {
  /** The text of each script by its name, in the order in which they run. */
  readonly scripts: Readonly<Record<string, string>>;
  /** The definitions of the functions that they may call. */
  readonly functions?: string | undefined;
  /** What is known to be set before they run. */
  readonly environment?: Variables;
  /** The variables with Java's options. A function or a missing script may set them too. */
  readonly optionVariables?: readonly string[];
}

export interface ScriptEffect {
  /** The variables at the end of each variant of the scripts. Empty if the shell cannot run them. */
  readonly variants: Readonly<Record<string, Variables>>;
  /** The commands and conditions of each script. If the shell cannot run the scripts, also their assignments. */
  readonly commands: Readonly<Record<string, string>>;
  readonly exported: readonly string[];
  /** The intermediate variables, which only feed other variables. */
  readonly helpers: readonly string[];
}

/** Stands for the options that a missing script may set. */
export const SOURCED = inherited('sourced');
const SEPARATOR = '<next variable>';
const CALL_STEP_NAME = 'the script runs';
const MAX_VARIANTS = 100;
/** Matches Jinja or ERB logic, where the shell would run both branches of a condition. */
const TEMPLATE_LOGIC = /\{%|<%/;

/** The placeholder for what a variable has before the scripts run. */
export function inherited(name: string): string {
  return `\${${name}}`;
}

/** @param read returns the text of another of the user's scripts, by its name */
export async function runScripts(
  run: ScriptRun,
  runner: TrialRunner,
  read: (name: string) => string | undefined = () => undefined,
): Promise<ScriptEffect> {
  const outlines = Object.entries(run.scripts).map(
    ([name, text]) => [name, outlineScript(text, read)] as const,
  );
  const scriptVariants = new ScriptVariants(outlines.flatMap(([, statements]) => statements));
  const variants = await runVariants(scriptVariants, run, runner);
  const commands = outlines.map(([name, statements]) => [
    name,
    variants ? scriptVariants.commandsOf(statements) : wholeText(statements),
  ]);

  return {
    variants: variants ?? {},
    commands: Object.fromEntries(commands),
    exported: scriptVariants.exportedNames(),
    helpers: scriptVariants.helperNames(),
  };
}

function wholeText(statements: readonly Statement[]): string {
  return statements
    .flat()
    .map(({ words }) => words.join(' '))
    .filter((line) => line !== '\n')
    .join('\n');
}

/** Undefined unless each variant reaches its end. */
async function runVariants(
  scriptVariants: ScriptVariants,
  run: ScriptRun,
  runner: TrialRunner,
): Promise<ScriptEffect['variants'] | undefined> {
  const { environment = {}, optionVariables = [] } = run;
  const texts = scriptVariants.texts();
  const originalText = texts.get(AS_WRITTEN) ?? '';
  if (originalText.replaceAll('\n', '') === '') return { [AS_WRITTEN]: environment };

  const distinctTexts = unique([...texts.values()]);
  // A shell keeps a carriage return as a part of the last word, which breaks paths and options.
  if (
    originalText.includes('\r') ||
    TEMPLATE_LOGIC.test(originalText) ||
    distinctTexts.length > MAX_VARIANTS
  )
    return undefined;

  const names = unique([
    ...scriptVariants.assignedNames(),
    ...optionVariables,
    ...Object.keys(environment),
  ]);
  const outputs = await runEach(distinctTexts, callerOf(scriptVariants, run, names), runner);

  const variants: Record<string, Variables> = {};
  for (const [id, text] of texts) {
    // Each variable prints `=VALUE`, or nothing if it is unset, and then a separator. So complete output splits into
    // one more part than there are names. A variable that still holds its placeholder counts as unset.
    const printed = outputs[distinctTexts.indexOf(text)]?.split(SEPARATOR);
    if (printed?.length !== names.length + 1) return undefined;
    const values = names.map((name, at) => [name, printed[at] ?? ''] as const);
    const assignedValues = values.filter(
      ([name, value]) => value !== '' && value !== `=${inherited(name)}`,
    );
    variants[id] = Object.fromEntries(
      assignedValues.map(([name, value]) => [name, value.slice(1)]),
    );
  }

  return variants;
}

/** A script that sources /tmp/script, and prints `=` and the value for each of `names` that is then set. */
function callerOf(
  scriptVariants: ScriptVariants,
  { functions = '', environment, optionVariables = [] }: ScriptRun,
  names: readonly string[],
): string {
  const placeholders = Object.fromEntries(
    scriptVariants.inheritedNames().map((name) => [name, inherited(name)]),
  );
  const marks = optionVariables.map((name) => `${name}+=' ${SOURCED}';`);
  const lines = [
    functions,
    `${MISSING_SOURCE}() { ${marks.join(' ')} :; }`,
    ...Object.entries({ ...placeholders, ...environment }).map(
      ([name, value]) => `${name}=${singleQuoted(value)}`,
    ),
    '. /tmp/script </dev/null >/dev/null 2>&1',
    // A syntax error skips the last line of the script, which sets this variable.
    'case $QUORATE_END in reached) ;; *) exit ;; esac',
    ...names.map((name) => `echo -n "\${${name}+=}\${${name}-}${SEPARATOR}"`),
  ];
  return `${lines.join('\n')}\n`;
}

/** Returns what the caller prints for each script, or nothing for one that uses what is not modelled. */
async function runEach(
  scripts: readonly string[],
  caller: string,
  runner: TrialRunner,
): Promise<string[]> {
  const host = 'host';
  const runs = scripts.flatMap((text) => [
    { write: '/tmp/script', host, content: `${text}\n\nQUORATE_END=reached\n` },
    { name: CALL_STEP_NAME, run: 'bash /tmp/caller', host },
  ]);
  const timeline = [{ write: '/tmp/caller', host, content: caller }, ...runs];
  const {
    scenarios: [scenario],
  } = await runner.load({ hosts: [host] }, { name: 'the variables of scripts', timeline });
  if (!scenario) return [];

  const { result } = await runner.run(scenario);
  const commands = result.steps
    .filter(({ name }) => name === CALL_STEP_NAME)
    .flatMap((step) => step.commands);

  return commands.map(({ output, notModelled = [] }) =>
    notModelled.length > 0
      ? ''
      : output.map((part) => (part.stream === 'stdout' ? part.text : '')).join(''),
  );
}
