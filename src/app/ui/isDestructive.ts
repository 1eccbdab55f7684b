/** The label of a button starts with its verb. */
const DESTRUCTIVE = /^\s*(?:Delete|Detach|Disable|Discard|Empty|Erase|Format|Leave|Remove|Replace|Reset|Revert)\b/;

/** Whether pressing the control takes something away. The app never moves the focus to such a control by itself. */
export function isDestructive(control: Element): boolean {
  return control.matches('button') && DESTRUCTIVE.test(control.getAttribute('aria-label') ?? control.textContent);
}
