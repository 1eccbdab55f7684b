/**
 * The longest name that a design may hold; longer ones are refused on load. It stands apart from the elements, so that
 * the start page can check a title without their schemas.
 */
export const MAX_NAME_LENGTH = 300;

/** The longest note on an element or a design. */
export const MAX_NOTE_LENGTH = 1_000;
