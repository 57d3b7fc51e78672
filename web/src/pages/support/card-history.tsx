import { Tabs } from '@mantine/core'
import type { Voucher } from '../../api/client'
import { useListPage } from '../../list-page'
import { useText } from '../../text'
import { Statement } from './statement'
import { Timeline } from './timeline'

/** A card's timeline or its statement. Both contain every transaction, so only one is shown. */
export function CardHistory({ card }: { card: Voucher }) {
  const { t } = useText()
  const [statementPage] = useListPage('statement')

  return (
    <Tabs className="card-history" defaultValue={statementPage ? 'statement' : 'timeline'} keepMounted={false}>
      <Tabs.List>
        <Tabs.Tab value="timeline">{t.life}</Tabs.Tab>
        <Tabs.Tab value="statement">{t.desk.statement}</Tabs.Tab>
      </Tabs.List>
      <Tabs.Panel value="timeline">
        <Timeline code={card} />
      </Tabs.Panel>
      <Tabs.Panel value="statement">
        <Statement
          id={card.id}
          code={card.code}
          currency={card.gift?.currency}
          points={!card.gift}
          made={card.created_at}
        />
      </Tabs.Panel>
    </Tabs>
  )
}
