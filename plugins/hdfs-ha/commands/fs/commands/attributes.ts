/** `-getfattr` and `-setfattr`: extended attributes. */

import {
  hadoopIllegalArgument,
  illegalArgument,
  inHashOrder,
  javaHash,
} from '../../../../../core/stdlib/java/index.ts';
import { WebHdfsFileSystem } from '../../../client/web/web-hdfs-file-system.ts';
import {
  checkXAttrName,
  decodeXAttrValue,
  encodeXAttrValue,
  type XAttrCodec,
} from '../../../protocols/xattr.ts';
import type { FsCommand, FsInvocation } from '../command.ts';
import type { ParsedFsArguments } from '../command-format.ts';
import { namenodeOf } from '../namenode.ts';
import type { PathData } from '../path-data.ts';

const CODECS: readonly string[] = ['TEXT', 'HEX', 'BASE64'] satisfies XAttrCodec[];

export const getfattr: FsCommand = {
  parse: (words) => popOptions(words, ['R', 'd'], ['n', 'e']),
  run(call) {
    const given = call.line.values.get('e') ?? 'TEXT';
    const codec = given.toUpperCase() as XAttrCodec;
    if (!CODECS.includes(codec)) {
      throw illegalArgument(`Invalid/unsupported encoding option specified: ${given}`);
    }

    const wanted = call.has('d') ? undefined : call.line.values.get('n');
    if (!call.has('d') && wanted === undefined) {
      throw hadoopIllegalArgument("Must specify '-n name' or '-d' option.");
    }

    return call.walk(onePath(call), async (item) => {
      call.sys.print(`# file: ${item.text}`);
      const names = wanted === undefined ? [] : [nameToSend(item, wanted)];
      const found = await namenodeOf(item, 'getXAttrs').getXAttrs({ src: item.path, names });
      for (const { name, value } of inHashOrder(found, (xattr) => javaHash(xattr.name))) {
        call.sys.print(`${wanted ?? name}${value && `=${encodeXAttrValue(value, codec)}`}`);
      }
    });
  },
};

export const setfattr: FsCommand = {
  parse: (words) => popOptions(words, [], ['n', 'v', 'x']),
  run(call) {
    const { values } = call.line;
    const value = decodeXAttrValue(values.get('v') ?? '');

    if (values.has('n') === values.has('x')) {
      const rule = values.has('n')
        ? "Can not specify both '-n name' and"
        : "Must specify '-n name' or";
      throw hadoopIllegalArgument(`${rule} '-x name' option.`);
    }

    return call.walk(onePath(call), (item) => {
      const [src, name] = [item.path, nameToSend(item, values.get('n') ?? values.get('x')!)];
      if (values.has('x')) return namenodeOf(item, 'removeXAttr').removeXAttr({ src, name });
      const xattr = { name, value };
      return namenodeOf(item, 'setXAttr').setXAttr({ src, xattr, flags: ['CREATE', 'REPLACE'] });
    });
  },
};

/** Over WebHDFS the server checks the name, so a bad one is an I/O error and no usage error. */
function nameToSend({ fs }: PathData, name: string): string {
  return fs instanceof WebHdfsFileSystem ? name : checkXAttrName(name);
}

function onePath({ args }: FsInvocation): readonly string[] {
  if (args.length === 1) return args;
  throw hadoopIllegalArgument(args.length === 0 ? '<path> is missing.' : 'Too many arguments.');
}

/** Extracts options, which can appear anywhere before `--`. @throws IllegalArgumentException */
function popOptions(
  words: readonly string[],
  flags: readonly string[],
  valued: readonly string[],
): ParsedFsArguments {
  const options = new Set<string>();
  const values = new Map<string, string>();
  const args: string[] = [];
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!;
    const name = word.slice(1);

    if (word === '--') {
      args.push(...words.slice(at + 1));
      break;
    }

    if (word.startsWith('-') && flags.includes(name)) options.add(name);
    else if (word.startsWith('-') && valued.includes(name)) {
      const value = words[++at];
      if (value === undefined) throw illegalArgument(`option ${word} requires 1 argument`);
      values.set(name, value);
    } else args.push(word);
  }

  return { options, values, args };
}
