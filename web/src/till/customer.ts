/** How a till names a customer. The server answers whether a code holds for her, and tells nothing else of her. */
export type Customer = { id: string } | { email: string } | { phone: string }

/** The id on her own page, an e-mail address, or a phone number with the code of its country: without that the server knows nobody by it. */
export function readCustomer(said: string): Customer | undefined {
  const text = said.trim()
  if (/^cust_\w+$/.test(text)) return { id: text }
  if (/^[^\s@]+@[^\s@]+\.[^\s@.]{2,}$/.test(text)) return { email: text.toLowerCase() }
  return /^\+[1-9][\d\s./()-]{6,}$/.test(text) ? { phone: text } : undefined
}
