import type { ApiError } from '../api/client'
import { dayEn } from '../text/branches'

/** Translates wrong-store and closed-register messages, preserving names. */
export function ofBranch(error: ApiError | undefined, words: typeof dayEn): string | undefined {
  const message = error?.field === 'branch' ? error.details : undefined
  const sentence = (['onlyThere', 'tillClosed', 'branchClosed'] as const).find((name) => message?.startsWith(dayEn[name]('')))
  return message && sentence && words[sentence](message.slice(dayEn[sentence]('').length))
}
