import type { Code } from './session'

/** So many characters of a code are shown at least: the rest of a card's is covered until she pays. */
const charactersMin = 4

/** The end of a code, as long as it has to be to tell it from her others. */
export function suffixOf({ voucher: { code } }: Code, all: Code[]): string {
  const others = all.map((c) => c.voucher.code).filter((other) => other !== code)
  let n = charactersMin
  while (n < code.length && others.some((other) => other.endsWith(code.slice(-n)))) n++
  return `…${code.slice(-n)}`
}
