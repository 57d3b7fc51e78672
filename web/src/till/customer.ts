/** How a till names a customer. The server answers whether a code holds for her, and tells nothing else of her. */
export type Customer = { id: string } | { email: string } | { phone: string }

/** The longest phone number, by ITU-T E.164. */
const figuresMax = 15

/**
 * The id on her own page, an e-mail address, or a phone number with the code of its country: without that the server knows nobody by it.
 * Their ends are checked: with a code behind it, an address would be that of somebody new.
 */
export function readCustomer(said: string): Customer | undefined {
  const text = said.trim()
  if (/^cust_\w+$/.test(text)) return { id: text }
  if (/^[^\s@]+@[^\s@]+\.([\p{L}\p{M}]{2,}|xn--[a-z\d-]+)$/iu.test(text)) return { email: text.toLowerCase() }
  return /^\+[1-9][\d\s./()-]{6,}$/.test(text) && text.replace(/\(0\)|\D/g, '').length <= figuresMax ? { phone: text } : undefined
}
