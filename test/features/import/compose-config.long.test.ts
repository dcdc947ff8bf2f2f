/** Compares our reading of Compose projects with that of the real `docker compose config`, which needs no engine. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of Compose

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { readSource } from '../../../features/import/read-source.ts';
import { PluginCatalog } from '../../../features/import/systems.ts';
import { ImportInput } from '../../../features/source-files/input.ts';
import { folderWith, site, type Texts } from './support.ts';

const PATH = [resolve('.cache/docker-compose/bin'), process.env.PATH].join(delimiter);
const PROGRAM = [['docker-compose'], ['docker', 'compose']].find(
  ([name, ...words]) => spawnSync(name!, [...words, 'version'], { env: { PATH } }).status === 0,
);
const systems = await PluginCatalog.load();

interface Config {
  readonly services: Record<string, { environment?: Record<string, string | null> }>;
}

function realConfig(cwd: string): { text: string; error: string } {
  const [name, ...words] = PROGRAM!;
  const env = { PATH, HOME: cwd, PWD: cwd };
  const args = [...words, 'config'];
  const { stdout, stderr, status } = spawnSync(name!, args, { cwd, env, encoding: 'utf8' });
  return { text: stdout, error: status === 0 ? '' : stderr };
}

/** The hosts with their names, daemons, variables and files. */
function ourReading(path: string) {
  const input = new ImportInput(path);
  const { machines = [], copies = [], addresses = [] } = readSource(input, systems) ?? {};
  const hosts = machines.map(({ name, aliases = [], address, roles, start }) => ({
    name,
    aliases: aliases.toSorted(),
    address,
    roles,
    command: start?.commands.join(' '),
    variables: Object.fromEntries(start?.variables ?? []),
    files: Object.fromEntries(
      copies
        .filter(({ hosts }) => hosts?.includes(name))
        .map((copy) => [copy.name, copy.text.split('\n').sort()]),
    ),
  }));
  return {
    hosts: hosts.sort((a, b) => `${a.name} ${a.roles}`.localeCompare(`${b.name} ${b.roles}`)),
    addresses: addresses.map(({ name, address }) => `${address} ${name}`).sort(),
    problems: input.problems.map(({ code }) => code),
  };
}

/** The project reads like its flat form, and each service has the variables that Compose gives it. */
function expectSameAsReal(texts: Texts): void {
  const folder = folderWith(texts);
  const { text, error } = realConfig(folder);
  expect(error).toBe('');
  const ours = ourReading(folder);
  expect(ours.problems).toEqual([]);
  writeFileSync(join(folder, 'flat.yml'), text);
  expect(ours).toEqual(ourReading(join(folder, 'flat.yml')));
  for (const [name, { environment = {} }] of Object.entries((parse(text) as Config).services)) {
    const set = Object.entries(environment).flatMap(([key, value]) =>
      value === null ? [] : [[key, value.replaceAll('$$', '$')]],
    );
    const own = ours.hosts.filter((host) => [host.name, ...host.aliases].includes(name));
    expect(own.map(({ variables }) => variables)).toContainEqual(Object.fromEntries(set));
  }
}

const NN = 'image: "apache/hadoop:3", command: hdfs namenode';
const DN = 'image: "apache/hadoop:3", command: hdfs datanode';
const CONF = '/opt/hadoop/etc/hadoop';
const copies = (count: number) => site({ 'dfs.replication': `${count}` });
const project = (fields: string, top = '') => `services:\n  nn: {${NN}, ${fields}}\n${top}`;

