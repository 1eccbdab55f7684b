import type { Design } from '../../core/model/design.ts';

/** The design as it goes into a file: with the address of the schema beside this page, unless it names another. */
export function withSchemaLink(design: Design): Design {
  return { $schema: schemaAddress(), ...design };
}

/** The design as it comes out of a file: that address is no part of it, and stays out of links, pictures and bundles. */
export function withoutSchemaLink(design: Design): Design {
  const { $schema, ...bare } = design;
  return $schema === schemaAddress() ? bare : design;
}

function schemaAddress(): string {
  return new URL('design.schema.json', location.origin + location.pathname).href;
}
