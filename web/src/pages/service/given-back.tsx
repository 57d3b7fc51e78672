import { useQueries, useQuery } from '@tanstack/react-query'
import * as codes from '../../api/codes'
import * as orders from '../../api/orders'
import * as redemptions from '../../api/redemptions'
import type { components } from '../../api/schema'
import { Failed, Section } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import { RedemptionRows } from './rows'

type Entry = components['schemas']['RedemptionList']['redemptions'][number]

/** The rollbacks on an order with their reasons, or those of one redemption. An order names those that left nothing; the code has the others. */
export function GivenBack({ order, code, of }: { order: string | undefined; code?: string | undefined; of?: string }) {
  const { t } = useText()
  const may = useMay()
  const whole = useQuery({ ...orders.one(order ?? ''), enabled: Boolean(order) })
  const named = useQueries({ queries: Object.values(whole.data?.redemptions ?? {}).flatMap((r) => r.rollback_stacked ?? r.rollback_id ?? []).map(redemptions.one) })
  const ofCode = useQuery({ ...codes.uses(code ?? ''), enabled: Boolean(code) && may('code') })
  const all = [...named.flatMap((one) => (one.data ? [one.data as Entry] : [])), ...(ofCode.data?.redemption_entries ?? [])]
  const back = [...new Map(all.filter((r) => r.object === 'redemption_rollback' && (!of || r.redemption === of)).map((r) => [r.id, r])).values()]
  const failed = [whole, ...named].find((q) => q.error) // a code may be gone
  if (failed) return <Failed error={failed.error} again={() => void failed.refetch()} />
  return back.length > 0 && <Section title={t.desk.givenBackWhy}><table className="stack"><RedemptionRows redemptions={back} /></table></Section>
}
