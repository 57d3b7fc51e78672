import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import * as products from '../../api/products'
import { dayOf } from '../../days'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { saveSheet } from '../../sheet'
import { useText } from '../../text'
import { dayAfter } from '../../zone'

const rowsMax = 10
const header = ['id', 'name', 'type', 'value', 'products', 'sale', 'in_store', 'start_date', 'expiration_date']

const mondayAfter = (day: string) => dayAfter(day, 8 - (new Date(day).getUTCDay() || 7))

/** Offers a plan for next week with some of the shop's products. */
export function PlanTemplate() {
  const { t, locale } = useText()
  const { zone } = useFormat()
  const { data, error, refetch } = useQuery(products.page('', ''))

  const chosen = data?.products.filter((product) => !product.gift_card).slice(0, rowsMax) ?? []

  const download = () => {
    const start = mondayAfter(dayOf(Date.now(), zone))

    const rows = chosen.map(({ id, source_id: sourceId, name }) => {
      const product = sourceId && !sourceId.includes('|') ? sourceId : id

      return [`${product}-${start}`, name ?? '', 'percent_off', '10', product, 'yes', 'yes', start, dayAfter(start, 6)]
    })

    saveSheet(`plan-${start}.csv`, [header, ...rows], locale)
  }

  if (error) return <Failed error={error} again={() => void refetch()} />
  if (chosen.length === 0) return null

  return (
    <Note
      action={
        <Button variant="default" onClick={download}>
          {t.promotionPlan.template}
        </Button>
      }
    >
      {t.promotionPlan.templateHelp}
    </Note>
  )
}
