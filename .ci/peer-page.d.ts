// What topics.js uses of status.html, into which it is inserted.

type Cell = [text: string | number, classes?: string, link?: string];

declare const VIEWS: Record<string, (...parts: string[]) => Promise<object>>;

declare function at(id: string): HTMLElement;
declare function counted(count: number, noun: string): string;
declare function fill(id: string, rows: Cell[][], otherwise: string): void;
declare function get(path: string): Promise<any>;
declare function isolated(text: string): string;
declare function loadWords(): Promise<void>;
declare function named(address: string): string;
declare function plain(text: string): Cell;
declare function shortened(text: string, max?: number): string;
declare function when(time: string): string;
