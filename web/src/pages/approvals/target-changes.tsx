import type { Approval } from '../../api/approvals'
import type { components } from '../../api/schema'
import { useText } from '../../text'
import { useTargetName } from '../products/targets'
import { targetsOf } from '../promotions/tier-form'

type Discount = components['schemas']['Discount']

const idsOf = (discount: unknown) =>
  new Set(targetsOf(discount as Discount).map((target) => target.id ?? target.source_id ?? ''))

/** Names the products that a discount gains and loses, since its description only counts a long list. */
export function TargetChanges({ change }: { change: Approval['changes'][number] | undefined }) {
  const { t } = useText()
  const nameOf = useTargetName()
  if (!change?.before || !change.after) return null

  const [before, after] = [idsOf(change.before), idsOf(change.after)]
  const rows = [
    { label: t.tiers.addedProducts, ids: [...after].filter((id) => !before.has(id)) },
    { label: t.tiers.removedProducts, ids: [...before].filter((id) => !after.has(id)) },
  ]

  return rows
    .filter(({ ids }) => ids.length > 0)
    .map(({ label, ids }) => (
      <div key={label}>
        <dt>{label}</dt>
        <dd>
          <b>{ids.map(nameOf).join(', ')}</b>
        </dd>
      </div>
    ))
}
