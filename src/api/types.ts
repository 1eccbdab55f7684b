// The public types. This file imports nothing, so that the package's declarations do not expose the engine.

/** A design, in the format of a design file. `design.schema.json` describes every field. */
export interface Design {
  readonly format: 'cluster-design';
  readonly title: string;
  readonly targetOs: string;
  readonly profile: 'production' | 'lab';
  /** Servers, disks, resources, services and so on, by id. */
  readonly elements: Readonly<Record<string, DesignElement>>;
}

/** An element of a design. Its other fields depend on its type. */
export interface DesignElement {
  readonly id: string;
  readonly type: string;
  readonly name: string;
  readonly [field: string]: unknown;
}

/** One cause of a `QuorateError`. */
export interface Problem {
  /** Where the problem is: a line and column, a JSON pointer, an option name or a rule id. Empty if it concerns the whole input. */
  readonly place: string;
  readonly message: string;
}

/** A finding, with the same fields as in `quorate check --format json`. */
export interface Finding {
  readonly ruleId: string;
  readonly severity: 'error' | 'warning' | 'info';
  readonly elementId: string;
  readonly elementName: string;
  readonly message: string;
  readonly remedy: string;
  /** The documents that the rule is based on. */
  readonly source: string;
  /** The line of an imported configuration file that the finding is about. */
  readonly origin?: { readonly file: string; readonly line: number; readonly text: string };
  /** The reason given in the waiver, if the finding is waived. */
  readonly waived?: string;
}

export interface CheckOptions {
  /** Also return waived findings. Default: false. */
  readonly includeWaived?: boolean | undefined;
}

export interface SimulateOptions {
  /** The standbys, or their sites, that an operator starts after the failures. */
  readonly takeOver?: readonly string[] | undefined;
  /** Names or ids of the elements that fail, in this order. Default: none. */
  readonly fail?: readonly string[] | undefined;
  /**
   * A network partition, which comes before the failures. One server or location is cut off from everything while it keeps
   * running. Two are cut off only from each other. Default: none.
   */
  readonly isolate?: readonly string[] | undefined;
}

/** The state of a design after the failures. */
export interface Simulation {
  /** The servers on which each mount and service is active. */
  readonly placements: { readonly elementId: string; readonly name: string; readonly serverIds: string[] }[];
  /** The findings that bear on the result. */
  readonly defects: Defect[];
  /** The imported statements that the result depends on, but that are not simulated. */
  readonly caveats: Caveat[];
  /** Ids of the elements whose placement, failure or fencing depends on a placeholder for a value that an import left unknown. */
  readonly assumed: string[];
  /** Ids of the elements that are down, including those that depend on a failed one. */
  readonly failed: readonly string[];
  /** Ids of the servers that the cluster fenced. */
  readonly fenced: readonly string[];
  /** What happened, in order. */
  readonly events: readonly SimulationEvent[];
  /** The status and the events as text, as `quorate simulate` prints them. */
  readonly report: string;
}

/** An error, or another finding whose rule declares an effect. */
export interface Defect {
  readonly ruleId: string;
  readonly elementId: string;
  readonly message: string;
  /** What is simulated. Without it, the result does not account for the finding. */
  readonly effect?: {
    readonly type:
      | 'prevents-start'
      | 'prevents-failover'
      | 'loses-clients'
      | 'prevents-fencing'
      | 'fakes-fencing'
      | 'corrupts-data'
      | 'risks-data'
      | 'risks-split-brain'
      | 'strands-data'
      | 'starts-down'
      | 'starts-unfenced'
      | 'starts-disconnected'
      | 'starts-inconsistent'
      | 'starts-outdated'
      | 'starts-split'
      | 'starts-blocked';
    readonly elementIds: readonly string[];
  };
  /** The reason of its waiver. */
  readonly waived?: string;
}

/** An imported statement that a result depends on, but that is not simulated. */
export interface Caveat {
  readonly message: string;
  readonly elementIds: string[];
  readonly origin?: { readonly file: string; readonly line: number };
}

export interface SimulationEvent {
  readonly elementIds: readonly string[];
  readonly message: string;
  /** Empty where the message already gives the reason. */
  readonly reason: string;
  /** Present if the event depends on a placeholder for a value that an import left unknown. */
  readonly isAssumed?: true;
}

