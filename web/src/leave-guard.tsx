import { Button, Modal } from '@mantine/core'
import { useBlocker } from '@tanstack/react-router'
import { useText } from './text'

type Props = { title?: string; /** What would be lost. */ children?: string; leave?: string; /** It outlasts a change of the page's own filters. */ wholePage?: boolean }

/** Asks before a link, Back or a reload takes away what is kept nowhere else. */
export function LeaveGuard({ title, children, leave, wholePage = false }: Props) {
  const { t } = useText()
  const leaving = useBlocker({ shouldBlockFn: ({ current, next }) => !wholePage || current.pathname !== next.pathname, withResolver: true })
  return (
    <Modal opened={leaving.status === 'blocked'} onClose={() => leaving.reset?.()} title={title ?? t.o.unsaved} centered closeButtonProps={{ 'aria-label': t.close }}>
      <div className="form">
        <p>{children ?? t.typedLost}</p>
        <div className="acts end">
          <Button variant="default" onClick={() => leaving.proceed?.()}>{leave ?? t.o.leaveUnsaved}</Button>
          <Button data-autofocus onClick={() => leaving.reset?.()}>{t.o.stay}</Button>
        </div>
      </div>
    </Modal>
  )
}
