// A server message is its own key. Its {} placeholders are {1}, {2}, … in the translation.

type Sentence = { form: RegExp; said: string; joins: boolean; loose: boolean }

/** Conjunctions also occur in names, so they are translated only after a recognized phrase. */
const joins = (key: string) => /^\{\} (and|or) \{\}$/.test(key)

/** More specific patterns match first, and exact ones best. Conjunctions rank above only short patterns. */
const weight = (key: string) => (joins(key) ? 14 : key.includes('{}') ? key.replaceAll('{}', '').length : Number.MAX_SAFE_INTEGER)

const literal = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

function sentencesOf(texts: Record<string, string>): Sentence[] {
  return Object.entries(texts)
    .sort(([a], [b]) => weight(b) - weight(a))
    .map(([key, translated]) => ({ joins: joins(key), loose: weight(key) < 16, form: new RegExp(`^${key.split('{}').map(literal).join('(.*?)')}$`, 's'), said: translated }))
}

/** Verbs that follow a field or column name. */
const predicate = /^(has|is|may|must|needs|can|cannot|was|gives|does|makes|repeats|occurs|are|would|conflicts|contains|differs|exceeds|indicates|refers|requires)\b/

/** Text that ends in a conjunction is the start of a clause, not a name. */
const openClause = / (and|or|but|which)$/

const ofSentences = /\b(is|are|was|has|have|not|which|what|that|it|may|must|be|does|cannot|says|gives)\b/g
const alsoInNames = /\b(the|an?|of|to|for|with|and|or|in|one)\b/g

/** Scores how much text resembles English prose rather than a name or value. */
function english(text: string) {
  const own = text.replace(/"[^"]*"/g, '')
  return 2 * (own.match(ofSentences)?.length ?? 0) + (/^\p{Ll}/u.test(own) ? (own.match(alsoInNames)?.length ?? 0) : 0)
}

function first<T>(list: Sentence[], use: (s: Sentence) => T | undefined): T | undefined {
  for (const s of list) {
    const found = use(s)
    if (found !== undefined) return found
  }
  return undefined
}

/**
 * Translates server messages by sentence. A pattern matches only if its placeholders are
 * translatable or not English; otherwise "is {}" would match almost anything. Unmatched text is
 * unchanged.
 */
export function translator(texts: Record<string, string>): (text: string) => string {
  const all = sentencesOf(texts)
  // 'contains {}' is a rule operator, and would match almost any sentence.
  const predicates = sentencesOf(Object.fromEntries(Object.entries(texts).filter(([key]) => predicate.test(key) && key !== 'contains {}')))
  const tried = new Map<string, string | undefined>() // memoizes fragments of the current message

  function fill({ form, said, joins: both, loose }: Sentence, text: string): string | undefined {
    const raw = form.exec(text)?.slice(1)
    if (both && predicate.test(raw?.[1] ?? '')) return undefined // two clauses, not a list
    if (raw?.some((gap) => openClause.test(gap))) return undefined
    const gaps = raw?.map(inParts)
    if (!gaps || gaps.some((gap) => english(gap.left) >= (loose ? 2 : 4)) || (both && !gaps[0]?.some)) return undefined
    return said.replace(/\{(\d)\}/g, (_, n: string) => gaps[Number(n) - 1]?.text ?? '')
  }

  function behindName(text: string): string | undefined {
    for (let at = text.indexOf(' '); at > 0 && english(text.slice(0, at)) < 4; at = text.indexOf(' ', at + 1)) {
      if (openClause.test(text.slice(0, at))) break
      const rest = first(predicates, (s) => fill(s, text.slice(at + 1)))
      if (rest !== undefined) return text.slice(0, at) + (/^\p{Lu}/u.test(rest) ? ': ' : ' ') + rest
    }
    return undefined
  }

  function known(text: string): string | undefined {
    if (!tried.has(text)) tried.set(text, first(all, (s) => fill(s, text)) ?? behindName(text))
    return tried.get(text)
  }

  /** left is the untranslated text; some reports whether anything was translated. */
  function inParts(text: string): { text: string; left: string; some: boolean } {
    if (!/\p{L}{2}/u.test(text)) return { text, left: '', some: false }
    const parts = known(text) === undefined ? text.split(/(?<=[.?]) (?=\p{Lu})/u) : [text]
    const ours = parts.map((part) => known(part) ?? (part.endsWith('.') ? known(part.slice(0, -1))?.concat('.') : undefined))
    const translated = parts.map((part, i) => ours[i] ?? part).join(' ')
    return { text: translated, left: parts.filter((_, i) => ours[i] === undefined).join(' '), some: translated !== text }
  }

  return (text) => {
    tried.clear()
    return inParts(text).text
  }
}
