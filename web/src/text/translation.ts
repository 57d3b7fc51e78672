import { formsOf, plural, type Forms } from './plural'

// Language files contain no code (see package languages). Functions become texts with {1}, {2}, …
// placeholders, or plural forms.

export type Words = { [name: string]: string | Words | (string | Words)[] }

const isWords = (value: unknown): value is Words => typeof value === 'object' && value !== null

/** Converts built-in texts to the language file format. */
export function wordsOf(ours: unknown): unknown {
  if (typeof ours === 'function') return formsOf(ours) ?? ours(...Array.from({ length: ours.length }, (_, i) => `{${i + 1}}`))
  if (Array.isArray(ours)) return ours.map(wordsOf)
  return isWords(ours) ? Object.fromEntries(Object.entries(ours).map(([name, value]) => [name, wordsOf(value)])) : ours
}

/** Substitutes {1}, {2}, … in one pass, so values are never expanded. */
export const filled = (text: string, values: unknown[]) => text.replace(/\{(\d)\}/g, (_, n: string) => String(values[Number(n) - 1] ?? ''))

/** Overlays a language file, already validated by the server, on the built-in texts. */
export function translated<T>(ours: T, words: unknown, language: string): T {
  return merged(ours, words, language) as T
}

function merged(ours: unknown, words: unknown, language: string): unknown {
  if (words === undefined) return ours
  if (typeof ours === 'function') return typeof words === 'string' ? (...values: unknown[]) => filled(words, values) : plural(language, words as Forms)
  if (!isWords(ours) || !isWords(words)) return words
  if (Array.isArray(ours)) return ours.map((entry, i) => merged(entry, words[i], language))
  return Object.fromEntries(Object.entries(ours).map(([name, value]) => [name, merged(value, words[name], language)]))
}
