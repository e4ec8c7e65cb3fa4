// Commands for a reader who has the page, and none of the files of its author.

const WORD = String.raw`(?:'[^']*'|\\.|[^\s'\\])+`;

// The reader's cmapsim is not where the author's was.
export function forReader(command) {
  return command.replace(new RegExp(`^(?='?/)${WORD}`), 'cmapsim');
}

// Puts the plan's text in the place of its file: that of `run --plan`, or the last word of `replay`.
export function withPlan(command, plan) {
  if (!plan) return forReader(command);
  const option = new RegExp(` run --plan=${WORD}`);
  // A program keeps its standard input.
  const begin = option.test(command) ? `${command.replace(option, ' run --plan=/dev/fd/3')} 3`
    : command.replace(new RegExp(` ${WORD}$`), ' - ');
  const lines = plan.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return `${forReader(begin)}<<'END'\n${lines.join('\n')}\nEND`;
}
