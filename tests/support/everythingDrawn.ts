import { WITH_STANDBY } from '../sites/designs.ts';
import { designOf } from './designOf.ts';
import { startEditor } from './editor.ts';

function sketch() {
  const editor = startEditor();
  for (const item of ['box-users', 'box-backup', 'frame', 'site', 'rack', 'service-web', 'server', 'power-feed'])
    editor.drop(item);
  editor.drop('tier', 'Web');
  editor.drop('server', 'Web tier');
  editor.link('Web', 'Web #2');
  editor.link('Users', 'Web tier');
  editor.link('alice', 'Backup');
  return editor.design;
}

/** Designs that together have every type of element and of line, with all layers shown. */
export const EVERYTHING_DRAWN = [
  sketch(),
  ...['drbd-dual-primary', 'drbd-two-sites', 'san', 'nas', 'glusterfs', 'ha-nfs'].map((id) => designOf(id)),
  WITH_STANDBY(),
].map((design) => ({ ...design, view: { ...design.view, hiddenLayers: [], shownLayers: undefined } }));
