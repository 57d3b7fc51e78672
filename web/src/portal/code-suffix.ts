import type { Code } from './session'

/** The minimum visible length of a masked code. */
const charactersMin = 4

/** Returns the shortest suffix that is unique among the customer's codes. */
export function suffixOf({ voucher: { code } }: Code, all: Code[]): string {
  const others = all.map((c) => c.voucher.code).filter((other) => other !== code)
  let n = charactersMin
  while (n < code.length && others.some((other) => other.endsWith(code.slice(-n)))) n++
  return `…${code.slice(-n)}`
}
