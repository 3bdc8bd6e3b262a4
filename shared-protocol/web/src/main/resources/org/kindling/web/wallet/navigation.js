// Lets any screen return to the first one or open another wallet, without importing that.

let home = () => {};

/** @param {() => void} show */
export const setHome = show => {
  home = show;
};

export const goHome = () => home();

/** @type {{use: (fingerprint: string) => void, follow: (link: string) => Promise<unknown>}} */
export const wallets = {use() {}, async follow() {}};
