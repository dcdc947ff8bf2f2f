/** Made-up secrets in every kind of input reach no output, whether a command passes, fails or rejects its input. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are placeholders of scenarios

import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { outcomeOf } from '../../features/compare/outcome.ts';
import { saveOutcome } from '../../features/compare/saved.ts';
import { loadProject } from '../../features/project/load-project.ts';
import { RENDERERS } from '../../report/document/renderers.ts';
import { REPORTER_NAMES } from '../../report/reporters/registry.ts';
import { project, zooCfg } from '../features/assess/project.ts';
import { quorate, start } from '../support/cli.ts';
import { play } from '../support/play.ts';
import {
  MARK,
  ORDINARY_NAMES,
  ordinaryCommand,
  secretCommand,
  secretFile,
  yamlWriter,
} from '../support/secret-spellings.ts';
import { INLINE as IN_THIS_THREAD, play as playModel } from '../support/ways.ts';
import { embeddedIn } from '../support/web-page.ts';

/** Each secret starts with this, and goes on with where it was planted. */
const S = `${MARK}made`;
/** Passwords that look like ordinary words. */
const [WORD, SHORT] = ['zqmadeup', 'zqmad'];
const LEAK = new RegExp(`(?:${MARK}|${SHORT}|${Buffer.from(S).toString('hex')}).{0,30}`, 'g');

const zooFiles = (folder: string, more: string) => ({
  [`${folder}/zoo.cfg`]: zooCfg(
    ['m1', 'm2', 'm3'],
    `# ssl.trustStore.password=${S}Comment\nssl.keyStore.password=${S}Cfg-${folder}\n${more}`,
  ),
  [`${folder}/java.env`]: `export DB_PASSWORD='${S}Variable'\nSERVER_JVMFLAGS="-Djavax.net.ssl.trustStorePassword=${S}Flag"\n`,
  [`${folder}/jaas.conf`]: `Server { org.apache.zookeeper.server.auth.DigestLoginModule required\n  user_ann="${S}Jaas"; };\n`,
});
const INLINE = { 'zoo.cfg': { 'ssl.quorum.keyStore.password': `${S}Inline` } };
const PRINT = {
  host: 'm1',
  run: 'cd $ZOOKEEPER_HOME/conf; cat zoo.cfg java.env jaas.conf; grep password zoo.cfg | cut -d= -f2',
};
const FAIL = { expect: { file: '/root/zookeeper-3.8.4/conf/zoo.cfg', host: 'm1', is: 'other' } };
const TYPED = {
  host: 'm1',
  run: `PASSWORD=${WORD}; echo addauth digest ann:${S}Login; echo ann:${S}Account | chpasswd; true --password ${SHORT}`,
};
const HASH = createHash('sha1').update(`ann:${S}Right`).digest('base64');
const ONE_HOST = { cluster: { hosts: ['m1'] } };
const scenario = (timeline: readonly object[], more: object = {}) =>
  stringify({ cluster: { extends: './cluster.yaml', conf: INLINE }, timeline, ...more });

