// Lets any screen return to the first one without importing it.

let home = () => {};

/** @param {() => void} show */
export const setHome = show => {
  home = show;
};

export const goHome = () => home();
