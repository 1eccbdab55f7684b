import type { SketchNode } from '#import/sketch/sketch.ts';
import { BOX_ICONS, type BoxIcon } from '../../model/elements/index.ts';

/** Each pattern must match the end of a short name, so that "User database" is a database and "Firewall rules" is nothing. */
const NAMED: readonly (readonly [RegExp, BoxIcon])[] = [
  [/^(end )?users?$|^[a-z]+ users$/, 'users'],
  [/^(the |public )?internet$/, 'internet'],
  [/\bfirewalls?$/, 'firewall'],
  [/\brouters?$/, 'router'],
  [/\bcloud$/, 'cloud'],
  [/\bbackups?$/, 'backup'],
  [/\b(databases?|db|mysql|mariadb|postgres(ql)?)$/, 'database'],
  [/\b(storage|nas)$/, 'storage'],
];

const MAX_PATH = 255;

/** The icon that a node's class, image, name or shape clearly calls for. */
export function iconOf({ classes, shape, image }: SketchNode, name: string): BoxIcon {
  const stated = (Object.keys(BOX_ICONS) as BoxIcon[]).find((icon) => classes.includes(`icon-${icon}`));
  if (stated) return stated;
  const named = [...imageWords(image), name].map(iconNamed).find(Boolean);
  if (named) return named;
  if (shape !== 'cylinder') return 'none';
  return /sql|db\b|database|ldap|redis|mongo/i.test(name) ? 'database' : 'storage';
}

/** Icon sets name a file after the product, and its folder after the category: database/postgresql.png. Other folders say nothing about it. */
function imageWords(path: string): string[] {
  const [file = '', folder = ''] = path
    .slice(-MAX_PATH)
    .split(/[\\/]+/)
    .reverse();
  const category = /^(?:databases?|storage)$/i.test(folder) ? [folder] : [];
  return [file.replace(/\.\w+$/, '').replace(/[-_]+/g, ' '), ...category];
}

function iconNamed(name: string): BoxIcon | undefined {
  const words = name
    .toLowerCase()
    .replace(/ ?#?\d+$/, '')
    .replace(/ (servers?|cluster)$/, '');
  return /^[a-z0-9]+( [a-z0-9]+){0,2}$/.test(words) ? NAMED.find(([pattern]) => pattern.test(words))?.[1] : undefined;
}
