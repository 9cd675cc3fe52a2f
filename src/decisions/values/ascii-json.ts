/** JSON for Parameter Store: in ASCII, and without `{{`, which it refuses. */
export const asciiJson = (value: object): string =>
  JSON.stringify(value).replace(
    /[^\x20-\x7e]|(?<=\{)\{/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
