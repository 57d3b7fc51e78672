/** A text without capitals and accents, and the same with ue for ü: as the server's search reads names. */
function foldSpelling(text: string) {
  const parted = text.toLowerCase().normalize('NFD').replaceAll('ß', 'ss')
  return [parted, parted.replaceAll('\u0308', 'e')].map((one) => one.replace(/[\u0300-\u036f]/g, ''))
}

/** Reports a name that has the text in it, as that is heard. */
export function isInName(name: string, text: string) {
  const has = foldSpelling(name)
  return foldSpelling(text).some((one, i) => has[i]?.includes(one))
}
