export type Forms = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string }

const known = new WeakMap<object, Forms>()

/** Returns a pluralized text. # is the count, and {2}, {3}, … are further values. */
export function plural<More extends unknown[] = []>(language: string, forms: Forms): (n: number, ...more: More) => string {
  const rules = new Intl.PluralRules(language)
  const digits = new Intl.NumberFormat(language)
  const text = (n: number, ...more: More) => (forms[rules.select(n)] ?? forms.other).replace(/#|\{(\d)\}/g, (_, at?: string) => (at ? String(more[Number(at) - 2] ?? '') : digits.format(n)))
  known.set(text, forms)
  return text
}

/** Returns the forms of a text created by plural. */
export const formsOf = (text: object) => known.get(text)