const FILES = {
  ...zooFiles('etc', 'syncLimit=5'),
  ...zooFiles('next', 'syncLimit=6'),
  ...zooFiles('broken', 'syncLimit=soon'),
  'cluster.yaml': 'hosts: [m1, m2, m3]\nconf: ./etc\n',
  'passes.yaml': scenario([PRINT]),
  'fails.yaml': scenario([PRINT, TYPED, FAIL]),
  'typed.yaml': scenario([TYPED], ONE_HOST),
  'typed-fails.yaml': scenario([{ ...TYPED, expect: 'other' }], ONE_HOST),
  'matrix.yaml': scenario(
    [
      {
        name: 'log in with ${{ matrix.password }}',
        host: 'm1',
        run: `PASSWORD=${S}One; test $PASSWORD = \${{ matrix.password }}`,
      },
    ],
    { ...ONE_HOST, matrix: { password: [`${S}One`, `${S}Two`, WORD] } },
  ),
  'plan.yaml': stringify({
    steps: [
      TYPED,
      { host: 'm1', run: `zkCli.sh create /a 1 digest:ann:${HASH}:r` },
      { host: 'm1', run: 'zkCli.sh', stdin: `addauth digest ann:${S}Right\nget /a\n` },
    ],
  }),
  'staged.yaml': stringify({
    extends: './cluster.yaml',
    stages: { running: [{ ...TYPED, expect: 'other' }] },
  }),
  'steps.yaml': scenario(
    [
      { host: 'm1', run: 'echo ${{ params.password }} ${{ params.secret }}' },
      { host: 'm1', configure: 'zoo.cfg', set: { 'ssl.trustStore.password': `${S}Configured` } },
      { host: 'm1', run: `export API_TOKEN=${S}Typed; echo $API_TOKEN; false` },
    ],
    { params: { password: { default: 'none' }, secret: { default: `${S}Default` } } },
  ),
  'exercise.yaml': scenario([{ as: 'fix', host: 'm1', run: 'touch /done' }], {
    exercise: {
      message: 'not done',
      task: 'Do it.',
      hints: ['Touch.'],
      reason: 'New.',
      fix: 'Touch.',
    },
    eventually: [
      { goal: 'done', holds: [{ file: '/done', host: 'm1', exists: true }, FAIL.expect] },
    ],
  }),
  'easy.yaml': scenario([TYPED, { as: 'fix', host: 'm1', run: 'touch /done' }], {
    ...ONE_HOST,
    exercise: {
      message: 'not done',
      task: 'Do it.',
      hints: ['Touch.'],
      reason: 'New.',
      fix: 'Touch.',
    },
    eventually: [{ goal: 'done', holds: { file: '/done', host: 'm1', exists: true } }],
  }),
  'answers/bob.txt': 'ls\n',
  'bad/host.yaml': scenario([{ ...PRINT, host: 'm9' }]).replace('./', '../'),
  'bad/keyword.yaml': `cluster: { hosts: [m1], cnof: { zoo.cfg: { a.password: ${S}Typo } } }\ntimeline: []\n`,
  'bad/syntax.yaml': `cluster: { conf: { zoo.cfg: { a.password: ${S}Syntax: [ }\ntimeline: []\n`,
  'bad/value.yaml': 'cluster: { hosts: [m1, m2, m3], conf: ../broken }\ntimeline: []\n',
  'bad/quoted.yaml': `cluster: { hosts: [m1], conf: { zoo.cfg: { tickTime: "1 a.password=${S}Quoted" } } }\ntimeline: []\n`,
  'server.log': `2025-01-01 00:00:00,000 ERROR a.B: Too many connections from /10.0.0.1 - max is 1 password=${S}Log
2025-01-01 00:00:01,000 ERROR a.B: failed\njava.io.IOException: no jdbc:mysql://ann:${S}Url@db/a\n`,
  'everything.mjs': `export default ({ write, readFile }) => {
    const dump = (...all) => write(JSON.stringify([all, readFile('etc/zoo.cfg')], (_, one) => one instanceof Map ? [...one] : one));
    return { onProblems: dump, onRunStart: dump, onStep: dump, onProgress: dump, onScenarioRepeat: dump, onScenarioEnd: dump, onRunEnd: dump };
  };`,
};

const reporters = (names: Iterable<string>) =>
  [...names].map((name) => `--reporter ${name}=out/${name}.txt`).join(' ');
const OF_BUILT_INS = reporters(REPORTER_NAMES);
const OF_RUNS = reporters([...REPORTER_NAMES, './everything.mjs']);
const OF_TRIALS = `${reporters(RENDERERS.keys())} -v -j 1 --out out/saved`;