/** `fail` and `isolate` replace the scenario of the view. */
export interface RenderOptions extends SimulateOptions {
  /** Default: `svg`. */
  readonly format?: 'dot' | 'svg' | 'png' | 'drawio' | undefined;
  /** `docs` is the Graphviz style. Default: the style of the view, as in the app. */
  readonly style?: 'docs' | 'workbench' | undefined;
  /** Replaces the look of the design. */
  readonly look?: Look | undefined;
  /** Default: `light`. */
  readonly theme?: 'light' | 'dark' | undefined;
  /**
   * The name of a view of the design, or a preset of layers: `everything`, `overview`, `storage`, `replication`, `services`, `network` or `power`.
   * Default: the first view.
   */
  readonly view?: string | undefined;
  /** Names or ids of the only elements to draw. They replace the selection of the view. */
  readonly only?: readonly string[] | undefined;
  /** Write DOT with the positions and routes of the SVG, instead of leaving them to Graphviz. The DOT of `workbench` is always placed. */
  readonly placed?: boolean | undefined;
  /** The page width in millimeters, which replaces that of the view. */
  readonly width?: number | undefined;
  /** SVG and PNG. Default: `theme`. */
  readonly background?: 'theme' | 'transparent' | undefined;
  /** SVG and PNG: put the title above the diagram. */
  readonly title?: boolean | undefined;
  /** SVG and PNG: put a legend below the diagram. */
  readonly legend?: boolean | undefined;
  /** SVG and PNG: mark elements that have findings (`workbench` style). Default: true. */
  readonly badges?: boolean | undefined;
  /** SVG and PNG: embed the whole design, including fence addresses, notes and all that is hidden, so that the image can be opened again. Not with `only`. Default: false. */
  readonly embed?: boolean | undefined;
  /** PNG: image pixels per diagram pixel, from 0.1 to 8. Default: 2. */
  readonly scale?: number | undefined;
  /** PNG: contents of font files for scripts other than Latin, Greek, Cyrillic and Hebrew. */
  readonly fonts?: readonly Uint8Array[] | undefined;
  /** Receives a message when the output is usable but incomplete, such as a PNG that lacks a font. */
  readonly onWarning?: ((message: string) => void) | undefined;
}

/** `style` replaces the style of every view. */
export interface RenderViewsOptions extends Omit<RenderOptions, 'view' | 'only' | 'fail' | 'isolate'> {
  /** Adds `figures.md` with the SVG files that it includes, `figures.rst` with the DOT files, or `figures-svg.rst` with the SVG files. */
  readonly pages?: readonly ('md' | 'rst' | 'rst-svg')[] | undefined;
}

/** The figure of a view, or a page that includes the figures. */
export interface FigureFile {
  /** A file name without a folder. */
  readonly path: string;
  readonly content: string | Uint8Array;
}

/** A file that does not match the design. */
export interface OutdatedFile {
  readonly path: string;
  readonly problem: 'missing' | 'stale';
}

/** A file of a configuration bundle. */
export interface BundleFile {
  /** Relative to the bundle's folder, with `/` as the separator. */
  readonly path: string;
  readonly content: string | Uint8Array;
  readonly executable: boolean;
}

export interface AnalyzeOptions {
  /** The largest number of simultaneous failures to consider in a cut set. Default: 2. */
  readonly order?: 1 | 2 | 3;
}

/** The report of `quorate analyze --format json`. The manual describes its other fields. */
export interface Resilience {
  readonly title: string;
  readonly order: number;
  /** Why the results may be wrong or incomplete. */
  readonly warnings: string[];
  /** The findings that bear on the figures. */
  readonly defects: Defect[];
  /** The imported statements that the results depend on, but that are not simulated. */
  readonly caveats: Caveat[];
  readonly services: Readonly<Record<string, unknown>>[];
  readonly [field: string]: unknown;
}

/** The availability and recovery goal that every service and storage must meet. */
export interface Goal {
  /** The most minutes of downtime allowed per year. */
  readonly maxDowntimeMinutes?: number;
  /** The longest recovery time allowed after any single failure. */
  readonly maxRtoSeconds?: number;
  readonly maxRpoSeconds?: number;
  readonly survives?: readonly ('server' | 'switch' | 'site')[];
}

/** The report of `quorate improve --format json`, and the changed design. The manual describes its other fields. */
export interface Improvement {
  readonly isMet: boolean;
  readonly steps: { readonly label: string; readonly hardware: string[] }[];
  /** If the goal is not met: the requirements that are missed, and why. */
  readonly limits: string[];
  readonly design: Design;
}

/** A configuration file. A folder below `hosts/` in its path names its host. */
export interface ConfigFile {
  readonly path: string;
  readonly content: string | Uint8Array;
}

/** An imported design, and the report on it. */
export interface Import {
  readonly design: Design;
  readonly mistakes: Problem[];
  /** What was left out, simplified or assumed. */
  readonly remarks: Problem[];
  /** The secrets that were removed. */
  readonly secrets: Problem[];
  /** The paths of the files that were not read. */
  readonly skipped: string[];
  /** Every line of the other files that is not blank. */
  readonly lines: ImportedLine[];
}

/** A line of an imported file, without its secrets, and what became of it. */
export interface ImportedLine {
  readonly file: string;
  readonly line: number;
  readonly text: string;
  readonly mark: 'used' | 'prose' | 'left-out';
  /** Why it was left out, or what the import assumed or simplified in a line that it used. */
  readonly reason?: string;
}

/** A design imported from DOT graphs, and what was left out, simplified or assumed. */
export type DotImport = Pick<Import, 'design' | 'remarks'>;

