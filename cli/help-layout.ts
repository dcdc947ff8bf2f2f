/** The layout of `--help`, which has to fit 80 columns however long a flag is. */

import { Help, type HelpConfiguration } from 'commander';

/** A longer flag or argument gets a line of its own. */
const MAX_TERM_WIDTH = 24;

export const HELP_LAYOUT: HelpConfiguration = {
  minWidthToWrap: 20,
  subcommandTerm: (command) => command.name(),
  padWidth: (command, helper) =>
    Math.min(Help.prototype.padWidth.call(helper, command, helper), MAX_TERM_WIDTH),
  formatItem(term, width, description, helper) {
    const item = (text: string) =>
      Help.prototype.formatItem.call(helper, text, width, description, helper);
    return term.length > width && description ? `  ${term}\n${item('')}` : item(term);
  },
};
