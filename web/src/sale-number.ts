// A sale number is an order's ID written for people: ord_3vdfynx6wt2h8r1n is 3VDF-YNX6-WT2H-8R1N.
// The server assigns it, so two registers can never issue the same one.

const prefix = 'ord_'

export function saleNumberOf(orderId: string): string {
  const characters = orderId.slice(prefix.length).toUpperCase()

  return characters.replace(/.{4}(?=.)/g, '$&-')
}

/** Returns the order ID that a typed sale number denotes. IDs have no I, L or O, so those are read as digits. */
export function parseSaleNumber(typed: string): string | undefined {
  const characters = typed.toLowerCase().replace(/[\s#-]/g, '')
  if (!/^[0-9a-z]{16}$/.test(characters)) return undefined

  return prefix + characters.replace(/[il]/g, '1').replaceAll('o', '0')
}
