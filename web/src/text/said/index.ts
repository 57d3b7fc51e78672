// A sentence of the server is its own key. {} stands for what the server has put into it, which is {1}, {2}, …
// in ours.

type Sentence = { form: RegExp; said: string; joins: boolean }

/** Words that also stand in names: they are ours only behind something that is. */
const joins = (key: string) => /^\{\} (and|or) \{\}$/.test(key)

/** What says more fits better, and what says all fits best. Short things are joined, and not long ones that have an "and". */
const weight = (key: string) => (joins(key) ? 14 : key.includes('{}') ? key.replaceAll('{}', '').length : Number.MAX_SAFE_INTEGER)

const literal = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

function sentencesOf(texts: Record<string, string>): Sentence[] {
  return Object.entries(texts)
    .sort(([a], [b]) => weight(b) - weight(a))
    .map(([key, said]) => ({ joins: joins(key), form: new RegExp(`^${key.split('{}').map(literal).join('(.*?)')}$`, 's'), said }))
}

/** What goes on from the name of a field or of a column. */
const predicate = /^(has|is|may|must|needs|says|takes|can|cannot|was|gives|does|belongs|makes|stands|names|repeats|changed|occurs|are|would|lives|crosses|stays)\b/

function first<T>(list: Sentence[], use: (s: Sentence) => T | undefined): T | undefined {
  for (const s of list) {
    const found = use(s)
    if (found !== undefined) return found
  }
  return undefined
}

/** Says what the server says in another language, as far as the texts know it: sentence by sentence, and the rest as it is. */
export function interpreter(texts: Record<string, string>): (text: string) => string {
  const all = sentencesOf(texts)
  const predicates = sentencesOf(Object.fromEntries(Object.entries(texts).filter(([key]) => predicate.test(key))))

  function fill({ form, said, joins: both }: Sentence, text: string): string | undefined {
    const found = form.exec(text)
    if (!found || (both && say(found[1] ?? '') === found[1])) return undefined
    return said.replace(/\{(\d)\}/g, (_, n: string) => say(found[Number(n)] ?? ''))
  }

  function known(text: string): string | undefined {
    const whole = first(all, (s) => fill(s, text))
    if (whole !== undefined) return whole
    for (let at = text.indexOf(' '); at > 0; at = text.indexOf(' ', at + 1)) {
      const rest = first(predicates, (s) => fill(s, text.slice(at + 1)))
      if (rest !== undefined) return text.slice(0, at) + (/^\p{Lu}/u.test(rest) ? ': ' : ' ') + rest
    }
    return undefined
  }

  function say(text: string): string {
    if (!/\p{L}{2}/u.test(text)) return text
    return known(text) ?? text.split(/(?<=[.?]) (?=\p{Lu})/u).map((one) => known(one) ?? (one.endsWith('.') ? (known(one.slice(0, -1)) ?? one.slice(0, -1)) + '.' : one)).join(' ')
  }
  return say
}
