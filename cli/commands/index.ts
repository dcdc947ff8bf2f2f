/** The subcommands that share flags, under their headings in `--help`. */

import { addAssess } from './assess/command.ts';
import type { AddCommand } from './command.ts';
import { addCompare } from './compare/command.ts';
import { addConf } from './conf/command.ts';
import { addExplain } from './explain/command.ts';
import { addExplore } from './explore/command.ts';
import { addGrade } from './grade/command.ts';
import { addInit } from './init.ts';
import { addList } from './list/command.ts';
import { addMergeReports } from './merge-reports/command.ts';
import { addPlugins } from './plugins/command.ts';
import { addPractise } from './practise/command.ts';
import { addRehearse } from './rehearse/command.ts';
import { addRun } from './run/command.ts';
import { addSchema } from './schema/command.ts';
import { addServe } from './serve/command.ts';
import { addShell } from './shell/command.ts';
import { addTroubles } from './troubles/command.ts';
import { addUi } from './ui/command.ts';
import { addValidate } from './validate/command.ts';

export const COMMAND_GROUPS: Readonly<Record<string, readonly AddCommand[]>> = {
  'Everyday commands:': [addInit, addRun, addExplore, addAssess],
  'Work on a scenario:': [addValidate, addShell, addUi, addServe],
  'Confirm and plan:': [addCompare, addRehearse],
  'Learn and teach:': [addTroubles, addPractise, addGrade],
  'Look things up:': [addList, addExplain, addPlugins],
  'Tools:': [addConf, addSchema, addMergeReports],
};
