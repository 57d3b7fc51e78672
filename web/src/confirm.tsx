import { Button, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import type { Mutation } from './api/mutation'
import { Failed } from './parts'
import { useText } from './text'
import { asideButton } from './theme'

type Action<Answer> = { label: string; /** Distinguishes repeated buttons in a list. */ about?: string; question?: string; danger?: boolean; /** The page's primary action. */ loud?: boolean; /** A secondary action. */ aside?: boolean; change: Mutation<void, Answer>; then?: (answer: Answer) => unknown }

/** Runs a mutation, after confirmation if question is set. Success is shown only after the server responds. */
export function ActionButton<Answer>({ label, about, question, danger, loud, aside, change: mutationOptions, then }: Action<Answer>) {
  const { t } = useText()
  const [open, box] = useDisclosure(false)
  const change = useMutation({
    ...mutationOptions,
    onSuccess: async (response) => {
      await then?.(response)
      box.close()
    },
  })
  const openDialog = () => {
    change.reset()
    box.open()
  }
  return (
    <>
      <Button aria-label={about && `${label}: ${about}`} variant={loud ? 'filled' : 'default'} color={loud && danger ? 'var(--stop)' : undefined} c={loud && danger ? 'white' : undefined} {...(aside && asideButton)} loading={!open && change.isPending} onClick={question ? openDialog : () => change.mutate()}>{label}</Button>
      {!question && change.error && <Failed error={change.error} />}
      {question && (
        <Modal opened={open} onClose={box.close} title={label} centered closeButtonProps={{ 'aria-label': t.close }}>
          <div className="form">
            <p>{question}</p>
            {change.error && <Failed error={change.error} />}
            <div className="acts end">
              <Button variant="default" onClick={box.close}>{t.cancel}</Button>
              <Button color={danger ? 'red.8' : undefined} loading={change.isPending} onClick={() => change.mutate()}>{label}</Button>
            </div>
          </div>
        </Modal>
      )}
    </>
  )
}
