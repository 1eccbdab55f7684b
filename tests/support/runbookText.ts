/** Generated shell code with its continued lines joined. */
export function unwrapped(code: string): string {
  return code.replaceAll(/ \\\n +/g, ' ');
}

/** The steps of a numbered script. A title keeps its quotes. */
export function stepsIn(script: string) {
  return script.split(/\n\n(?=\S)/).flatMap((code) => {
    const [, title, hosts] = /^if step ((?:'[^']*'|\\'|[^\s'])+) ([^;&]*)/.exec(unwrapped(code)) ?? [];
    return title === undefined ? [] : { title, hosts: hosts.trim().split(' '), code };
  });
}
