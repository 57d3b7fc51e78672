// A sentence of the server is its own key. {} stands for what the server has put into it, which is {1}, {2}, …
// in ours.

type Sentence = { form: RegExp; said: string; joins: boolean; loose: boolean }

/** Words that also stand in names: they are ours only behind something that is. */
const joins = (key: string) => /^\{\} (and|or) \{\}$/.test(key)

/** What says more fits better, and what says all fits best. Short things are joined, and not long ones that have an "and". */
const weight = (key: string) => (joins(key) ? 14 : key.includes('{}') ? key.replaceAll('{}', '').length : Number.MAX_SAFE_INTEGER)

const literal = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

function sentencesOf(texts: Record<string, string>): Sentence[] {
  return Object.entries(texts)
    .sort(([a], [b]) => weight(b) - weight(a))
    .map(([key, said]) => ({ joins: joins(key), loose: weight(key) < 16, form: new RegExp(`^${key.split('{}').map(literal).join('(.*?)')}$`, 's'), said }))
}

/** What goes on from the name of a field or of a column. */
const predicate = /^(has|is|may|must|needs|can|cannot|was|gives|does|makes|repeats|occurs|are|would|conflicts|contains|differs|exceeds|indicates|refers|requires)\b/

/** Text that ends in a conjunction is the start of a clause, not a name. */
const openClause = / (and|or|but|which)$/

const ofSentences = /\b(is|are|was|has|have|not|which|what|that|it|may|must|be|does|cannot|says|gives)\b/g
const alsoInNames = /\b(the|an?|of|to|for|with|and|or|in|one)\b/g

/** How much a text reads as a part of an English sentence, and not as a name or a cell. */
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
 * Says what the server says in another language, sentence by sentence. A form fits only if what stands in its gaps is known too,
 * or is no English: else "is {}" would take any sentence, and leave most of it as it is. One that nothing fits stays whole.
 */
export function translator(texts: Record<string, string>): (text: string) => string {
  const all = sentencesOf(texts)
  // 'contains {}' is a rule operator, and would match almost any sentence.
  const predicates = sentencesOf(Object.fromEntries(Object.entries(texts).filter(([key]) => predicate.test(key) && key !== 'contains {}')))
  const tried = new Map<string, string | undefined>() // parts of the text that is being said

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

  /** left is what stays as it was, and some says that not all does. */
  function inParts(text: string): { text: string; left: string; some: boolean } {
    if (!/\p{L}{2}/u.test(text)) return { text, left: '', some: false }
    const parts = known(text) === undefined ? text.split(/(?<=[.?]) (?=\p{Lu})/u) : [text]
    const ours = parts.map((one) => known(one) ?? (one.endsWith('.') ? known(one.slice(0, -1))?.concat('.') : undefined))
    const said = parts.map((one, i) => ours[i] ?? one).join(' ')
    return { text: said, left: parts.filter((_, i) => ours[i] === undefined).join(' '), some: said !== text }
  }

  return (text) => {
    tried.clear()
    return inParts(text).text
  }
}
