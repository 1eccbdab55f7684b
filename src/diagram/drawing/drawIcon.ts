import * as lucide from 'lucide';
import { memoize } from '#core/lazy.ts';
import { roundCoordinate } from '../layout/geometry.ts';
import type { Point } from '../layout/layout.ts';
import type { Icon } from '../model/cardParts.ts';
import type { Shape } from './drawing.ts';

const ICONS: Readonly<Record<Exclude<Icon, 'none'>, lucide.IconNode>> = {
  server: lucide.Server,
  storage: lucide.HardDrive,
  database: lucide.Database,
  backup: lucide.Archive,
  tape: lucide.CassetteTape,
  mount: lucide.Folder,
  document: lucide.FileText,
  controller: lucide.Cpu,
  container: lucide.Container,
  package: lucide.Package,
  service: lucide.SquarePlay,
  terminal: lucide.SquareTerminal,
  users: lucide.Users,
  user: lucide.User,
  desktop: lucide.Monitor,
  laptop: lucide.Laptop,
  smartphone: lucide.Smartphone,
  printer: lucide.Printer,
  internet: lucide.Earth,
  cloud: lucide.Cloud,
  router: lucide.Router,
  switch: lucide.EthernetPort,
  network: lucide.Network,
  wireless: lucide.Wifi,
  firewall: lucide.BrickWall,
  shield: lucide.Shield,
  lock: lucide.Lock,
  key: lucide.KeyRound,
  web: lucide.Globe,
  mail: lucide.Mail,
  chat: lucide.MessageSquare,
  calendar: lucide.Calendar,
  telephone: lucide.Phone,
  monitoring: lucide.Activity,
  clock: lucide.Clock,
  scale: lucide.Scale,
  power: lucide.Zap,
  building: lucide.Building2,
  factory: lucide.Factory,
  disk: lucide.Database,
  lun: lucide.Cylinder,
  export: lucide.FolderOutput,
  fence: lucide.Power,
  quorum: lucide.Check,
  address: lucide.MapPin,
  tier: lucide.Layers,
  'load-balancer': lucide.Split,
};

/** The side of the square that Lucide draws on. */
const GRID = 24;

/** An icon of `size` points around a center. It is one path, because only paths can be scaled in a drawing. */
export function drawIcon(icon: Icon, [x, y]: Point, size: number, stroke: string): Shape[] {
  if (icon === 'none') return [];
  const corner = `${roundCoordinate(x - size / 2)} ${roundCoordinate(y - size / 2)}`;
  const transform = `translate(${corner}) scale(${roundCoordinate(size / GRID)})`;
  const pen = { fill: 'none', stroke, strokeWidth: 2, strokeLinecap: 'round', strokeLinejoin: 'round' } as const;
  return [{ tag: 'path', ...pathOf(ICONS[icon]), transform, ...pen }];
}

const pathOf = memoize((icon: lucide.IconNode) => ({ d: icon.map(toPath).join('') }));

function toPath([tag, attributes]: lucide.IconNode[number]): string {
  const number = (name: string): number => Number(attributes[name] ?? attributes['r'] ?? 0);
  const [cx, cy, rx, ry] = [number('cx'), number('cy'), number('rx'), number('ry')];
  switch (tag) {
    case 'line':
      return `M${number('x1')} ${number('y1')}L${number('x2')} ${number('y2')}`;
    case 'polyline':
      return `M${attributes['points']}`;
    case 'circle':
    case 'ellipse':
      return `M${cx - rx} ${cy}a${rx} ${ry} 0 1 0 ${2 * rx} 0a${rx} ${ry} 0 1 0 ${-2 * rx} 0`;
    case 'rect': {
      const [across, down] = [number('width') - 2 * rx, number('height') - 2 * rx];
      const arc = (right: number, below: number): string => `a${rx} ${rx} 0 0 1 ${right * rx} ${below * rx}`;
      return `M${number('x') + rx} ${number('y')}h${across}${arc(1, 1)}v${down}${arc(-1, 1)}h${-across}${arc(-1, -1)}v${-down}${arc(1, -1)}`;
    }
    default:
      // A path can start with a relative move, which must not continue the shape before it.
      return String(attributes['d']).replace(/^m/, 'M0 0m');
  }
}
