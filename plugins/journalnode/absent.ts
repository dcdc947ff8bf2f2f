/** Routes of a real JournalNode that are refused as not modelled. docs/evidence/fidelity/hdfs.md lists them. */

import { COMMON_ABSENT_ROUTES } from '../hadoop-common/api.ts';

export const ABSENT_ROUTES = { JournalNode: { refused: `${COMMON_ABSENT_ROUTES}, GET /stacks` } };
