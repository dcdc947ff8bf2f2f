/**
 * Plants secrets with plain names in random places and spellings of a Compose project, whose service prints all that it
 * gets. `PROJECTS=10` plants 200.
 */

import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import '../../../support/seed.ts';
import { start } from '../../../support/cli.ts';
import { buildImage, imageProject } from '../members/containers/support.ts';

const SECRETS_PER_PROJECT = 20;

const value = fc.oneof(
  fc.stringMatching(/^[A-Z][a-z]{5}20[0-9]{2}[a-z]$/),
  fc.stringMatching(/^[b-z]{8,10}$/),
  fc.stringMatching(/^[1-9][0-9]{8,11}$/),
  fc.stringMatching(/^[0-9a-f]{32}$/),
  fc.stringMatching(/^(app:[1-9][0-9]{7}|\/hooks\/[a-z]{10})$/),
  fc.stringMatching(/^[A-Za-z0-9]{5}[/+][A-Za-z0-9]{8}==$/),
  fc.stringMatching(/^[a-z]{4}[!@%^&*(){}<>?;:,|~][A-Z]{3}[!@%^&*<>?;|~][0-9]{3}$/),
  fc.stringMatching(/^[a-z]{5} [a-z]{4} [a-z]{6}$/),
  fc.stringMatching(/^[a-z]{4}[äöß密码][a-z]{5}$/),
);

const SPELLINGS = [
  (name, text) => `${name}=${text}\n`,
  (name, text) => `${name}='${text}'\n`,
  (name, text) => `export ${name}="${text}" # for staging\n`,
  (name, text) => `${name}: ${text}\r\n`,
];

/** Each gets the project, the variable's name, its line, and its value. */
const PLACES = {
  unused: (to, _, line) => to.dotenv.push(line),
  variable: (to, name, line) => use(to, line, to.environment, `X${name}=\${${name}}`),
  passedOn: (to, name, line) => use(to, line, to.environment, name),
  withDefault: (to, name, line) => use(to, line, to.environment, `X${name}=\${${name}:-none}`),
  url: (to, name, line) => use(to, line, to.environment, `X${name}=amqp://guest:$${name}@mq/`),
  urlPath: (to, name, line) => use(to, line, to.environment, `X${name}=https://hooks/a/$${name}/b`),
  argument: (to, name, line) => use(to, line, to.args, `\${${name}}`),
  attached: (to, name, line) => use(to, line, to.args, `-p\${${name}}`),
  login: (to, name, line) => use(to, line, to.args, `elastic:\${${name}}`),
  healthcheck: (to, name, line) => use(to, line, to.check, `\${${name}}`),
  envFile: (to, _, line) => to.envFile.push(line),
  throughEnvFile: (to, name, line) => use(to, line, to.envFile, `X${name}=a-\${${name}}\n`),
  throughDotenv(to, name, line) {
    use(to, `${line}Y${name}=login/\${${name}}\n`, to.environment, `Y${name}`);
  },
  secretFile: (to, name, _, text) => to.secretFiles.set(name.toLowerCase(), `${text}\n`),
  mountedFile: (to, _, line) => to.mounted.push(line),
};

function use(project, line: string, list: string[], reference: string): void {
  project.dotenv.push(line);
  list.push(reference);
}

const secret = fc.record({
  text: fc.noBias(value),
  place: fc.noBias(fc.constantFrom(...Object.keys(PLACES))),
  spell: fc.constantFrom(...SPELLINGS),
});
const projects = await fc.sample(
  fc.array(secret, { minLength: SECRETS_PER_PROJECT, maxLength: SECRETS_PER_PROJECT }),
  { numRuns: Number(process.env.PROJECTS ?? 1) },
);

const PRINTS_ALL = `{ export -p; echo "$$@"; cat /run/secrets/* /conf/deep/prod.env; } | while read -r line; do
  echo "$$line"; echo "WARN got $$line" >&2; echo "$$line" >> /data/seen; done; echo finished; sleep 600`;

/** The trace quotes a failed check. */
const FAILS_ONCE = 'echo "$$@"; [ -e /tmp/checked ] || { : >/tmp/checked; exit 1; }';

function filesOf(secrets): Record<string, string> {
  const lists = { dotenv: [], environment: [], args: [], check: [], envFile: [], mounted: [] };
  const secretFiles = new Map();
  for (const [at, { text, place, spell }] of secrets.entries())
    PLACES[place]({ ...lists, secretFiles }, `V${at}`, spell(`V${at}`, text), text);

  const app = {
    image: 'app',
    entrypoint: ['bash', '-c', PRINTS_ALL, 'app'],
    command: lists.args,
    environment: lists.environment,
    env_file: 'app.vars',
    healthcheck: {
      test: ['CMD', 'bash', '-c', FAILS_ONCE, 'check', ...lists.check],
      interval: '1s',
      retries: 1,
    },
    volumes: ['./conf:/conf:ro'],
    secrets: [...secretFiles.keys()],
  };
  const declared = [...secretFiles.keys()].map((name) => [name, { file: `./${name}.txt` }]);
  return {
    'compose.yaml': stringify({ services: { app }, secrets: Object.fromEntries(declared) }),
    '.env': lists.dotenv.join(''),
    'app.vars': lists.envFile.join(''),
    'conf/deep/prod.env': lists.mounted.join(''),
    ...Object.fromEntries(Array.from({ length: 120 }, (_, at) => [`conf/${at}.txt`, ''])),
    ...Object.fromEntries([...secretFiles].map(([name, text]) => [`${name}.txt`, text])),
  };
}