const ACCEPTED: Readonly<Record<string, Texts>> = {
  'values without quotes': {
    'compose.yaml': project(
      'environment: {A: 1.0, B: 0x10, C: True, D: 1e3, E: 022, F: yes, G: 1_000, H: "022", I: 08, J: 1.2.3, K: 9007199254740993, L: ""}',
    ),
  },
  'the syntax of environment files': {
    '.env': 'OUTER=outer\nBOTH=project\n',
    'a.env': `A=a\nBOTH=file\nGONE=1\nexport SPACED = x y  \nCOLON: c\r\nCRLF="d"\r\n`,
    'b.env': `B=$A-\${BOTH}-\${OWN}\nA=b\nC=$A\nOUTER\nNONE\nS='it\\'s $A'\nD="a\\tb \\"q\\" \\$A \\\\ \\x"\nH=a#b #c\nI= #c\nM="two\nlines"\nN=a\\nb $$A\nT=a\t#b\n`,
    'raw.env': 'R="q" # $A\n  S2= x \n#NO=1\n',
    'compose.yaml': project(
      'environment: {OWN: own, GONE: , BOTH: }, env_file: [a.env, b.env, {path: raw.env, format: raw}, {path: no.env, required: false}]',
    ),
  },
  'merge keys': {
    'compose.yaml': `x-0: &0 {A: base, B: base}\nx-1: &1 {<<: *0}\nx-2: &2 {<<: *0, A: two, C: two}\n${project('environment: {B: own, <<: [*1, *2]}')}`,
  },
  '`!reset` and `!override`': {
    'one.xml': copies(1),
    'two.xml': copies(2),
    'compose.yaml': `${project(`hostname: old, environment: [A=1, B=2], volumes: ["./one.xml:${CONF}/hdfs-site.xml"]`)}  dn: {${DN}, environment: {A: 1}}\n  gone: {${DN}}\n`,
    'docker-compose.override.yml': `services:\n  gone: !reset null\n  dn: {environment: !override {C: 3}}\n  nn:\n    hostname: !reset null\n    environment: {A: !reset null}\n    volumes: !override ["./two.xml:/etc/hadoop/hdfs-site.xml"]\n`,
  },
  'an override that replaces a command and a mount': {
    'one/hdfs-site.xml': copies(1),
    'one/core-site.xml': site({ 'fs.defaultFS': 'hdfs://nn' }),
    'two/hdfs-site.xml': copies(2),
    'compose.yaml': project(`volumes: ["./one:${CONF}"], networks: [a]`, 'networks: {a: }'),
    'compose.override.yaml': `services:\n  nn: {command: [hdfs, datanode], volumes: [{type: bind, source: ./two, target: ${CONF}}], networks: {a: {aliases: [head]}}}`,
  },
  '`!reset` of a variable in a map': {
    'compose.yaml': project('environment: {A: 1, B: 1}'),
    'compose.override.yaml': 'services: {nn: {environment: {A: !reset null}}}',
  },
  'several documents': {
    'compose.yaml': `${project('environment: {A: 1, B: 1}')}---\nservices: {nn: {environment: [B=2]}}\n`,
  },
  '`COMPOSE_FILE`, with paths from the first file': {
    '.env': 'COMPOSE_PATH_SEPARATOR=,\nCOMPOSE_FILE=base/main.yml,prod/more.yml\nA=top\n',
    'base/.env': 'A=base\nB=base\n',
    'base/vars': 'C=base\n',
    'prod/vars': 'C=prod\n',
    'base/main.yml': project('environment: {A: $A, B: $B}'),
    'prod/more.yml': 'services: {nn: {env_file: vars}}',
    'compose.yaml': `services: {other: {${DN}}}`,
  },
  'the order of the usual names': {
    'docker-compose.yml': project('hostname: first'),
    'docker-compose.yaml': `${project('hostname: second')}  dn: {${DN}}\n`,
  },
  ...Object.fromEntries(
    ['*', 'a, c', ''].map((active) => [
      `the profiles "${active}"`,
      {
        '.env': `COMPOSE_PROFILES=${active}\nP=c\n`,
        'compose.yaml': `${project('init: true')}  a: {${DN}, profiles: [a]}\n  b: {${DN}, profiles: [b]}\n  c: {${DN}, profiles: ["\${P}"]}\n`,
      },
    ]),
  ),
  'the name of the project': {
    'compose.yaml': project(
      'hostname: "${COMPOSE_PROJECT_NAME}-m", domainname: x.org, environment: {CORE-SITE.XML_fs.defaultFS: "hdfs://lake-nn-1"}',
      'name: ${NAME:-lake}',
    ),
  },
  'the name of the project in `.env`': {
    '.env': 'COMPOSE_PROJECT_NAME=sea\n',
    'compose.yaml': project('container_name: "${COMPOSE_PROJECT_NAME}-m"', 'name: lake'),
  },
  'included files, each with its variables and folder': {
    '.env': 'A=top\n',
    'compose.yaml':
      'include:\n  - one/compose.yaml\n  - {path: [two/a.yml, two/b.yml], env_file: own.env, project_directory: three}\n',
    'own.env': 'B=own\n',
    'one/.env': 'A=one\nB=one\n',
    'one/conf/hdfs-site.xml': copies(1),
    'one/compose.yaml': project(`environment: {A: $A, B: $B}, volumes: ["./conf:${CONF}"]`),
    'two/a.yml': `services: {dn: {${DN}, environment: {B: $B}}}`,
    'two/b.yml': 'services: {dn: {env_file: vars}}',
    'three/vars': 'C=$B\n',
  },
  'an override of an included service': {
    'compose.yaml': 'include: [part.yml]\n',
    'compose.override.yaml': 'services: {nn: {environment: {A: 2}}}',
    'part.yml': project('environment: {A: 1, B: 1}'),
  },
  '`extends` through two files': {
    'lib/vars': 'A=lib\nB=lib\n',
    'lib/hdfs.xml': copies(1),
    'lib/base.yml': `services:\n  root: {${DN}, env_file: vars, environment: {C: 1, D: 1}, volumes: ["./hdfs.xml:${CONF}/hdfs-site.xml"]}\n  base: {extends: root, environment: [B=base]}\n`,
    'compose.yaml': `${project('extends: {file: lib/base.yml, service: "${S:-base}"}, environment: {D: !reset null}')}  dn: {extends: nn, command: hdfs datanode, scale: 2}\n`,
  },
  'configs, secrets and volumes': {
    '.env': `N=4\nTEXT='${copies(5)}'\n`,
    'conf/hdfs-site.xml': copies(1),
    'secret.xml': copies(2),
    'compose.yaml': `services:
  a: {${NN}, secrets: [{source: s, target: ${CONF}/hdfs-site.xml}], volumes: ["\${PWD}/conf:${CONF}"]}
  b: {${DN}, configs: [{source: inline, target: ${CONF}/hdfs-site.xml}]}
  c: {${DN}, configs: [{source: variable, target: ${CONF}/hdfs-site.xml}]}
  d: {${DN}, volumes: ["bound:${CONF}"]}
  e: {${DN}, volumes_from: ["d:ro"]}
secrets: {s: {file: secret.xml}}
configs: {inline: {content: ${JSON.stringify(copies(0).replace('0', '$N'))}}, variable: {environment: TEXT}}
volumes: {bound: {driver_opts: {type: none, o: bind, device: "\${PWD}/conf"}}}
`,
  },
  'names and addresses': {
    'compose.yaml': `${project('networks: {default: {ipv4_address: "${IP:-10.1.0.2}"}}, extra_hosts: {far: 10.2.0.1}')}  dn: {${DN}, links: ["nn:\${ALIAS:-head}"], extra_hosts: ["a:10.2.0.2", "b=10.2.0.3"]}\n  zkfc: {image: "apache/hadoop:3", command: hdfs zkfc, network_mode: "service:nn"}\n`,
  },
};

