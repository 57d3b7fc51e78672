import { formsOf, plural, type Forms } from './plural'

// A file of a language has texts and no code (package languages). What is a function here is a text with {1}, {2}, … there,
// or the forms of a plural.

export type Words = { [name: string]: string | Words | (string | Words)[] }

const isWords = (value: unknown): value is Words => typeof value === 'object' && value !== null

/** Our texts as such a file has them. */
export function wordsOf(ours: unknown): unknown {
  if (typeof ours === 'function') return formsOf(ours) ?? ours(...Array.from({ length: ours.length }, (_, i) => `{${i + 1}}`))
  if (Array.isArray(ours)) return ours.map(wordsOf)
  return isWords(ours) ? Object.fromEntries(Object.entries(ours).map(([name, value]) => [name, wordsOf(value)])) : ours
}

/** Puts values into {1}, {2}, …, once: what is put in is not looked at again. */
export const filled = (text: string, values: unknown[]) => text.replace(/\{(\d)\}/g, (_, n: string) => String(values[Number(n) - 1] ?? ''))

/** Our texts, with those of a file where it has some. The server has checked that they fit. */
export function translated<T>(ours: T, words: unknown, language: string): T {
  return merged(ours, words, language) as T
}

function merged(ours: unknown, words: unknown, language: string): unknown {
  if (words === undefined) return ours
  if (typeof ours === 'function') return typeof words === 'string' ? (...values: unknown[]) => filled(words, values) : plural(language, words as Forms)
  if (!isWords(ours) || !isWords(words)) return words
  if (Array.isArray(ours)) return ours.map((one, i) => merged(one, words[i], language))
  return Object.fromEntries(Object.entries(ours).map(([name, value]) => [name, merged(value, words[name], language)]))
}
