// What the scripts beside show.html use of that page, into which they are inserted.

declare const KILLED: Member['state'];
declare const SERVER: number;
declare const KINDS: Record<Network['kind'], {name: string, centre?: string}>;
declare const colours: Record<string, string>;
declare const events: ShowEvent[];
declare const founders: number;
declare const isRepeatable: boolean;
declare const networks: Network[];
declare const now: number;
declare const payments: Map<number, Second>[];

declare function counted(count: number, noun: string): string;
declare function isFinalityStalled(network: Network): boolean;
declare function label(network: Network): string;
declare function names(list: string[]): string;
declare function share(index: number): number | null;
declare function shownSeconds(): number;
declare function still(): Network[];
declare const firstAtHome: number | undefined;
