// What the page provides besides the browser's own API. Only the type check reads this file.

declare const Blazor: {
  navigateTo(address: string, options: { replaceHistoryEntry: boolean }): void;
  reconnect(): Promise<boolean>;
  resumeCircuit(): Promise<boolean>;
};

interface HTMLElementEventMap {
  "components-reconnect-state-changed": CustomEvent<{ state: string }>;
}
