import type { ApiError } from '../api/client'
import { dayEn } from '../text/branches'

/** Translates wrong-store and closed-register messages, preserving names. */
export function ofBranch(error: ApiError | undefined, words: typeof dayEn): string | undefined {
  const said = error?.field === 'branch' ? error.details : undefined
  const sentence = (['onlyThere', 'tillClosed', 'branchClosed'] as const).find((name) => said?.startsWith(dayEn[name]('')))
  return said && sentence && words[sentence](said.slice(dayEn[sentence]('').length))
}
