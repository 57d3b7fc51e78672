// A price list gives each row an ID such as price:SH-S:2027-01-04, and names its campaign
// "Shirt (price:SH-S:2027-01-04)", because names are unique. People see only "Shirt".

const prefix = 'price:'
const named = /^(.+?) \((price:\S.*)\)$/

export const isPriceId = (id: string): boolean => /^price:\S/.test(id)

/** The products of a row, or else its last part, which holds the collections. */
function subjectOf(id: string): string {
  const parts = id.slice(prefix.length).split(':')

  return (parts[0] || parts.at(-1) || id).replaceAll('|', ', ')
}

/** Returns a campaign's name for display. A row without a name is stored under its ID alone. */
export function shortName(name: string): string {
  return named.exec(name)?.[1] ?? (isPriceId(name) ? subjectOf(name) : name)
}

/** Returns what shortName omits, for telling equal names apart: "SH-S 2027-01-04". */
export function nameHint(name: string): string | undefined {
  const id = named.exec(name)?.[2] ?? name

  return isPriceId(id) ? id.slice(prefix.length).replace(':', ' ').trim() : undefined
}

/** Replaces the IDs of price list rows in a message with their names, or else their products. */
export function withNames(message: string, names: Map<string, string>): string {
  const mentioned = [...names].filter(([id]) => isPriceId(id) && message.includes(id))
  const longestFirst = mentioned.toSorted(([a], [b]) => b.length - a.length)

  // The list of IDs continues with a comma or ends with a parenthesis.
  const replaced = longestFirst.reduce(
    (text, [id, name]) => text.replaceAll(`${id},`, () => `${name},`).replaceAll(`${id})`, () => `${name})`),
    message,
  )

  return replaced.replace(/(?<=\(|, )price:[^\s,)][^,)]*/g, subjectOf)
}
