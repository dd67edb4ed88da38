// The site has the paths of the dashboard, below any folder. Each path is a folder with an index.html.

/** The folder of the site. */
export const root = new URL(document.documentElement.dataset.root ?? "./", location.href);

/** The folder of the scripts and the data of this version of the site. */
export const assets = new URL(document.documentElement.dataset.assets ?? "./", root);

/** Returns the URL of a path such as "/lab?s=hello". An absolute address stays as it is. */
export function toUrl(address) {
  if (!address.startsWith("/")) return address;
  const [, path, rest] = /^\/([^?#]*)(.*)$/.exec(address);
  return `${root}${path}${path ? "/" : ""}${rest}`;
}
