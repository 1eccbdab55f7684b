import type { Locator } from '@playwright/test';
import { testIds } from '../../src/app/ui/testIds.ts';
import { dragTo, handleOf, restOf, titleOf, type Point } from './gestures.ts';
import type { Workbench } from './workbench.ts';

/** Draws with the mouse. Boxes are named by the start of their description. */
export function sketcher(workbench: Workbench) {
  const { page } = workbench;
  const box = (name: string): Locator => workbench.box(new RegExp(`^${name}`)).first();
  const pointOn = async (name: string | Locator | undefined): Promise<Point> => {
    if (name !== undefined) return titleOf(typeof name === 'string' ? box(name) : name);
    const area = (await workbench.part(testIds.drawingArea).boundingBox())!;
    return { x: area.x + area.width - 14, y: area.y + area.height / 2 };
  };
  return {
    box,
    pointOn,
    drop: async (item: string, target?: string | Locator): Promise<void> => {
      await workbench.palette(item).scrollIntoViewIfNeeded();
      await dragTo(page, await restOf(workbench.palette(item)), await pointOn(target));
      await workbench.diagramDrawn();
    },
    move: async (name: string, target: string): Promise<void> => {
      await dragTo(page, await pointOn(name), await pointOn(target));
      await workbench.diagramDrawn();
    },
    link: async (from: string | Locator, to: string | Locator): Promise<void> => {
      const end = await pointOn(to);
      await dragTo(page, await handleOf(typeof from === 'string' ? box(from) : from), end);
      await workbench.diagramDrawn();
    },
  };
}
