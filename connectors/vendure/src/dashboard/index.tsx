import { defineDashboardExtension, Page, PageBlock, PageLayout, PageTitle } from '@vendure/dashboard'
import { BringAlong, Connection, Outbox, SoldBeyondLimit } from './blocks'

function ScripPage() {
  return (
    <Page pageId="scrip">
      <PageTitle>Scrip</PageTitle>
      <PageLayout>
        <PageBlock column="main" blockId="outbox" title="Orders on their way to Scrip">
          <Outbox />
        </PageBlock>
        <PageBlock column="main" blockId="sold-beyond-limit" title="Sold beyond the limit" description="The shop gave these while Scrip was away. The orders stay as they are.">
          <SoldBeyondLimit />
        </PageBlock>
        <PageBlock column="side" blockId="connection" title="Connection">
          <Connection />
        </PageBlock>
        <PageBlock column="side" blockId="bring-along" title="Bring along" description="Customers, products and the orders of two years, so that rules know who is new.">
          <BringAlong />
        </PageBlock>
      </PageLayout>
    </Page>
  )
}

defineDashboardExtension({
  routes: [{
    path: '/scrip',
    loader: () => ({ breadcrumb: 'Scrip' }),
    navMenuItem: { sectionId: 'marketing', id: 'scrip', title: 'Scrip', requiresPermission: 'ManageScrip' },
    component: () => <ScripPage />,
  }],
})