/** The result of `diff`, as in `quorate diff --format json`. */
export interface Diff {
  readonly differences: Difference[];
  /** The statements of the files that were not compared as written. */
  readonly caveats: Problem[];
}

/** The result of `summarizeDiff`: the sentences of `quorate diff --format summary`. Their wording can change. */
export interface DiffSummary {
  readonly changes: string[];
  /** Empty if an input consists of configuration files. */
  readonly downtime: string[];
}

/** A built-in look, or the content of a look file. */
export type Look =
  | 'modern'
  | 'kolab'
  | {
      readonly format?: 'quorate-look';
      readonly base: 'modern' | 'kolab';
      readonly font?: string;
      readonly fontSize?: number;
      readonly textColor?: string;
      /** By role, as #rrggbb. */
      readonly colors?: Readonly<Partial<Record<string, { readonly line?: string; readonly fill?: string }>>>;
      readonly shapes?: Readonly<Partial<Record<string, string>>>;
      /** By the usual label that they replace. */
      readonly words?: Readonly<Partial<Record<string, string>>>;
    };

/** A look that was read from a file, with what it changes and what a DOT graph has besides, in words. */
export interface LookImport {
  readonly look: Look;
  readonly taken: readonly string[];
  readonly notTaken: readonly string[];
}

/** The options of `writeDocument`. Customer, author, revision, paper and sections replace the settings in the design. */
export interface DocumentOptions extends Pick<RenderOptions, 'look' | 'fonts' | 'onWarning'> {
  /** Default: `docx`. */
  readonly format?: 'docx' | 'html' | 'md' | 'rst' | undefined;
  /** The name of the main file, without its extension. Default: `design`. */
  readonly name?: string | undefined;
  readonly customer?: string | undefined;
  readonly author?: string | undefined;
  readonly revision?: string | undefined;
  /** As YYYY-MM-DD. Default: today. */
  readonly date?: string | undefined;
  readonly paper?: 'a4' | 'letter' | undefined;
  readonly sections?:
    | readonly ('summary' | 'design' | 'failures' | 'requirements' | 'risks' | 'appendix')[]
    | undefined;
  /** An earlier design, or the configuration files of the running system. The document then shows what has changed. */
  readonly since?: Design | readonly ConfigFile[] | undefined;
  /** Up to three further designs. The document then has a chapter that compares the options. */
  readonly alternatives?: readonly Design[] | undefined;
}

/** The default width is 170 mm. */
export type RenderDiffOptions = Pick<RenderOptions, 'width' | 'onWarning'>;

/** A difference, with the same fields as in `quorate diff --format json`. */
export interface Difference {
  readonly change: 'added' | 'removed' | 'changed';
  readonly type: string;
  readonly typeLabel: string;
  readonly name: string;
  readonly field?: string;
  readonly fieldLabel?: string;
  readonly first?: string;
  readonly second?: string;
  readonly origin?: { readonly file: string; readonly line: number; readonly text: string };
}

/** A step of a plan, with the same fields as in `quorate plan --format json`. */
export interface PlanStep {
  readonly title: string;
  /** `degraded` reduces redundancy for a while, and `manual` is left to the administrator. */
  readonly impact: 'none' | 'degraded' | 'interrupts' | 'manual';
  readonly explanation?: string;
  readonly hosts: readonly string[];
  /** Bash commands for root on each host in turn. They use the functions in the plan's `steps/lib.sh`. */
  readonly commands: readonly string[];
  /** A shell test. If it succeeds on a host, the commands are skipped there. */
  readonly skipIf?: string;
  /** For a manual step: the commands that the script does not run, and the changes to files as a unified diff. */
  readonly manualCommands?: readonly string[];
  readonly diff?: string;
  /** A shell test that the step worked. */
  readonly check?: string;
  /** The commands that revert the step. If there are none, `undoNote` says why. */
  readonly undo: readonly string[];
  readonly undoNote?: string;
  /** The cluster resources that the step stops, restarts, moves or demotes. */
  readonly restarts: readonly string[];
  /** What clients notice. `seconds` is an estimate, and is absent if the services are stopped for good. */
  readonly outage?: { readonly services: readonly string[]; readonly seconds?: number };
  /** The elements of the target that the step concerns. */
  readonly elementIds: readonly string[];
}

export interface PlanOptions {
  /** The failed servers (`HOST`) and disks (`HOST:DEVICE`) that were replaced with blank ones of the same name. Default: none. */
  readonly replace?: readonly string[] | undefined;
}

export interface Plan {
  /** Set if the plan does not cover a change: what is left to the administrator, and the worst impact. */
  readonly warning?: string;
  readonly steps: PlanStep[];
  /** What the plan assumes or leaves alone. */
  readonly caveats: string[];
  /** The folder that `quorate plan -o` writes. Empty if there are no steps. */
  readonly files: BundleFile[];
}
