// Declared here because @types/papaparse would bring the types of Node.js into the engine.
declare module 'papaparse' {
  const papa: { parse(text: string, options: { delimiter: string; newline: string }): { data: string[][] } };
  export default papa;
}
