// Warnings about interrupted scans.
import { useState } from 'react'
import type { Customer } from './customer'
import type { ScanWarning } from './keys'
import { useText } from './text'

/** The next scan clears a truncation warning. Others last for the sale. */
export function useScanWarnings() {
  const [warning, setWarning] = useState<ScanWarning>({})
  return {
    warning,
    note: (more: ScanWarning) => setWarning((was) => ({ cut: more.cut, address: more.address ?? was.address, fields: more.fields || was.fields })),
    forget: () => setWarning({}),
  }
}

export function ScanWarnings({ warning: { cut, address, fields }, customer }: { warning: ScanWarning; customer: Customer | undefined }) {
  const { t } = useText()
  const email = customer && 'email' in customer ? customer.email : undefined
  const warnings = [cut && t.scanCut, email && email === address?.trim().toLowerCase() && t.checkAddress(email), fields && t.checkFields].filter(Boolean)
  return warnings.length > 0 && <p className="aside" role="alert">{warnings.join(' ')}</p>
}
