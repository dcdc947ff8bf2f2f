/** Scripts for bc, jq, date, find and gzip, in the forms that their manuals and operations scripts use. */

import type { Dice } from '../../combinations/draw/dice.ts';
import type { Grammar } from '../case.ts';

const NODES = [
  { host: 'm1', live: true, used: 120, load: 0.25, tags: ['a', 'b'] },
  { host: 'm2', live: false, used: 7, load: 1.5, tags: [] },
  { host: 'wörker 3', live: true, used: 4096, load: null, tags: ['b'] },
];

const FILES = {
  'nodes.json': `${JSON.stringify({ name: 'main', nodes: NODES, inner: '{"x":1}' })}\n`,
  'logs/a.log': 'INFO started\nWARN slow\n'.repeat(40),
  'logs/b.log': '',
  'logs/old/c.out': 'ERROR lost\n',
};

const grammar: Grammar = (dice) => {
  const draw = dice.pick([bc, jq, date, find, gzip]);
  const commands = Array.from({ length: dice.int(1, 3) }, () => `${draw(dice)}; echo "[$?]"`);
  return { commands, files: FILES };
};

export default grammar;

function bc(dice: Dice): string {
  const scale = dice.pick(['', '', 'scale=0; ', 'scale=2; ', 'scale=5;']);
  if (dice.chance(25)) {
    const call = `${dice.pick(['l', 'l', 'e'])}(${arithmetic(dice, dice.int(0, 1))})`;
    return `echo '${scale}${call}${dice.pick(['', ' / l(2)', ' / l(10)'])}' | bc -l`;
  }

  const program = dice.pick([
    arithmetic(dice, 3),
    arithmetic(dice, 2),
    `${arithmetic(dice, 1)} ${dice.pick(['<', '>', '<=', '>=', '==', '!='])} ${number(dice)}`,
    `${number(dice)} > 5 ${dice.pick(['&&', '||'])} ${number(dice)} < 50`,
    `x = ${arithmetic(dice, 1)}; x ${dice.pick(['+=', '*=', '-='])} 2; x; y`,
    `if (${number(dice)} > ${number(dice)}) ${dice.pick(['1', '1 else 0', 'print 1 else print 0'])}`,
    `${dice.pick(['sqrt', 'length', 'scale'])}(${number(dice)})`,
    dice.pick(['2^300', 'obase=16; 255', 'ibase=16; FF', ' * 100', '1 / 0', '5; quit', '1e3']),
  ]);
  return `echo '${scale}${program}' | bc${dice.pick(['', '', ' -l', ' -q'])}`;
}

function arithmetic(dice: Dice, depth: number): string {
  if (depth === 0) return `${dice.chance(15) ? '-' : ''}${number(dice)}`;
  if (dice.chance(10)) return `(${arithmetic(dice, 0)})^${dice.int(-2, 4)}`;

  const operator = dice.pick(['+', '-', '*', '/', '/', '%']);
  const text = `${arithmetic(dice, depth - 1)} ${operator} ${arithmetic(dice, dice.int(0, depth - 1))}`;
  return dice.chance(40) ? `(${text})` : text;
}

function number(dice: Dice): string {
  const whole = dice.int(0, 120);
  return dice.pick([`${whole}`, `${whole}.${dice.int(0, 999)}`, '.5', '0.050', '1073741824']);
}

/** Only what jq 1.6 and later releases agree on. */
function jq(dice: Dice): string {
  const filter = dice.pick([
    '.',
    '.name',
    '.missing',
    '.nodes | length',
    '.nodes[] | select(.live) | .host',
    '[.nodes[].used] | add / length',
    '.nodes | map({(.host): .load}) | add',
    '.nodes[] | [.host, .used] | @tsv',
    '.nodes[] | " \\(.host)=\\(.load // 0) "',
    '.inner | fromjson | to_entries[]',
    '.nodes | sort_by(-.used) | .[0].host | test("^w.r")',
    '.nodes[1].live',
    '.name[0]',
    '.nodes[',
    '$who, env.HOME',
    '1700000000 | todate | ., fromdate',
    '86400 | strftime("%F %T %a %j")',
  ]);
  const options = dice.pick(['', '-r', '-c', '-e', '-j', '-S', '-rc', '--tab', '-a']);
  const call = `jq ${options} --arg who me '${filter}'`;
  return dice.pick([`${call} nodes.json`, `${call} < nodes.json`, `cat nodes.json | ${call}`]);
}

