import { parseXml, XmlElement } from '@rgrove/parse-xml';

export const CRM_MON = 'crm_mon -1 --inactive --output-as=xml';

export function attributesOf(xml: string, name: string): readonly Readonly<Record<string, string>>[] {
  return elementsOf(parseXml(xml).root, name).map(({ attributes }) => attributes);
}

export function elementsOf(parent: XmlElement | null, name: string): readonly XmlElement[] {
  const children = (parent?.children ?? []).filter((child) => child instanceof XmlElement);
  return children.flatMap((child) => (child.name === name ? [child] : elementsOf(child, name)));
}