const REFUSED: Readonly<Record<string, Texts>> = {
  'import/missing-file for `include`': {
    'compose.yaml': project('init: true', 'include: [no.yml]'),
  },
  'import/missing-file for `extends`': {
    'compose.yaml': project('extends: {file: no.yml, service: a}'),
  },
  'import/missing-file for `env_file`': { 'compose.yaml': project('env_file: no.env') },
  'import/missing-file for `COMPOSE_FILE`': {
    '.env': 'COMPOSE_FILE=compose.yaml:no.yml',
    'compose.yaml': project('init: true'),
  },
  'import/syntax for a cycle': { 'compose.yaml': project('init: true', 'include: [compose.yaml]') },
  'import/unknown-service for a cycle': { 'compose.yaml': project('extends: nn') },
  'import/unknown-field for a misspelling': { 'compose.yaml': project('enviroment: {A: 1}') },
  'import/unknown-field for a dotted path': { 'compose.yaml': project('deploy.replicas: 3') },
  'import/bad-variable for a key of Hadoop': {
    'compose.yaml': project('environment: {A: "${a.b}"}'),
  },
  'import/unset-variable in a file': {
    'a.env': 'A=${B:?}',
    'compose.yaml': project('env_file: a.env'),
  },
};

/** Variables from all places that can set them, in all forms. */
function randomProject(seed: number): Texts {
  let state = seed * 7_919;
  const pick = <T>(choices: readonly T[]): T => {
    state = (state * 48_271) % 2_147_483_647;
    return choices[state % choices.length]!;
  };
  const name = () => pick(['A', 'B', 'C', 'D', 'E']);
  const part = () =>
    pick([
      'x',
      'y z',
      '',
      '$$',
      `$${name()}-`,
      `\${${name()}${pick([':-d', '-d', ':+p', '+p', '', `:-\${${name()}}`])}}`,
    ]);
  const value = () => part() + part();
  const some = (line: () => string) => Array.from({ length: pick([1, 2, 3]) }, line);
  const quoted = (mark = pick(['', '"', "'"])) => mark + value() + mark;
  const envFile = () => some(() => `${name()}=${quoted()}${pick(['', ' # note'])}\n`).join('');
  const environment = () => {
    const names = [...new Set(some(name))];
    const asList = names.map((key) => pick([key, `"${key}=${value()}"`]));
    const asMap = names.map((key) => `${key}: ${pick(['null', `"${value()}"`, `"${value()}"`])}`);
    return `environment: ${pick(['', '', '!override '])}${pick([`[${asList}]`, `{${asMap.join(', ')}}`])}`;
  };
  return {
    '.env': envFile(),
    'a.env': envFile(),
    'b.env': envFile(),
    'base.yml': `services: {base: {${environment()}, env_file: a.env}}`,
    'compose.yaml': project(`extends: {file: base.yml, service: base}, ${environment()}`),
    'compose.override.yaml': `services: {nn: {${environment()}, env_file: b.env}}`,
  };
}

describe.runIf(PROGRAM)('like `docker compose config`', () => {
  test.each(Object.entries(ACCEPTED))('an import follows %s', (_name, texts) => {
    expectSameAsReal(texts);
  });

  test.each(Object.entries(REFUSED))('an import reports %s', (name, texts) => {
    const folder = folderWith(texts);
    expect(realConfig(folder).error).not.toBe('');
    expect(ourReading(folder).problems).toEqual([name.split(' ')[0]]);
  });

  test.each(Array.from({ length: 60 }, (_, at) => at + 1))(
    'the random project %i has the same variables',
    (seed) => expectSameAsReal(randomProject(seed)),
  );
});
