import { Link } from '@tanstack/react-router'
import { usePermission } from '../../session'
import { useText } from '../../text'

/** A code in a list. Hidden or identically masked codes are distinguished by their ID suffix. */
export function CodeName({ id, code, alike }: { id: string; code: string | undefined; alike?: boolean }) {
  return <span className="mono">{code || '…'}{(code === '…' || alike) && <span className="dim"> #{id.slice(-4)}</span>}</span>
}

/** Links to a customer if the user has access. */
export function CustomerLink({ customer }: { customer: { id?: string; name?: string | null; source_id?: string | null } | null | undefined }) {
  const { t } = useText()
  const may = usePermission()
  if (!customer?.id) return null
  const name = customer.name || customer.source_id || t.desk.someCustomer(customer.id.slice(-4))
  return may('customers') ? <Link to="/customers/$id" params={{ id: customer.id }}>{name}</Link> : <span className="dim">{name}</span>
}

/** A decline's order number. The order may not exist. */
export function OrderNumber({ of }: { of: { order_source_id?: string; has_order?: boolean } }) {
  const id = of.order_source_id
  return id && of.has_order ? <Link to="/orders/$id" params={{ id }}>{id}</Link> : id
}
