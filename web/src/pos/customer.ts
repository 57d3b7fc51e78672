/** A customer identifier. The server reveals only eligibility, never customer data. */
export type Customer = { id: string } | { email: string } | { phone: string }

/** The longest phone number, by ITU-T E.164. */
const figuresMax = 15

/**
 * Parses a portal ID, email address or international phone number. The ending is checked, because
 * an appended scan would create a new customer.
 */
export function readCustomer(input: string): Customer | undefined {
  const text = input.trim()
  if (/^cust_\w+$/.test(text)) return { id: text }
  if (/^[^\s@]+@[^\s@]+\.([\p{L}\p{M}]{2,}|xn--[a-z\d-]+)$/iu.test(text)) return { email: text.toLowerCase() }
  return /^\+[1-9][\d\s./()-]{6,}$/.test(text) && text.replace(/\(0\)|\D/g, '').length <= figuresMax ? { phone: text } : undefined
}