function date(dice: Dice): string {
  const day = `${dice.int(2019, 2030)}-${dice.pick(['01-31', '02-28', '03-09', '07-04', '12-31', '02-30'])}`;
  const moment = dice.pick([
    day,
    day.replaceAll('-', ''),
    day.replaceAll('-', '/'),
    `${day} ${dice.pick(['08:05', '23:59:59', '7:30 pm', '25:00', '10:00:00,123', '10:00:00.5'])}`,
    `${day}T10:20:30${dice.pick(['', 'Z', '+08:00', '-0500'])}`,
    `${day} 10:20:30 ${dice.pick(['UTC', '+0530'])}`,
    dice.pick(['Fri Jan 31 00:05:39 UTC 2025', '5 March 2024', 'Mar 5, 2024', '03/05/2024']),
    dice.pick(['Tue, 05 Mar 2024 10:00:00 GMT', 'nonsense']),
  ]);
  const shift = dice.pick([
    '',
    '',
    '',
    ' 3 days ago',
    ' +1 month',
    ' -90 min',
    ' next year',
    ' yesterday',
  ]);
  const text = dice.chance(20) ? `@${dice.int(1_600_000_000, 1_900_000_000)}` : moment + shift;

  const zone = dice.pick([
    '',
    '',
    '',
    'UTC',
    'Asia/Shanghai',
    'Asia/Kolkata',
    'UTC-8',
    'Europe/Berlin',
  ]);
  const format = dice.pick([
    '',
    '+%s',
    "'+%F %T %z %Z'",
    '+%Y%m%d_%H%M%S.%3N',
    "'+%-d %_m %e %k %l %P %^b %h %C'",
    "'+%U %W %V %G %u %j %q'",
    "'+%x %X %r %:z %6N'",
    dice.pick(['-I', '-Iseconds', '-R', '--rfc-3339=seconds', '--iso-8601=minutes']),
  ]);
  return `${zone && `TZ=${zone} `}date ${dice.pick(['', '', '-u '])}-d '${text}' ${format}`;
}

function find(dice: Dice): string {
  const age = dice.pick(['3 days ago', '36 hours ago', '90 minutes ago', '10 days ago']);
  const ageing = dice.chance(70) ? `touch -d '${age}' logs/a.log; ` : '';
  const test = () =>
    dice.pick([
      `-mtime ${dice.pick(['+0', '+1', '1', '-2', '+7', '0', '-1'])}`,
      `-mmin ${dice.pick(['+60', '-60', '+100', '-5'])}`,
      `-ctime ${dice.pick(['+1', '-1', '0'])}`,
      `-size ${dice.pick(['+100c', '-1k', '1k', '0', '+1M', '+1'])}`,
      "-name '*.log'",
      "! -name 'a*'",
      "\\( -name '*.out' -o -name 'b*' \\)",
      '-empty',
    ]);
  const action = dice.pick([
    '',
    '-print',
    '-delete',
    '-print -delete',
    '-exec wc -c {} \\;',
    '-exec grep -q WARN {} \\; -print',
    '-exec rm {} +',
    "-o -name '*.out' -print",
  ]);
  const start = dice.pick(['logs', 'logs', 'logs -maxdepth 1', 'logs -name old -prune -o']);
  return `${ageing}find ${start} -type f ${test()} ${dice.chance(30) ? test() : ''} ${action} | sort`;
}

/** Compressed bytes differ between implementations, so none are printed or left behind. */
function gzip(dice: Dice): string {
  const file = dice.pick(['logs/a.log', 'logs/b.log', 'nodes.json', 'absent', 'logs']);
  const expand = dice.pick(['gunzip', 'gzip -d', 'gunzip -f', 'gunzip -k', 'gzip -t', 'zcat']);
  const use = dice.pick([
    `gzip ${dice.pick(['', '-9', '-f', '-k', '-q'])} ${file}; echo $?; ls . logs; ${expand} ${file}.gz`,
    `gzip -c ${file} | ${dice.pick(['zcat', 'gunzip', 'gzip -dc'])} | md5sum`,
    `gzip -k ${file}; gzip ${file}; echo $?; gzip ${file}.gz`,
    `gzip < nodes.json > two.gz; echo more | gzip >> two.gz; ${expand} two.gz`,
    `gzip -c nodes.json | head -c 40 > cut.gz; gzip -t cut.gz`,
    `echo plain > plain.gz; ${expand} ${dice.pick(['plain.gz', 'plain', file])}`,
  ]);
  return `${use}; echo $?; rm -f *.gz logs/*.gz`;
}