const FAILING = `
cluster: ./cluster.yaml
timeline:
  - { expect: { log: App, host: app, contains: finished }, within: 1m }
  - { host: app, run: cat /var/log/App.log, expect: nothing }
`;

test.each(projects.map((secrets, at) => ({ at, secrets })))(
  'project $at leaks no secret',
  async ({ secrets }) => {
    const { root, write } = imageProject(filesOf(secrets));
    buildImage('redis', join(root, 'images/app.tar'));
    const faults = join(root, 'faults');

    const init = await start(['init', 'faults', '--compose', 'compose.yaml'], {}, root).ended;
    expect(init).toMatchObject({ code: 0 });
    write('faults/s.yaml', FAILING);

    const reporters = ['pretty', 'json=r.json', 'junit=r.xml', 'html=r.html'];
    const flags = reporters.flatMap((reporter) => ['--reporter', reporter]);
    const outputs = [...flags, '--trace', 'r.jsonl', '--keep-logs', 'logs', '-v'];
    const run = await start(['run', 's.yaml', '--allow-commands', ...outputs], {}, faults).ended;
    expect(run).toMatchObject({ code: 1, stdout: expect.stringContaining('WARN got') });

    const paths = globSync(['**', '**/.*'], { cwd: faults }).map((name) => join(faults, name));
    const texts = [
      ['the screen', init.stdout + init.stderr + run.stdout + run.stderr],
      ...paths
        .filter((path) => statSync(path).isFile())
        .map((path) => [path, readFileSync(path, 'utf8')]),
    ];
    const leaks = secrets.flatMap(({ text, place }) => {
      const [where, found] = texts.find(([, content]) => content.includes(text)) ?? [];
      const line = found?.split('\n').find((candidate) => candidate.includes(text));
      return where ? `${place}: ${text} in ${where}: ${line.slice(0, 200)}` : [];
    });
    expect(leaks).toEqual([]);
    expect(paths).toContain(join(faults, 'logs/s/app/App.log'));
  },
);

test("a run's directory has the names that it used, and reruns with the user's own values", async () => {
  const scenario = `
cluster:
  secrets: [{ file: login.txt }]
  programs: { Show: { image: app.tar, volumes: [./login.txt:/login:ro], dotenv: .env, env-file: [app.vars], entrypoint: "sh -c '[ $(cat /login) = $NAME ] && echo \${{ dotenv.PORT }} $URL $NAME $FSYNC $TABLE'" } }
  hosts: { database: {} }
timeline: [{ host: database, run: Show, expect: { contains: 5432 database/ }, note: reads the orders }]`;
  const { root, read } = imageProject({
    's.yaml': scenario,
    'login.txt': 'sunshine',
    '.env': 'PORT=5432\nHOST=database\nOTHER=1',
    'app.vars': 'URL=${HOST}/\nNAME=sunshine\nFSYNC=always\nTABLE=orders',
  });
  buildImage('redis', join(root, 'app.tar'));
  await start(['run', 's.yaml', '--allow-commands', '--keep-logs', 'logs'], {}, root).ended;

  expect(read('logs/s/scenario.files/.env.txt')).toBe('PORT=\nHOST=\n');
  expect(read('logs/s/scenario.files/app.vars.txt')).toBe('URL=\nNAME=\nFSYNC=\nTABLE=\n');
  expect(read('logs/s/database/Show.log')).toBe('5432 database/ … always orders\n');

  const env = { ...process.env, QUORATE: resolve('bin/quorate.js') };
  const rerunIn = (cwd: string) =>
    spawnSync('sh', [join(root, 'logs/s/rerun.sh')], { cwd, env, encoding: 'utf8' });
  expect(rerunIn(root)).toMatchObject({ status: 0 });
  expect(rerunIn(join(root, 'bin'))).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('needs ./login.txt'),
  });
});

test('a field of a secret file is masked by itself', async () => {
  const scenario = `
cluster:
  secrets: [{ file: login.json }]
  programs: { Show: { command: cut -c14-24 login.json } }
  hosts: { c: {} }
timeline: [{ host: c, run: Show, expect: nothing }]`;
  const { root } = imageProject({ 's.yaml': scenario, 'login.json': '{"material":"Js0nInner77"}' });
  const { stdout } = await start(['run', 's.yaml', '--allow-commands'], {}, root).ended;

  expect(stdout).toContain('last saw  …');
  expect(stdout).not.toContain('Js0n');
});

test('`-u` writes no private value into a transcript', async () => {
  const scenario = `
cluster:
  programs: { Show: { command: ". ./app.env; echo logs in with $SHOP" } }
  hosts: { c: {} }
timeline:
  - transcript: |
      root@c:~# Show
      nothing
`;
  const { root, read } = imageProject({ 's.yaml': scenario, 'app.env': 'SHOP=sunshine' });
  const run = await start(['run', 's.yaml', '--allow-commands', '-u'], {}, root).ended;

  expect(run.stderr).toContain('not updated');
  expect(read('s.yaml') + run.stdout).not.toContain('sunshine');
});
