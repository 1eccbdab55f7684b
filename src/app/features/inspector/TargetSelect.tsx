import { useState, type ComponentProps } from 'react';
import type { DesignIndex } from '../../../core/model/designIndex.ts';
import type { ElementBase } from '../../../core/model/element.ts';
import { targetsOf } from '../../state/referenceTargets.ts';
import { TargetOptions } from './TargetOptions.tsx';

/** A longer list is rendered only while the select has the focus. */
const FULL_UP_TO = 50;

interface Props extends ComponentProps<'select'> {
  readonly index: DesignIndex;
  readonly elements: readonly ElementBase[];
}

/** A select of elements. `children` are options that come before them. */
export function TargetSelect({ index, elements, children, ...select }: Props) {
  const [isActive, setActive] = useState(false);
  const shown = isActive || elements.length <= FULL_UP_TO ? elements : elements.filter(({ id }) => id === select.value);
  return (
    <select
      {...select}
      onPointerDown={() => setActive(true)}
      onFocus={() => setActive(true)}
      onBlur={() => setActive(false)}
    >
      {children}
      <TargetOptions targets={targetsOf(index, shown)} />
    </select>
  );
}