/** Commands with their exit status. `&&` joins commands that share a directory, and ` < ` precedes the input. */
const CASES: readonly (readonly [string, number])[] = [
  [`run fails.yaml --why -j 1 ${OF_RUNS}`, 1],
  [`run steps.yaml -v --param password=${S}Param ${OF_RUNS} --trace out/trace`, 1],
  [`run passes.yaml fails.yaml bad -v ${OF_RUNS}`, 2],
  [
    `run fails.yaml steps.yaml --seeds 1..2 -j 1 --shard 1/1 --reporter json=1.json && merge-reports 1.json -v ${OF_RUNS}`,
    1,
  ],
  [`validate passes.yaml steps.yaml ${OF_RUNS}`, 0],
  [`validate bad ${OF_RUNS}`, 2],
  [`list steps.yaml bad --json --param password=${S}Param`, 2],
  ['explain steps.yaml && explain steps.yaml --host m1 && explain steps.yaml --json', 0],
  [`assess etc --only killed --no-advice --wait 1m ${OF_TRIALS}`, 0],
  [`assess next --against etc --only pauses --no-advice --limit 1s --wait 1m ${OF_TRIALS}`, 1],
  [`assess broken ${OF_TRIALS}`, 2],
  [`rehearse etc next --no-faults ${OF_TRIALS}`, 1],
  [`rehearse etc broken ${OF_TRIALS}`, 2],
  [`rehearse etc --plan plan.yaml --no-faults ${OF_TRIALS}`, 0],
  [`assess staged.yaml ${OF_TRIALS}`, 1],
  [`run matrix.yaml -v -j 1 ${OF_RUNS}`, 1],
  [
    `validate matrix.yaml ${OF_RUNS} && list matrix.yaml && list matrix.yaml --json && explain matrix.yaml`,
    0,
  ],
  [`run typed.yaml --reporter json=1.json && merge-reports 1.json -v ${OF_RUNS}`, 0],
  ['merge-reports typed.yaml', 2],
  ['compare fails.yaml --saved --json', 2],
  ['serve typed-fails.yaml --timeline typed-fails.yaml --no-control', 1],
  ['shell staged.yaml < true', 1],
  ['practise easy.yaml < touch /done', 0],
  ['practise exercise.yaml < touch /done', 1],
  ['plugins steps.yaml', 0],
  ['conf export cluster.yaml exported', 0],
  ['ui matrix.yaml --export out', 0],
  ['schema scenario bad/quoted.yaml --out out', 2],
  ['troubles server.log missing.log', 2],
  ['ui fails.yaml --export out', 0],
  ['troubles server.log && troubles server.log --json', 0],
  ['init out --conf etc', 0],
  ['init out --conf broken', 2],
  ['schema scenario steps.yaml --out out', 0],
  ['conf export bad/quoted.yaml out', 2],
  ['ui bad --export out', 2],
  ['grade bad/quoted.yaml answers', 2],
  ...['explain', 'explore', 'assess', 'compare', 'shell', 'serve', 'practise', 'plugins'].map(
    (command) => [`${command} bad/quoted.yaml`, 2] as const,
  ),
];

/** These files are no reports: they must work together with the user's own files. */
const WORKING_COPY = /^(exported|findings)\//;

const PACKED = /H4sI[\w+/=]{40,}/g;

function leaksIn(output: string): string[] {
  // A million random characters can spell the mark by chance, so only what they encode is searched.
  const text = output.replace(PACKED, '');
  const packed = output.match(PACKED) ?? [];
  const unpacked = packed.map((part) => String(gunzipSync(Buffer.from(part, 'base64'))));
  return [...new Set([text, ...unpacked].flatMap((part) => part.match(LEAK) ?? []))];
}

