import { recordDeployedCommand, deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import { quoteShell } from '#formats/shell.ts';

/** A bundle script that prepares a device. */
export interface PrepareCall {
  /** The path in the bundle. It can contain `$HOST`. */
  readonly prepare: string;
  /** The device, if the script handles several. */
  readonly device?: string;
  /** The name that the CONFIRM environment variable must contain before the script overwrites the device. */
  readonly name: string;
  /** The state key of the device, which survives renaming: "LUN 3600...". */
  readonly thing: string;
}

/**
 * Shell that calls the script with permission to wipe the device. If the device is recorded as deployed, it must be empty instead: after a name or
 * type change, the script would not recognize that it is in use, possibly on another host.
 */
export function prepareLine({ prepare, device, name, thing }: PrepareCall): string {
  return `confirmed=${quoteShell(name)}
if ${deployedTestCommand(thing)}; then
  say '  this device was deployed before, so it is formatted only if it is empty'
  confirmed=
fi
CONFIRM=$confirmed bash "$BUNDLE/${prepare}"${device === undefined ? '' : ` ${quoteShell(device)}`}
${recordDeployedCommand(thing)}`;
}
