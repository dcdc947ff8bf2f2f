/** docs/reference/command-line.md: every subcommand and flag, from the program itself. */

import type { Argument, Command, Option } from 'commander';
import { isHidden } from '../../cli/commands/completion/candidates.ts';
import { makeProgram } from '../../cli/program.ts';
import { groupBy } from '../../core/base/util/lists.ts';
import { CONFIG_KEYS, type ConfigShape } from '../../features/config/keys.ts';
import { codeList, mergeRows, table } from './markdown.ts';

export function commandLinePage(): string {
  const program = makeProgram('0.0.0', () => {});
  const commands = program.commands.filter((command) => !isHidden(command));
  const options = commands.flatMap(visibleOptions);
  const common = commonOptions(options);
  return [
    HEAD,
    EXITS,
    TOGETHER,
    configuration(options),
    ENVIRONMENT,
    ...commands.map((command) => section(command, common)),
    `## Common flags\n\nEvery command except \`completion\` takes ${codeList(GLOBAL_FLAGS)}. Any other row applies to the commands that list its flag as common.\n\n${flagTable(common)}\n`,
  ].join('\n');
}

const GLOBAL_FLAGS = ['--config', '--no-config', '--color', '--no-color'];

/** The examples of `--help` repeat the flag tables and the guides. */
const EXAMPLES = /^Examples:(?:\n .*)+\n*/m;

/** Lines of `--help` that the table of exit statuses already covers. */
const USUAL_EXITS =
  /\n {2}(?:2 {2}invalid input|3 {2}an internal or plugin error(?:, or a limit was reached)?)$/gm;

const visibleOptions = (command: Command) => command.options.filter(({ hidden }) => !hidden);
const rowOf = (option: Option) => cellsOf(option).join('|');

/** The flags that several commands describe identically. If a flag has several such meanings, the most frequent one counts. */
function commonOptions(options: readonly Option[]): Option[] {
  const repeated = groupBy(options, rowOf)
    .filter((uses) => uses.length > 1)
    .sort((a, b) => b.length - a.length);
  return groupBy(repeated.flat(), (option) => option.name())
    .map((uses) => uses[0]!)
    .sort((a, b) => (a.name() < b.name() ? -1 : 1));
}

const HEAD = `# The command line

<!-- Generated from the program by \`npm run generate\`; do not edit. -->

\`quorate <command> --help\` prints this reference in a terminal, with examples. Each command's table begins with its
arguments, in order; those in square brackets are optional.
`;

const EXITS = `## Exit statuses

| Status | Meaning |
|---|---|
| 0 | everything passed |
| 1 | a check failed, or an invariant was violated |
| 2 | a flag or file is invalid, or no scenario matched |
| 3 | an error in Quorate, a plugin or a reporter; two runs with different traces; or a run reached a limit. \`assess\` and \`rehearse\` report such a run as UNKNOWN, and exit with 1 |
| 129, 130, 143 | stopped by SIGHUP, Ctrl-C or SIGTERM; the report contains the results so far |

If several apply, the highest of 3, 2 and 1 is used. Signals within a second of the first are one request to stop, and a later one exits immediately. A command's section lists the statuses that mean something else there.

## Existing files

A command replaces a file only if it is empty, or if Quorate wrote it and nobody has changed it since. Otherwise a report is refused before the run starts, and a finding \`NAME.yaml\` becomes \`NAME.2.yaml\`.
An input is never replaced. \`-u\`, \`--force\`, \`:save!\` and \`compare --save\` edit files on request. Pipes, devices and \`$GITHUB_STEP_SUMMARY\` are appended to.

| Output | Its checksum, which ignores line ends |
|---|---|
| findings, schemas, and JSON, JUnit, HTML, Markdown and TAP reports | a comment at the end; in JSON, the key \`$comment\` |
| the files of \`assess --out\` and \`rehearse --out\` | in \`.quorate-output\`, which you commit with them |
| traces, recordings, patches, CSV, plain text and your own reporters' files | in \`.quorate/\` beside the file, which Git ignores |

A file without a checksum is taken for an earlier release's, and replaced, if it begins like one of Quorate's reports, traces, recordings or patches, or belongs to a directory of \`assess\` or \`rehearse\`. A finding never is.
`;

