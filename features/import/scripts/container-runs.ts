/** Rewrites a command that starts a container as the plain commands that have the same effect on files. */

import { shellTokens } from '../../../report/redaction/shell-words.ts';

interface Mount {
  readonly source: string;
  readonly target: string;
}

/** The program, its path, or a variable such as `$DOCKER`. */
const ENGINE = String.raw`[^\s=]*(?:docker|podman|nerdctl)[^\s=]*`;
const GLOBAL_OPTION = String.raw`-\S+(?: +[^\s-]\S*)??`;
/** The words before the options. A list of options may also be built in an array, one on each line. */
const BEFORE_OPTIONS = [
  new RegExp(
    `^${ENGINE}(?: +(?:container|service|compose|${GLOBAL_OPTION}))* +(?:run|create) +`,
    'i',
  ),
  /^\w+\+=\(/,
  /^(?=["']?(?:-v|--volume|--mount)\b)/,
];
/** Every other option takes a value. */
const SWITCHES =
  /^(-[ditPTq]+|--(detach|interactive|tty|rm|init|privileged|read-only|publish-all|quiet|no-deps|service-ports|replace))$/;

/**
 * A mount becomes `cp`, and a variable an assignment. Any other command is returned as it is. For example,
 * `docker run -e A=1 -v ./a.cfg:/conf/zoo.cfg IMAGE cat /conf/zoo.cfg` gives `A=1`, `cp ./a.cfg /conf/zoo.cfg` and
 * `cat ./a.cfg`.
 */
export function asPlainCommands(command: string): string[] {
  const head = BEFORE_OPTIONS.map((pattern) => pattern.exec(command)).find(Boolean);
  if (!head) return [command];

  const words = shellTokens(command.slice(head[0].length))
    .filter(({ kind }) => kind !== 'blank')
    .map(({ raw }) => raw);

  const mounts: Mount[] = [];
  const assignments: string[] = [];
  while (unquoted(words[0]).startsWith('-')) {
    const [name, value] = takeOption(words);
    if (name === '-v' || name === '--volume') mounts.push(volumeMount(value));
    else if (name === '--mount') mounts.push(namedMount(value));
    else if (name === '-e' || name === '--env') assignments.push(value);
  }

  // The container's command follows the image, and changes a mounted file under its other name.
  const toHostPath = (word: string) =>
    mounts.find(({ target }) => target === unquoted(word))?.source ?? word;
  const [image = '', ...containerCommand] = words.map(toHostPath);

  return [
    ...assignments,
    ...mounts.map(({ source, target }) => `cp ${source} ${target}`),
    asCommand(image, containerCommand),
  ];
}

/**
 * A single word, or an option, may be an argument of the image's entry point, which is unknown. The image's name then
 * stands in for the program.
 */
function asCommand(image: string, words: readonly string[]): string {
  const isArgument = words.length === 1 || words[0]?.startsWith('-');
  return (isArgument ? [image, ...words] : words).join(' ');
}

function takeOption(words: string[]): [name: string, value: string] {
  const word = unquoted(words.shift());
  const nameWithValue = /^([\w-]+)[= ](.*)$/.exec(word);
  if (nameWithValue) return [nameWithValue[1]!, nameWithValue[2]!];
  return [word, SWITCHES.test(word) ? '' : unquoted(words.shift())];
}

/** `SOURCE:TARGET[:OPTIONS]`. A colon in `${NAME:-default}` separates nothing. */
function volumeMount(value: string): Mount {
  const [source = '', target = source] = value.split(/:(?![^{]*\})/);
  return { source, target };
}

/** `type=bind,source=…,target=…` */
function namedMount(value: string): Mount {
  const fields = value.split(',').map((field) => field.split('='));
  const field = (...names: string[]) =>
    fields.find(([name = '']) => names.includes(name))?.[1] ?? '';
  return { source: field('source', 'src'), target: field('target', 'destination', 'dst') };
}

function unquoted(word = ''): string {
  return word.replace(/["']/g, '');
}
