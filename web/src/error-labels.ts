/** A field as the API names it, such as start_date or voucher.discount.amount_off. */
const apiName = /(?<![\w./@-])[a-z][a-z_]*(?:\[\d+\])?(?:\.[a-z][a-z_]*(?:\[\d+\])?)*(?![\w/@-])/g

export type LabelOf = (field: string) => string | undefined

/** Replaces the API's field names in an error's details. field is the one that the error is about. */
export function withLabels(details: string, field: string | undefined, labelOf: LabelOf): string {
  return details.replace(apiName, (name, position: number) => {
    const isSubject = position === 0 && name === field
    const label = isSubject || /[_.]/.test(name) ? labelOf(name) : undefined
    if (!label) return name

    const hasColon = details[name.length] === ':'

    return isSubject ? `${label.charAt(0).toUpperCase()}${label.slice(1)}${hasColon ? '' : ':'}` : `“${label}”`
  })
}
