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

/** Returns the shop's own number for an order. The POS generates a source ID that nobody knows, which does not count. */
export function shopNumberOf(sourceId: string | null | undefined): string | undefined {
  return sourceId && !/^till-[0-9a-f-]{36}$/.test(sourceId) ? sourceId : undefined
}

/** Returns the number by which a customer knows an order. */
export function orderNumberOf(
  order: { id?: string; source_id?: string | null } | null | undefined,
): string | undefined {
  return shopNumberOf(order?.source_id) ?? (order?.id ? saleNumberOf(order.id) : undefined)
}
