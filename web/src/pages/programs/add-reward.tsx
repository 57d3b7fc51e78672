import { Button, Modal, TextInput } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { useChoices } from '../../api/choices'
import type { Campaign } from '../../api/client'
import * as products from '../../api/products'
import * as programs from '../../api/programs'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { Picker } from '../../picker'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { useApprovalLabels } from '../approvals/campaign'
import { Choice } from '../offers/fields'
import { readCount } from '../../offer-form/form'
import { targetOption, useTargetName } from '../products/targets'

/** Adds a discount code or a product to the rewards of a loyalty program. */
export function AddReward({ program }: { program: Campaign }) {
  const { t } = useText()
  const [opened, dialog] = useDisclosure(false)

  return (
    <div className="acts pad">
      <Button variant="default" onClick={dialog.open}>
        {t.programs.addReward}
      </Button>
      <Modal
        opened={opened}
        onClose={dialog.close}
        title={t.programs.addReward}
        closeButtonProps={{ 'aria-label': t.close }}
      >
        <NewRewardForm program={program} close={dialog.close} />
      </Modal>
    </div>
  )
}

function NewRewardForm({ program, close }: { program: Campaign; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const needsApproval = Boolean(useApprovalLabels())
  const choices = useChoices(products.choices)
  const productName = useTargetName()

  const [kind, setKind] = useState<'discount' | 'product'>('discount')
  const [value, setValue] = useState('')
  const [productId, setProductId] = useState<string | null>(null)
  const [price, setPrice] = useState('')
  const [submitted, setSubmitted] = useState(false)
  const add = useMutation({ ...programs.addReward(program.id), onSuccess: close })

  const amount = f.amount(value)
  const points = readCount(price)

  const submit = (e: FormEvent) => {
    e.preventDefault()
    setSubmitted(true)
    if (!points || add.isPending) return

    if (kind === 'product' && productId) add.mutate({ points, productId })

    if (kind === 'discount' && amount) {
      const label = t.off(f.money(amount))
      const names = {
        name: `${t.wizard.rewardsOf(program.name)}: ${label}`,
        display_name: program.display_name || program.name,
      }
      add.mutate({ points, label, names, amount, launch: !needsApproval })
    }
  }

  const kinds = [
    { value: 'discount' as const, label: t.programs.discountReward },
    { value: 'product' as const, label: t.programs.productReward },
  ]

  return (
    <form className="form" noValidate onSubmit={submit}>
      <Choice label={t.programs.rewardType} value={kind} options={kinds} onChange={setKind} />
      {kind === 'discount' ? (
        <UnitInput
          unit={f.currency}
          inputMode="decimal"
          autoComplete="off"
          label={t.wizard.rewardValue}
          value={value}
          error={submitted && !amount ? t.o.badMoney : undefined}
          data-autofocus
          onChange={(e) => setValue(e.currentTarget.value)}
        />
      ) : (
        <Picker
          label={t.programs.productReward}
          choices={choices}
          options={choices.items.map(targetOption)}
          labelOf={productName}
          value={productId}
          error={submitted && !productId && t.programs.required}
          onChange={setProductId}
        />
      )}
      <TextInput
        label={t.wizard.rewardPoints}
        value={price}
        error={submitted && !points && t.wizard.badQuantity}
        inputMode="numeric"
        autoComplete="off"
        onChange={(e) => setPrice(e.currentTarget.value)}
      />

      {kind === 'discount' && needsApproval && <Note>{t.programs.rewardNeedsApproval}</Note>}
      {add.error && <Failed error={add.error} />}
      <div className="acts end">
        <Button variant="default" onClick={close}>
          {t.cancel}
        </Button>
        <Button type="submit" loading={add.isPending}>
          {t.programs.addReward}
        </Button>
      </div>
    </form>
  )
}
