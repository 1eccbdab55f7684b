import { ArrowDown, ArrowUp, Plus, Trash2 } from 'lucide-react';
import { useId } from 'react';
import { flushSync } from 'react-dom';
import {
  DOCUMENT_SECTIONS,
  MAX_OWN_SECTIONS,
  MAX_OWN_TEXT_LENGTH,
  SECTION_IDS,
  sectionsOf,
  type DocumentSection,
  type DocumentSettings,
  type OwnSection,
  type SectionPlace,
} from '#core/model/documentSettings.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { OPTIONS_TITLE } from '#document/optionBlocks.ts';
import { ownSectionsIn, sectionOrder, titleOfOwn } from '#document/ownSections.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { TextArea } from '../inspector/TextArea.tsx';
import { TextBox } from '../inspector/TextBox.tsx';
import { CheckRow } from './CheckRow.tsx';
import { storeSettings } from './storeSettings.ts';

type Order = readonly (SectionPlace | OwnSection)[];

/** The sections of the document in their order: Quorate's to choose, and the author's to write and move. */
export function SectionFields({
  settings = {},
  hasOptions,
}: {
  readonly settings: DocumentSettings | undefined;
  readonly hasOptions: boolean;
}) {
  const id = useId();
  const chosen = sectionsOf(settings);
  const order = sectionOrder(settings.ownSections);
  const own = order.filter((one) => typeof one !== 'string');
  const choose = (section: DocumentSection, isOn: boolean): void =>
    storeSettings(`${isOn ? 'Show' : 'Hide'} “${DOCUMENT_SECTIONS[section]}” in the document`, {
      sections: SECTION_IDS.filter((one) => (one === section ? isOn : chosen.includes(one))),
    });
  const store = (label: string, next: Order, coalesceKey?: string): void =>
    storeSettings(label, { ownSections: ownSectionsIn(next) }, coalesceKey);
  /** Stores an order, and puts the focus on a control of one of its sections. */
  const arrange = (label: string, next: Order, section: OwnSection | undefined, control: string): void => {
    flushSync(() => store(label, next));
    const at = section ? next.filter((one) => typeof one !== 'string').indexOf(section) : '';
    document.getElementById(`${id}-${control}${at}`)?.focus();
  };
  const add = (): void => {
    const section = { title: '', text: '' };
    arrange('Add a section to the document', order.toSpliced(order.indexOf('design'), 0, section), section, 'title');
  };
  const move = (section: OwnSection, control: 'up' | 'down'): void => {
    const step = control === 'up' ? -1 : 1;
    const next = order.indexOf(section) + step;
    const to = order[next] === 'options' && !hasOptions ? next + step : next;
    if (to < 0 || to >= order.length) return;
    const others = order.filter((one) => one !== section);
    arrange(`Move “${titleOfOwn(section)}” ${control}`, others.toSpliced(to, 0, section), section, control);
  };
  const accept =
    (section: OwnSection, field: 'title' | 'text', most: number) =>
    (text: string): Result<string, string> => {
      if (text.length > most) return fail(`Enter at most ${most} characters.`);
      const at = order.indexOf(section);
      store(`Edit the ${field} of a section`, order.with(at, { ...section, [field]: text }), `section ${at} ${field}`);
      return succeed(text);
    };
  return (
    <fieldset className="min-w-0">
      <legend className="mb-1 text-sm text-muted">Sections</legend>
      {order.map((one) => {
        if (one === 'options')
          return (
            hasOptions && (
              <CheckRow key={one} isOn isFixed onChange={() => undefined}>
                {OPTIONS_TITLE}
              </CheckRow>
            )
          );
        if (typeof one === 'string')
          return (
            <CheckRow
              key={one}
              isOn={chosen.includes(one)}
              isFixed={isSameValue(chosen, [one])}
              onChange={(isOn) => choose(one, isOn)}
            >
              {DOCUMENT_SECTIONS[one]}
            </CheckRow>
          );
        const at = own.indexOf(one);
        const rest = order.filter((other) => other !== one);
        return (
          <div
            key={at}
            role="group"
            aria-label={titleOfOwn(one)}
            className="my-1 flex flex-col gap-1 rounded-md border border-line p-1.5"
          >
            <div className="flex items-start">
              <div className="min-w-0 flex-1">
                <label htmlFor={`${id}-title${at}`} className="sr-only">
                  Heading
                </label>
                <TextBox
                  id={`${id}-title${at}`}
                  placeholder="Heading, such as Purpose"
                  stored={one.title}
                  accept={accept(one, 'title', MAX_NAME_LENGTH)}
                />
              </div>
              <IconButton id={`${id}-up${at}`} icon={ArrowUp} label="Move up" onClick={() => move(one, 'up')} />
              <IconButton id={`${id}-down${at}`} icon={ArrowDown} label="Move down" onClick={() => move(one, 'down')} />
              <IconButton
                icon={Trash2}
                label="Remove section"
                onClick={() => arrange(`Remove “${titleOfOwn(one)}” from the document`, rest, undefined, 'add')}
              />
            </div>
            <label htmlFor={`${id}-text${at}`} className="sr-only">
              Text
            </label>
            <TextArea
              id={`${id}-text${at}`}
              isLong
              stored={one.text}
              describedBy={`${id}-help${at}`}
              accept={accept(one, 'text', MAX_OWN_TEXT_LENGTH)}
            />
            <p id={`${id}-help${at}`} className="text-xs text-faint">
              **bold**, - list, 1. list, [link](https://…)
            </p>
          </div>
        );
      })}
      <Button id={`${id}-add`} size="small" disabled={own.length >= MAX_OWN_SECTIONS} onClick={add}>
        <Plus aria-hidden="true" size={14} /> Add a section
      </Button>
    </fieldset>
  );
}
