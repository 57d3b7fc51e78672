import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import * as codes from '../../api/codes'
import * as customers from '../../api/customers'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'

/** Offers to retry as the code's owner. */
export function Holder({ voucher, caller, tryFor }: { voucher: string; caller: string | undefined; tryFor: (customer: string) => void }) {
  const { t } = useText()
  const code = useQuery(codes.one(voucher))
  const id = code.data?.holder_id ?? ''
  const holder = useQuery({ ...customers.one(id), enabled: id !== '' }).data // undefined if erased
  if (code.error) return <Failed error={code.error} again={() => void code.refetch()} />
  if (!holder || holder.id === caller) return null
  const name = holder.name || holder.email || holder.source_id || t.desk.someCustomer(holder.id.slice(-4))
  return <Note action={<Button variant="default" onClick={() => tryFor(holder.source_id || holder.id)}>{t.tried.forHolder}</Button>}>{t.tried.heldBy(name)}</Note>
}