/** Searches the terminal output and every new file. */
async function runAndSearch(files: Parameters<typeof project>[0], commands: string, code: number) {
  const here = project(files);
  const environment = { GITHUB_STEP_SUMMARY: join(here.folder, 'summary.md') };
  let terminal = '';
  for (const command of commands.split(' && ')) {
    const [line = '', input = ''] = command.split(' < ');
    const ended = await quorate(line.split(' '), environment, here.folder, `${input}\n`);
    terminal += ended.stdout + ended.stderr;
    expect.soft(ended.code, terminal).toBe(code);
  }
  expect(terminal).not.toMatch(/unknown (option|command)|too many arguments/);
  const written = here.files().filter((name) => !(name in files) && !WORKING_COPY.test(name));
  const outputs = [['terminal', terminal], ...written.map((name) => [name, here.read(name)])];
  const leaks = outputs.flatMap(([name, text = '']) =>
    leaksIn(text).map((leak) => `${name}: ${leak}`),
  );
  expect(leaks).toEqual([]);
  return here;
}

const titleOf = (commands: string) => commands.replace(/ --reporter \S+/g, '');

test.each(CASES.map((row) => [titleOf(row[0]), ...row] as const))(
  '%s',
  async (_, commands, code) => {
    await runAndSearch(FILES, commands, code);
  },
);

test('every command that reads input has a case', async () => {
  const { stdout } = await quorate(['--help']);
  const commands = stdout.match(/(?<=^ {2})[a-z][\w-]+/gm) ?? [];
  const tested = CASES.flatMap(([line]) => line.split(' && ').map((one) => one.split(' ')[0]));
  expect(commands.filter((name) => !tested.includes(name)).sort()).toEqual(['completion', 'help']);
});

/** Puts a secret into the paths of a call that is answered, and of one that fails. */
const CALLS = `API_TOKEN=${S}Call; zkCli.sh create /$API_TOKEN; curl http://m1:1/$API_TOKEN`;

/** Adds files, steps and an answer with secrets in any spelling. The scenario fails after it has printed them. */
async function generatedProject(seed: number, firstCommands: readonly string[] = []) {
  const sample = <T>(arbitrary: fc.Arbitrary<T>, numRuns: number) =>
    fc.sample(arbitrary, { seed, numRuns });
  const [write = stringify] = await sample(yamlWriter, 1);
  const conf = (await sample(secretFile, 10)).map(({ extension, text }, at) => [
    `/etc/app/${at}.${extension}`,
    text,
  ]);
  const cluster = { extends: './cluster.yaml', conf: { ...INLINE, ...Object.fromEntries(conf) } };
  const commands = [
    PRINT.run,
    'cat /etc/app/*',
    TYPED.run,
    CALLS,
    ...(await sample(secretCommand, 15)),
  ];
  // One step, since `explore` runs the scenario again for each step that it tries to leave out.
  const script = commands.map((command) => `{\n${command}\n} || true`).join('\n');
  const steps = [...firstCommands, script].map((run) => ({ host: 'm1', run }));
  return {
    ...FILES,
    'fails.yaml': write({ name: ORDINARY_NAMES[seed], cluster, timeline: [...steps, FAIL] }),
    'exercise.yaml': write({ ...parse(FILES['exercise.yaml']), cluster }),
    'answers/bob.txt': `${commands.filter((run) => !run.includes('\n')).join('\n')}\ntouch /done\n`,
  };
}

test('`run` masks generated secrets, and keeps ordinary values and the name', async () => {
  const ordinary = await fc.sample(ordinaryCommand, { seed: 1, numRuns: 10 });
  const files = await generatedProject(
    0,
    ordinary.map(({ run }) => run),
  );
  const here = await runAndSearch(files, `run fails.yaml -v ${OF_RUNS} --trace out/trace`, 1);
  const [result] = JSON.parse(here.read('out/json.txt')).scenarios;
  expect(result.failure.message).toBe('the check failed');
  expect(here.read('out/junit.txt')).toContain(ORDINARY_NAMES[0]);
  const steps = ordinary.map((_, at) =>
    JSON.stringify(result.steps.find(({ path }: { path: string }) => path === `${at + 1}`)),
  );
  expect(steps).toEqual(ordinary.map(({ value }) => expect.stringContaining(value)));
  expect(steps.join()).not.toContain('…');
});

