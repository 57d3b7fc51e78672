/** Folds case and accents in two forms, ü as u and as ue, like the server's search. */
function foldSpelling(text: string) {
  const parted = text.toLowerCase().normalize('NFD').replaceAll('ß', 'ss')
  return [parted, parted.replaceAll('\u0308', 'e')].map((variant) => variant.replace(/[\u0300-\u036f]/g, ''))
}

/** Reports whether name contains text after folding. */
export function isInName(name: string, text: string) {
  const has = foldSpelling(name)
  return foldSpelling(text).some((variant, i) => has[i]?.includes(variant))
}