const TOGETHER = `## Flags of \`run\`

| Flag | Notes |
|---|---|
| \`file.yaml:42\` | Runs up to the last step that starts at line 42 or before. A group's heading selects the whole group. \`eventually\`, \`sometimes\` and \`fails\` are ignored. A failure's replay command uses this form |
| \`-t\`, \`--tag\` | A scenario must match both. With several \`--tag\` flags, matching one is enough. \`--tag '!word'\` always excludes |
| \`--seeds\` | The report shows each scenario's first failure in full, and the others on one line each. \`sometimes\` must hold with at least one seed |
| \`--seed\` | Cannot be combined with \`--seeds\`. If one of them is in the configuration file or the environment, the source with higher precedence wins |
| \`-j\` | The report keeps the scenarios in order, and with \`--bail\` it ends at the first failure |
| \`--timeout\`, \`--max-time\` | Apply to each run. Exit status 3 |
| \`--trace\` | Cannot be combined with \`-j\`. With several seeds, the file name needs \`{seed}\` |
| \`--verify-determinism\` | Checks each seed. Cannot be combined with \`--executor\` |
| \`--last-failed\` | Uses the seeds that failed, unless you set \`--seed\` or \`--seeds\`. Each run reuses its \`--uptime\`, \`--param\`, \`--software\` and \`--max-time\` unless you override them, and all runs are strict if any of them was. You must pass secret parameters and \`--executor real\` again. Failures are stored in \`node_modules/.cache/quorate\`, or in \`.quorate\` if there is no \`node_modules\` |
| \`--watch\` | After an edit, reruns only the affected scenario files. For real programs, their scripts, mounts, files of variables and saved images count too. A code change affects every scenario that uses one of your plugins or programs. The process and its threads stay between edits, which makes a rerun [much faster](../evidence/performance.md#everyday-runs), with the same results. An edit of code gets new threads. A new process starts at the key \`r\`, after a change of the settings, and after an edit of a Node program, or of a plugin that imports other packages or changes a global. It also starts for every rerun with a custom reporter, with settings written as code, or with a plugin that has a top-level \`await\`. Works with every flag except \`--print-config\` |
`;

const ENVIRONMENT = `## Environment

| Variable | Meaning |
|---|---|
| \`QUORATE_…\` | the value of a flag; see the tables below |
| \`NO_COLOR\`, \`FORCE_COLOR\` | turn colours off, or on even without a terminal; a flag overrides both |
| \`CI\` | turns off the progress line and \`--watch\` |
| \`GITHUB_ACTIONS\`, \`GITHUB_STEP_SUMMARY\` | add annotations and a summary to the selected reporters |
| \`JENKINS_URL\`, \`JENKINS_HOME\` | make \`xunit\` the default [JUnit format](reporters.md#junit) |
| \`QUORATE_WATCHDOG_SECONDS\` | the wall-clock time in seconds that a program may use for one event, or a plugin's check or invariant for one call (default: 10) |
| \`QUORATE_MEMORY_MB\` | the heap size of a run's thread (default: 2048) |
`;

const SHAPES: Readonly<Record<ConfigShape, string>> = {
  text: 'text',
  texts: 'string or list',
  number: 'number',
  duration: 'duration',
  flag: '`true`, `false`',
  limits: 'map',
  risks: 'map',
};

