import { useQuery } from '@tanstack/react-query'
import * as audit from '../../api/audit'
import type { Campaign } from '../../api/client'
import * as codes from '../../api/codes'
import { usePermission, useSession } from '../../session'
import { draftKey } from '../../offer-form/form'
import { hasSharedCode } from './terms'

/**
 * Unmasks a shared code that the user entered. It comes from their own audit entries, so no
 * campaign setting can reveal a secret code.
 */
export const useOwnCode = (c: Campaign) => useUnmasking(c).unmask

function useUnmasking(c: Campaign | undefined) {
  const may = usePermission()
  const hidden = !useSession().sees_codes && c?.vouchers_count === 1 && may('offers', 'change') && may('audit', 'own')
  const entries = useQuery({ ...audit.page({ resource: c?.id ?? '', cursor: '' }), enabled: hidden })
  const changes = entries.data?.data.flatMap((a) => a.changes)
  const last = changes?.find((edit) => edit.field === `metadata.${draftKey}.text`)
  const typed = String(last?.after ?? last?.before ?? '').trim()
  const unmask = (shown: string) => (hidden && typed && typed.toUpperCase().endsWith(shown.replace('…', '').toUpperCase()) ? typed : shown)

  return { unmask, isLoading: entries.isLoading }
}

/** Returns a campaign's only code if the user may see it in full. */
export function useOnlyCode(c: Campaign | undefined) {
  const { unmask, isLoading } = useUnmasking(c)
  const enabled = usePermission()('codes') && c?.vouchers_count === 1
  const found = useQuery({ ...codes.list({ limit: 1, campaign_id: c?.id ?? '' }), enabled })
  const shown = enabled ? found.data?.vouchers[0]?.code : undefined
  const code = shown && unmask(shown)

  return { isLoading: isLoading || found.isLoading, code: code?.includes('…') ? undefined : code }
}

/** Returns the campaign's shared code if the user may see it in full. */
export function useSharedCode(c: Campaign) {
  const whole = useOwnCode(c)
  const enabled = usePermission()('codes') && hasSharedCode(c)
  const found = useQuery({ ...codes.list({ limit: 1, campaign_id: c.id }), enabled })
  const existing = enabled ? found.data?.vouchers[0] : undefined
  return { error: found.error, shared: existing && !whole(existing.code).includes('…') ? { id: existing.id, code: whole(existing.code) } : undefined }
}
