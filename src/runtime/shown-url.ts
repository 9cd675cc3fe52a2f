/**
 * A URL for a message, without its login and its folders, which may be secret: `https://mirror.example/…/v1.37`.
 * Use it for a file or channel below a URL that the user has given.
 */
export function shownUrl(url: string): string {
  const { origin, pathname } = new URL(url)
  return origin + pathname.replace(/^\/.+\//, '/…/')
}

/** Only the scheme, host and port of a URL, for a message. */
export const originOf = (url: string): string => new URL(url).origin