test('`explore` masks generated secrets', async () => {
  await runAndSearch(
    await generatedProject(1),
    `explore fails.yaml --no-opening --runs 1 ${OF_TRIALS} --out findings`,
    1,
  );
});

test('`grade` masks generated secrets', async () => {
  const command = 'grade exercise.yaml answers --jobs 1 --csv out/csv --html out/html';
  await runAndSearch(await generatedProject(2), command, 0);
});

test('`:calls` masks the call log', async () => {
  const conf = { '/etc/app.sh': `API_TOKEN=\${API_TOKEN:-${S}Call}\n` };
  const { folder } = project({
    'c.yaml': stringify({ hosts: { m1: { roles: 'QuorumPeerMain' } }, conf }),
  });
  const typed = 'source /etc/app.sh; zkCli.sh create /$API_TOKEN &> /dev/null\n:calls\n';
  const { stdout } = await quorate(['shell', 'c.yaml'], {}, folder, typed);
  expect(stdout).toMatch(/create.*\/…/);
  expect(leaksIn(stdout)).toEqual([]);
});

const SITE = {
  'fs.defaultFS': 'hdfs://nn:8020',
  'fs.s3a.secret.key': `${S}A&b<"${S}Xml`,
  'ha.zookeeper.auth': `digest:ann:${S}Digest`,
  'site.url': `https://ann:${S}Url@db/a`,
};
const VARIABLES = Object.fromEntries(
  Object.entries(SITE).map(([key, value]) => [`CORE-SITE.XML_${key}`, value]),
);
const IMAGE = { image: 'apache/hadoop:3', command: ['hdfs', 'namenode'] };
const SOURCES = {
  etc: { 'etc/core-site.xml': SITE, 'etc/workers': 'nn\n' },
  'compose.yaml': stringify({ services: { nn: { ...IMAGE, environment: VARIABLES } } }),
  'hadoop.env': Object.entries(VARIABLES)
    .map(([name, value]) => `${name}=${value}\n`)
    .join(''),
  'pods.yaml': [
    {
      kind: 'Secret',
      metadata: { name: 'site' },
      data: Object.fromEntries(
        Object.entries(VARIABLES).map(([name, value]) => [name, btoa(value)]),
      ),
    },
    {
      kind: 'Deployment',
      metadata: { name: 'nn' },
      spec: {
        template: {
          spec: {
            hostname: 'nn',
            containers: [
              {
                name: 'nn',
                image: IMAGE.image,
                args: IMAGE.command,
                envFrom: [{ secretRef: { name: 'site' } }],
              },
            ],
          },
        },
      },
    },
  ]
    .map((object) => stringify({ apiVersion: 'v1', ...object }))
    .join('---\n'),
  'conf.json': JSON.stringify({
    properties: Object.entries(SITE).map(([key, value]) => ({
      key,
      value,
      resource: 'core-site.xml',
    })),
  }),
  'blueprint.json': JSON.stringify({
    Blueprints: { stack_name: 'HDP', stack_version: '3.1' },
    configurations: [
      { 'core-site': { properties: { ...SITE, 'fs.defaultFS': 'hdfs://%HOSTGROUP::nn%:8020' } } },
    ],
    host_groups: [{ name: 'nn', cardinality: '1', components: [{ name: 'NAMENODE' }] }],
  }),
};

test.each(Object.entries(SOURCES))('a run on a cluster imported from %s', async (path, source) => {
  const run = 'cat $HADOOP_HOME/etc/hadoop/core-site.xml; hdfs getconf -confKey fs.s3a.secret.key';
  const files = {
    ...(typeof source === 'string' ? { [path]: source } : source),
    'cluster.yaml': `source: ./${path}\n`,
    's.yaml': stringify({
      cluster: './cluster.yaml',
      start: 'configured',
      timeline: [{ host: 'nn', run, expect: 'other' }],
    }),
  };
  const here = await runAndSearch(files, `run s.yaml -v ${OF_BUILT_INS}`, 1);
  expect(here.read('out/json.txt')).toContain('https://ann:…@db/a');
});

