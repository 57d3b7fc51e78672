import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { question } from './api/change'
import { Failed } from './parts'

/** Saves a file whose content may have to be read first. It is there before the figures are, so that no press is lost. */
export function FileButton({ label, save, quiet }: { label: string; save: () => Promise<void>; quiet?: boolean }) {
  const saving = useMutation(question((asPressed: typeof save) => asPressed()))
  return (
    <>
      <Button variant={quiet ? 'default' : 'filled'} loading={saving.isPending} onClick={() => saving.mutate(save)}>{label}</Button>
      {saving.error && <Failed error={saving.error} />}
    </>
  )
}
