import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { saying } from '../../api/change'
import * as codes from '../../api/codes'
import { Failed } from '../../parts'
import { useText } from '../../text'

declare module '@tanstack/react-router' {
  interface HistoryState {
    /** The page of a card begins by asking for goodwill. */
    goodwill?: boolean
  }
}

/** Makes an empty gift card for a customer, and leads to it: there goodwill is given, and its code is read. */
export function NewCard({ holder }: { holder: string }) {
  const { t } = useText()
  const navigate = useNavigate()
  const make = useMutation({ ...saying(codes.makeEmptyCard, () => t.tried.cardMade), onSuccess: (card) => navigate({ to: '/codes/$id', params: { id: card.id }, state: { goodwill: true } }) })
  return <>{make.error && <Failed error={make.error} />}<Button variant="default" loading={make.isPending} onClick={() => make.mutate(holder)}>{t.tried.makeCard}</Button></>
}
