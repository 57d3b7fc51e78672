// Medusa's draft order form offers only its own promotions.

import { defineWidgetConfig } from '@medusajs/admin-sdk'
import { Button, Input, toast } from '@medusajs/ui'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Section } from '../components/parts'
import { sdk } from '../lib/api'

async function addCode(id: string, code: string): Promise<void> {
  const drafts = sdk.admin.draftOrder
  await drafts.beginEdit(id)
  try {
    await drafts.addPromotions(id, { promo_codes: [code] })
  } catch (error) {
    await drafts.cancelEdit(id)
    throw error
  }
  await drafts.requestEdit(id)
  await drafts.confirmEdit(id)
}

export default function DraftOrderWidget({ data: draft }: { data: { id: string } }) {
  const [code, setCode] = useState('')
  const queries = useQueryClient()
  const add = useMutation({
    mutationFn: () => addCode(draft.id, code.trim()),
    onSuccess: () => {
      setCode('')
      return queries.invalidateQueries()
    },
    onError: (error) => void toast.error(error.message),
  })
  return (
    <Section title="Scrip">
      <form className="flex items-center gap-x-2 px-6 py-4" onSubmit={(event) => { event.preventDefault(); add.mutate() }}>
        <Input size="small" aria-label="Code" placeholder="Code" value={code} onChange={(event) => setCode(event.target.value)} />
        <Button size="small" variant="secondary" type="submit" disabled={code.trim() === ''} isLoading={add.isPending}>Add code</Button>
      </form>
    </Section>
  )
}

export const config = defineWidgetConfig({ zone: 'draft_order.details.side.after' })
