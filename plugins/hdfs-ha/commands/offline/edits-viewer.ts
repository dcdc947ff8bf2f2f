/** `OfflineEditsViewer` (`hdfs oev`): shows the operations of an edit log file. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  decodeHeader,
  decodeRecords,
  type EditRecord,
  HEADER_LENGTH,
  LAYOUT_VERSION,
} from '../../../journalnode/api.ts';
import { decodeOp } from '../../namenode/ops/edit-op.ts';
import { editElement } from './edit-elements.ts';
import opcodes from './opcodes.json' with { type: 'json' };
import { viewerCommand } from './viewer.ts';
import { indented } from './xml-record.ts';

const PROCESSORS: Readonly<Record<string, (records: readonly EditRecord[]) => string>> = {
  xml(records) {
    const shown = records.map((record) => {
      const op = decodeOp(record);
      return op ? indented(editElement(op, record.txid), '  ') : '';
    });
    return `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<EDITS>
  <EDITS_VERSION>${LAYOUT_VERSION}</EDITS_VERSION>
${shown.join('')}</EDITS>
`;
  },
  stats(records) {
    const line = (name: string, count: number) => `    ${name.padEnd(36)}: ${count}\n`;
    const lines = opcodes.map(([name, code]) => {
      const count = records.filter(({ opcode }) => opcode === code).length;
      const short = String(name).padEnd(30);
      return line(`${short} (${String(code).padStart(3)})`, count);
    });
    return `${line('VERSION', LAYOUT_VERSION)}${lines.join('')}`;
  },
};

export const editsViewer = viewerCommand({
  summary: 'Shows the operations in an edit log file: hdfs oev',
  usage: 'hdfs oev [-p xml|stats] -i FILE -o FILE',
  needsOutput: true,
  usualProcessor: 'xml',
  exiting: 'Encountered exception. Exiting: ',
  synopsis: 'bin/hdfs oev [OPTIONS] -i INPUT_FILE -o OUTPUT_FILE',
  options: {
    '-p,--processor <arg>': 'xml (the default) or stats',
    '-f,--fix-txids': 'without effect',
    '-r,--recover': 'without effect',
    '-v,--verbose': 'without effect',
  },
  missing: (file) => file,
  view(disk, { input, processor }) {
    const bytes = disk.read(input);
    if (decodeHeader(bytes) === undefined) {
      const version =
        bytes.length < 4 ? 0 : new DataView(bytes.buffer, bytes.byteOffset).getInt32(0);
      const text = `Unexpected version of the file system log file: ${version}. Current version = ${LAYOUT_VERSION}.`;
      throw ioError(text);
    }
    return PROCESSORS[processor.toLowerCase()]?.(decodeRecords(bytes, HEADER_LENGTH).records);
  },
});