/** Passwords that are not valid YAML without quotes. */
const BAD_YAML = [
  '*',
  '&',
  '!',
  '!!',
  '!a!',
  '"',
  "'",
  '|',
  '>',
  '@',
  '%',
  '`',
  '[',
  '{',
  '#',
  ']',
  '"a"',
  "'a'",
  '"\\q',
  'a: ',
  '- ',
].map((start) => `${start}${S}`);
const BAD_XML = [
  `a<${S}`,
  `<${S}>`,
  `a<${S} b="" b="">`,
  `a&${S};`,
  `${S}&a`,
  `a</${S}>`,
  `<?${S}`,
];

test('a syntax error gives its position, and quotes no password', async () => {
  const withConf = (conf: string) =>
    `cluster:\n  plugins: [hdfs-ha]\n  hosts: [m1]\n  conf:\n${conf}\ntimeline: []\n`;
  const site = (value: string) =>
    `<configuration><property><name>a.password</name>\n<value>${value}</value></property></configuration>`;
  const scenarios = [
    ...BAD_YAML.map((value) => withConf(`    core-site.xml:\n      a.password: ${value}`)),
    ...[`a.password: a,${S}`, `a.password:${S}`, `a.password: *${S}`].map((entry) =>
      withConf(`    core-site.xml: { ${entry} }`),
    ),
    withConf(`    core-site.xml:\n      password:${S}\n      a: b`),
    ...BAD_XML.map((value) => withConf(`    core-site.xml: ${JSON.stringify(site(value))}`)),
  ];
  // Each file has its own password, or one file could mask that of another.
  const files = Object.fromEntries(
    scenarios.map((text, at) => [`${at}.yaml`, text.replace(S, `${S}${at}x`)]),
  );
  const here = await runAndSearch(
    files,
    'validate . --reporter pretty=out --reporter json=out.json',
    2,
  );
  expect(
    Object.keys(files).filter(
      (name) => !new RegExp(`^${name}:\\d+:\\d+ `, 'm').test(here.read('out')),
    ),
  ).toEqual([]);
});

test.each([
  ['compose.yaml', `services:\n  z:\n    image: zookeeper\n    environment:\n      ODD: |${S}\n`],
  [
    'core-site.xml',
    `<configuration><property><name>odd</name><value>a<${S}</value></property></configuration>`,
  ],
])('a syntax error in %s quotes no value, whatever its name', async (name, text) => {
  await runAndSearch({ [`etc/${name}`]: text }, 'assess etc', 2);
});

test('a page with an invalid scenario can still replay the valid one', async () => {
  const here = await runAndSearch(FILES, 'run passes.yaml bad --reporter html=page.html', 2);
  const { files } = embeddedIn(here.read('page.html'));
  expect(Object.keys(files).filter((name) => /^(bad|broken)/.test(name))).toEqual([]);
  expect((await project(files).run('run', 'passes.yaml')).code).toBe(0);
});

test('`play` masks its report and errors, and keeps the result for assertions', async () => {
  const { folder } = project(FILES);
  const run = await play('fails.yaml', { folder });
  expect(leaksIn(JSON.stringify(run.result))).not.toEqual([]);
  const failed = await Promise.resolve()
    .then(() => run.expectPassed())
    .catch((error) => error);
  const invalid = await play('bad/quoted.yaml', { folder }).catch((error) => error);
  expect([failed.name, invalid.name]).toEqual(['UnexpectedResult', 'WrongScenario']);
  expect(
    leaksIn(JSON.stringify([run.report(), failed, failed.message, invalid, invalid.message])),
  ).toEqual([]);
});