function configuration(options: readonly Option[]): string {
  const rows = Object.entries(CONFIG_KEYS).flatMap(
    ([key, { shape, about, option, isUnlisted }]) => {
      if (isUnlisted) return [];
      const found = options.find((candidate) => candidate.attributeName() === option);
      return [[`\`${key}\``, SHAPES[shape], found ? flagNote(key, found) : about]];
    },
  );
  const deciding = Object.entries(CONFIG_KEYS).flatMap(([key, { decides, isUnlisted }]) =>
    decides && !isUnlisted ? key : [],
  );
  return `## Configuration

A project can store its default flags in a file:

- \`quorate.config.\` with \`ts\`, \`mts\`, \`js\`, \`mjs\`, \`cjs\`, \`yaml\`, \`yml\` or \`json\`;
- \`.quoraterc\` in YAML or JSON, with or without an extension;
- the key \`quorate\` in \`package.json\`.

Quorate uses the nearest file, from the current directory up to the one with a \`package.json\`. \`--config\`
names another file, and \`--no-config\` ignores it. Flags override the environment, which overrides
the file, which overrides the defaults. \`quorate run --print-config\` prints all values and their
sources.

\`\`\`ts
import { defineConfig } from 'quorate/config';

export default defineConfig({
  paths: 'clusters',
  tags: ['!slow'],
  reporter: ['pretty', 'junit=reports/quorate.xml'],
  timeout: '2m',
});
\`\`\`

${table(['Key', 'Takes', 'Meaning'], mergeRows(rows, 0, ', '))}

### Where the settings apply

These keys can change the verdict or the trace of a simulated run: ${codeList(deciding)}.

| Entry point | Applies |
|---|---|
| \`run\`, also with \`--watch\` or \`--why\` | all of them |
| \`ui\`, and a site that it exports | all of them, except in an exercise |
| a rerun in an HTML report, and \`merge-reports\` | those with which the runs were made, including flags |
| \`play\` and \`playAll\` | all of them, [for scenario files](../testing.md#the-projects-settings) |
| \`shell\` | \`seed\`, \`uptime\` and \`software\` |
| \`serve\` | \`seed\`, \`software\` and, for a timeline, \`strict\` |
| \`grade\` | none, so that an exercise is the same for students who do not have the project |

\`executor\` and \`timeout\` do not apply to \`play\` or in the browser, which always simulate.
`;
}

function flagNote(key: string, option: Option): string {
  return option.attributeName() === key ? 'As the flag of that name' : `As \`${option.long}\``;
}

function section(command: Command, common: readonly Option[]): string {
  const options = visibleOptions(command);
  const isCommon = (option: Option) => common.map(rowOf).includes(rowOf(option));
  const own = options.filter((option) => !isCommon(option));
  const parts = [`## quorate ${command.name()}`, sentence(command.description())];
  const rows = [
    ...command.registeredArguments.map((argument) => [
      `\`${synopsisOf(argument)}\``,
      argument.description,
    ]),
    ...own.map(cellsOf),
  ];
  if (rows.length > 0) parts.push(table(['Argument', 'Meaning'], rows));
  parts.push(
    ...flagNames(
      '[Common flags](#common-flags)',
      options.filter((option) => isCommon(option) && !GLOBAL_FLAGS.includes(option.long!)),
    ),
  );
  const after = afterOptions(command).replace(EXAMPLES, '').replace(USUAL_EXITS, '').trim();
  // For `run`, only the exit statuses remain, which open the page.
  if (after !== '' && command.name() !== 'run') parts.push(code(after));
  return `${parts.join('\n\n')}\n`;
}

/** As in the usage line of `--help`, so that the page need not repeat that line. */
function synopsisOf(argument: Argument): string {
  const name = argument.variadic ? `${argument.name()}...` : argument.name();
  return argument.required ? `<${name}>` : `[${name}]`;
}

function flagNames(title: string, options: readonly Option[]): string[] {
  return options.length === 0 ? [] : [`${title}: ${codeList(options.map(({ long }) => long!))}.`];
}

function flagTable(options: readonly Option[]): string {
  return table(['Flag', 'Meaning'], options.map(cellsOf));
}

/** Few flags have a default or a variable, so those follow the description, as in `--help`. */
function cellsOf({ flags, description, defaultValue, envVar }: Option): string[] {
  const usual = defaultValue === undefined ? '' : ` (default: ${defaultValue})`;
  const variable = envVar === undefined ? '' : ` (env: \`${envVar}\`)`;
  return [`\`${flags}\``, `${description}${usual}${variable}`];
}

/** The text that `--help` prints below the options. */
function afterOptions(command: Command): string {
  let help = '';
  const { writeOut = () => {} } = command.configureOutput();
  command.configureOutput({
    writeOut: (text) => {
      help += text;
    },
  });
  command.outputHelp();
  command.configureOutput({ writeOut });
  return help.slice(command.helpInformation().length).trim();
}

function code(text: string): string {
  return `\`\`\`text\n${text}\n\`\`\``;
}

function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
