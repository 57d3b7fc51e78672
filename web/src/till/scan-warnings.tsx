// Warnings about interrupted scans.
import { useState } from 'react'
import type { Customer } from './customer'
import type { ScanWarning } from './keys'
import { useText } from './text'

/** The next scan clears a truncation warning. Others last for the sale. */
export function useScanWarnings() {
  const [doubt, setDoubt] = useState<ScanWarning>({})
  return {
    doubt,
    note: (more: ScanWarning) => setDoubt((was) => ({ cut: more.cut, address: more.address ?? was.address, fields: more.fields || was.fields })),
    forget: () => setDoubt({}),
  }
}

export function ScanWarnings({ doubt: { cut, address, fields }, customer }: { doubt: ScanWarning; customer: Customer | undefined }) {
  const { t } = useText()
  const email = customer && 'email' in customer ? customer.email : undefined
  const warnings = [cut && t.scanCut, email && email === address?.trim().toLowerCase() && t.checkAddress(email), fields && t.checkFields].filter(Boolean)
  return warnings.length > 0 && <p className="aside" role="alert">{warnings.join(' ')}</p>
}