test('`serve` masks the steps of a timeline that passes', async () => {
  const { child, ended } = start(
    ['serve', 'typed.yaml', '--timeline', 'typed.yaml', '--no-control'],
    {},
    project(FILES).folder,
  );
  child.stdout!.on(
    'data',
    (text: string) => text.includes('timeline has ended') && child.kill('SIGINT'),
  );
  const { code, stdout, stderr } = await ended;
  expect([code, leaksIn(stdout + stderr)]).toEqual([0, []]);
  expect(stdout).toContain('PASSWORD=…');
});

test.each([
  ['agrees', 'addauth', 0],
  ['differs', 'other', 1],
])(
  'a saved outcome that %s has no secrets, and one from before masking still counts',
  async (_, word, code) => {
    const here = project(FILES);
    const model = (await loadProject([join(here.folder, 'typed.yaml')])).scenarios[0]!;
    const { result } = await playModel(model, 1, IN_THIS_THREAD);
    const outcome = JSON.parse(JSON.stringify(outcomeOf(result)).replace('"addauth', `"${word}`));
    saveOutcome(model, { versions: {}, slackMs: 0, simulationMs: 1, outcome });
    const masked = here.read('real/typed.json');
    expect(leaksIn(masked)).toEqual([]);
    const unmasked = JSON.parse(masked);
    unmasked.scenarios[0].outcome = outcome;
    const commands = 'compare typed.yaml --saved -v && compare typed.yaml --saved --json';
    for (const saved of [masked, JSON.stringify(unmasked)])
      await runAndSearch({ ...FILES, 'real/typed.json': saved }, commands, code);
  },
);

test('matrix cells that differ only in a password can be merged, replayed and selected', async () => {
  const commands =
    'run matrix.yaml -j 1 --reporter json=1.json && merge-reports 1.json --reporter json=2.json';
  const here = await runAndSearch(FILES, commands, 1);
  const { scenarios } = JSON.parse(here.read('2.json'));
  expect(scenarios).toMatchObject([{ passed: true }, { passed: false }, { passed: false }]);
  const [, name = ''] = /-t "(.*?)"/.exec(scenarios[1].failure.replay) ?? [];
  for (const filter of [name, scenarios[1].name, `${S}Two`]) {
    const { stdout } = await here.run('run', 'matrix.yaml', '-t', filter, '--json');
    expect(JSON.parse(stdout).scenarios).toMatchObject([{ traceHash: scenarios[1].traceHash }]);
  }
});

test('in a page, the right password still logs in and a wrong one does not', async () => {
  const login = `cluster: { hosts: { m1: { roles: QuorumPeerMain } } }
params: { password: {default: ${SHORT}} }
matrix: { secret: [${S}Wrong, "\${{ params.password }}", ${S}Right] }
timeline:
  - { host: m1, run: "zkCli.sh create /a 1 digest:ann:${HASH}:r" }
  - { host: m1, run: zkCli.sh, stdin: "addauth digest ann:\${{ matrix.secret }}\\nget /a\\n" }
`;
  const command = `run s.yaml -j 1 --param password=${S}Right --reporter html=page.html`;
  const here = await runAndSearch({ 's.yaml': login }, command, 1);
  const { files, params } = embeddedIn(here.read('page.html'));
  expect(files['s.yaml']).not.toContain(HASH);
  const replay = await project(files).run(
    'run',
    '-j',
    '1',
    '--param',
    `password=${params?.password}`,
    '--json',
  );
  expect(JSON.parse(replay.stdout).scenarios).toMatchObject([
    { passed: false },
    { passed: true },
    { passed: true },
  ]);
});

test('an exported exercise keeps its own passwords, since answers are graded with them', async () => {
  const here = project(FILES);
  const { stdout } = await here.run('ui', 'easy.yaml', '--export', 'out');
  expect(stdout).toContain('keeps the passwords');
  expect(embeddedIn(here.read('out/index.html')).files['easy.yaml']).toContain(`${S}Login`);
});
