/** `-getfattr` and `-setfattr`: extended attributes. */

import {
  hadoopIllegalArgument,
  illegalArgument,
  inHashOrder,
  javaHash,
} from '../../../../../core/java/index.ts';
import {
  checkXAttrName,
  decodeXAttrValue,
  encodeXAttrValue,
  type XAttr,
  type XAttrCodec,
} from '../../../protocols/xattr.ts';
import { FsCommand } from '../command.ts';
import type { Parsed } from '../command-format.ts';
import { namenodeOf } from '../namenode.ts';
import type { PathData } from '../path-data.ts';

const CODECS: readonly string[] = ['TEXT', 'HEX', 'BASE64'] satisfies XAttrCodec[];

abstract class AttributeCommand extends FsCommand {
  protected override parse(words: readonly string[]): Parsed {
    return popOptions(words, this.flags, this.valued);
  }

  protected takesOnePath(args: readonly string[]): void {
    if (args.length === 0) throw hadoopIllegalArgument('<path> is missing.');
    if (args.length > 1) throw hadoopIllegalArgument('Too many arguments.');
  }
}

export class Getfattr extends AttributeCommand {
  protected override readonly flags = ['R', 'd'];
  protected override readonly valued = ['n', 'e'];
  private codec: XAttrCodec = 'TEXT';
  private wanted: string | undefined;

  protected override prepare({ options, values }: Parsed, args: string[]): void {
    const codec = values.get('e') ?? 'TEXT';
    if (!CODECS.includes(codec.toUpperCase())) {
      throw illegalArgument(`Invalid/unsupported encoding option specified: ${codec}`);
    }
    this.codec = codec.toUpperCase() as XAttrCodec;
    this.recursive = options.has('R');
    this.wanted = options.has('d') ? undefined : values.get('n');
    if (!options.has('d') && this.wanted === undefined) {
      throw hadoopIllegalArgument("Must specify '-n name' or '-d' option.");
    }
    this.takesOnePath(args);
  }

  protected override async processPath(item: PathData): Promise<void> {
    this.sys.print(`# file: ${item.text}`);
    const names = this.wanted === undefined ? [] : [checkXAttrName(this.wanted)];
    const found = await namenodeOf(item, 'getXAttrs').getXAttrs({ src: item.path, names });
    for (const { name, value } of inHashOrder(found, (one) => javaHash(one.name))) {
      const shown = this.wanted ?? name;
      this.sys.print(value === '' ? shown : `${shown}=${encodeXAttrValue(value, this.codec)}`);
    }
  }
}

export class Setfattr extends AttributeCommand {
  protected override readonly valued = ['n', 'v', 'x'];
  private added: XAttr | undefined;
  private removed = '';

  protected override prepare({ values }: Parsed, args: string[]): void {
    const [name, removed] = [values.get('n'), values.get('x')];
    const value = decodeXAttrValue(values.get('v') ?? '');
    if (name !== undefined && removed !== undefined) {
      throw hadoopIllegalArgument("Can not specify both '-n name' and '-x name' option.");
    }
    if (name === undefined && removed === undefined) {
      throw hadoopIllegalArgument("Must specify '-n name' or '-x name' option.");
    }
    this.takesOnePath(args);
    if (name !== undefined) this.added = { name, value };
    this.removed = removed ?? '';
  }

  protected override async processPath(item: PathData): Promise<void> {
    const { path: src } = item;
    if (this.added) {
      const xattr = { ...this.added, name: checkXAttrName(this.added.name) };
      const flags = ['CREATE', 'REPLACE'] as const;
      await namenodeOf(item, 'setXAttr').setXAttr({ src, xattr, flags });
    } else {
      const name = checkXAttrName(this.removed);
      await namenodeOf(item, 'removeXAttr').removeXAttr({ src, name });
    }
  }
}

/** `StringUtils.popOption`: options can be anywhere before `--`. @throws IllegalArgumentException */
function popOptions(
  words: readonly string[],
  flags: readonly string[],
  valued: readonly string[],
): Parsed {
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
